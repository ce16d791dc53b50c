/**
 * The benchmarks: a class is a subject, a method an operation, and beside each stand its baselines, run in the same run.
 * Figures are per entry, row, read or write, not per call: {@code @OperationsPerInvocation}.
 *
 * <p>Each has a JVM of its own, with a fixed heap and no other flag, and checks its results while it runs. What is read next depends on
 * the value read last: independent reads overlap in the processor, in half the time. Garbage is {@code gc.alloc.rate.norm} of the iteration
 * with the least, since compilers cause some; {@code StoreAllocationTest} asserts 0. On a busy machine the report begins with "These figures
 * are worth nothing": a fixed loop, timed before and after, tells.
 *
 * <p>To compare two builds, alternate them every few seconds, and run a second copy of one as a control. On a shared host two copies of
 * one jar can differ by 30 % in the median of ten runs.
 *
 * <p>No garbage collection follows the set-up, so the owners are scattered over the heap. After a collection, a read with 8,192 owners
 * takes about a third less time.
 */
package io.gossip.bench;
