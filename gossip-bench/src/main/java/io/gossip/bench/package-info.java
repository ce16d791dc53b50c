/**
 * The benchmarks: a class is a subject, a method an operation, and beside each stand its baselines, run in the same run.
 * Figures are per entry, row, read or write, not per call: {@code @OperationsPerInvocation}.
 *
 * <p>Each has a JVM of its own, with a fixed heap and no other flag, and checks its results while it runs. What is read next depends on
 * the value read last: independent reads overlap in the processor, in half the time. Garbage is {@code gc.alloc.rate.norm} of the iteration
 * with the least, since compilers cause some; {@code StoreAllocationTest} asserts 0. On a busy machine the report begins with "These figures
 * are worth nothing": a fixed loop, timed before and after, tells.
 *
 * <p>To compare two builds, let them take turns within seconds, and let a copy of the older one run as a third. With 8,192 owners a read
 * mostly waits for memory, which a shared host gives to others, too: the medians of ten runs of the same jar can be 30 % apart. That read also
 * depends on where the owners lie in the heap. No collection follows the set-up, so they lie between its garbage; after a collection the
 * read is about a third quicker.
 */
package io.gossip.bench;
