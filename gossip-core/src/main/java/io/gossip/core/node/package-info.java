/**
 * Assembles a node from the packages below.
 * {@link io.gossip.core.node.GossipNode#doWork} is its duty cycle, on an agent's thread over
 * sockets as in virtual time. Three files are lists: {@code PacketReceiver} of messages, {@code NodeParts} of what acts by time, {@code
 * NodeReactions} of what follows from a change; {@code Protocol} has the steps of a cycle. The store and the view are for any thread.
 */
package io.gossip.core.node;
