/**
 * A randomised test of the whole system in virtual time. One seed determines the cluster, its settings and links, the workloads and
 * the faults. Each seed enables only some kinds of fault and write, because some defects appear only when other activity is absent
 * (Groce and others, <em>Swarm Testing</em>, 2012).
 *
 * <p>{@link io.gossip.sim.swarm.Swarm} runs a seed through each {@link io.gossip.sim.swarm.Phase}. To test another feature, implement
 * {@link io.gossip.sim.swarm.Workload}.
 *
 * <p>A seed draws the store limits, encryption, the membership mode, the number of seed nodes, {@code expectedMembers}, failure domains that
 * are declared or learned, and each member's latency and bandwidth. One seed in four has two or three regions, whose shared links become
 * congested or get a queue of up to 2 s. In every other seed, allocations of direct memory for packets fail at random. One in three models TCP, whose connections
 * may die silently. Record sizes lie on both sides of the limits of a
 * datagram, a burst of fragments and a bulk message.
 *
 * <p>In every phase, replicas must show only states that their owner has published, in order, and must stay visible while its process is up. Listeners
 * must be called only after a change. {@code QuorumCheck}, {@code DetectionCheck} and {@code TransitionWorkload} describe their own checks, which also apply throughout, as does the
 * bound of {@code PacketCheck}. The phases add these:
 *
 * <ul>
 *   <li>Rejoin: the repaired members find each other.
 *   <li>Progress: no repaired member is DOWN, and each replica advances within 5 s plus three transfer times, and 5 s more if its
 *       source may have stalled. A node that stays behind reports it, once it has heard from the owner. While the writes exceed a
 *       link, or the reloads of other peers fill it, it suffices that the node reports its lag and keeps receiving chunks.
 *   <li>Drain: the repaired members have all writes and events, and their listeners agree with their stores.
 *   <li>Healed: all replicas are equal, and traffic returns to idle. Idle traffic is the median of ten windows of 4 s. A window is measured
 *       again if an owner deletes its events or purges tombstones in it.
 *   <li>Healed, with cuts: in turn, a group can only receive or only send; there is a partition, or random one-way cuts; and a failure domain
 *       is cut off and deactivated. A node with paths to a majority is UP, and after each cut the members find each other again.
 * </ul>
 *
 * <p>An {@linkplain io.gossip.sim.swarm.Swarm#aged aged} cluster first lives through rollouts with stable and new ids, kills, repeated
 * outages, scaling, {@code forget}, changed limits and a memory limit that only the live members fit, while its members write and
 * publish. Once that past has expired, it must match a new
 * cluster in its members, records, quorum, problems, memory and idle traffic, and in the time until a joiner is ready.
 *
 * <p>A {@linkplain io.gossip.sim.swarm.Swarm#deployed deployed} cluster draws its timers, limits, roles and sites, and the times above grow with
 * its timers. It first has crashes, outages, restarts of its seed, changes of address and changes of its declaration, one at a time. With failure
 * domains, it may start with a site on standby, and it fails over and back without a partition. The nodes that
 * an incident does not touch must keep their quorum and answer each other. Afterwards, the traffic, the delay of writes and the
 * problems must be about those of a cluster without faults.
 */
@NullMarked
package io.gossip.sim.swarm;

import org.jspecify.annotations.NullMarked;
