/**
 * Whole clusters of the real protocol code in virtual time, on one thread, and the words to drive them. Called by tests
 * and by tools; depends on the protocol node, the virtual network, virtual time and the trace.
 *
 * <p>A node is the code of production, without threads: it runs when a packet comes, at its deadline, and when a write wakes it up. Its
 * monotonic clock has an origin of its own and stands still while its machine is suspended. Its wall clock begins in November 2023, and can
 * be stepped.
 *
 * <p>One seed gives one run. Events are ordered by time, then by the order in which they were scheduled. Every random number comes from a
 * stream that follows from the seed and a name, so a new consumer shifts nobody's numbers. Looking changes nothing. {@code await} stops at
 * multiples of the check interval, so another interval is another run.
 */
package io.gossip.sim;
