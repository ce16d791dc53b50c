/**
 * Runs a scenario on a cluster in virtual time and measures what comes of it: who is told dead, how fast writes spread, what is
 * sent. Knows no scenario in particular; called by tests and tools.
 *
 * <p>All nodes start at once (above 1,000 of them 10 ms apart), over links without loss, until all agree. Then the links get their loss, and
 * 50 ticks later the scenario begins. Afterwards the nodes have five virtual minutes to agree again. What is measured:
 *
 * <ul>
 *   <li><b>Convergence of a write</b>: from the write until every live node's store shows it, looked at every 0.1 ms for 100 ms, then 100 times
 *       a tick. Of a burst: until every node has everybody's.
 *   <li><b>Copies received per node</b>: how often the written value is in packets that arrive, for each write and each node but the writer,
 *       until all have it.
 *   <li><b>Bytes sent</b>: all payload on both lanes, probes and acks included.
 *   <li><b>Detection</b>: from the fault to the {@code MemberFailed} of each healthy node, while the fault lasts.
 *   <li><b>False positive</b>: a {@code MemberFailed} about a healthy node; <em>at healthy nodes</em>, one that a healthy node reports. Nodes that
 *       were slow or had bad links do not count as healthy until the end of a run; nodes that were killed do once they are back. Between
 *       the two sides of a partition there is none.
 * </ul>
 *
 * <p>Memory grows with the square of the nodes, some 500 bytes per node and peer. 5,000 nodes take an hour of one core and 18 GB, with
 *
 * <pre>{@code
 * export JAVA_TOOL_OPTIONS="-XX:+UseSerialGC -Xmx16g -XX:MaxNewSize=700m -XX:MarkSweepDeadRatio=0 -XX:MaxDirectMemorySize=4g"
 * export MALLOC_MMAP_THRESHOLD_=65536 MALLOC_ARENA_MAX=1
 * ./gossip sim --nodes 5000 --duration 10s --one-cluster --scenario write --loss 0,0.05,0.2
 * }</pre>
 */
package io.gossip.sim.experiment;
