/**
 * A randomised test of the whole system in virtual time. One seed determines the cluster, its settings and links, the workloads and
 * the faults. Each seed enables only some kinds of fault and write, because some defects appear only when other activity is absent
 * (Groce and others, <em>Swarm Testing</em>, 2012).
 *
 * <p>{@link io.gossip.sim.swarm.Swarm} runs a seed through each {@link io.gossip.sim.swarm.Phase}. To test another feature, implement
 * {@link io.gossip.sim.swarm.Workload}.
 */
@NullMarked
package io.gossip.sim.swarm;

import org.jspecify.annotations.NullMarked;
