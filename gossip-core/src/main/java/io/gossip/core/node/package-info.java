/**
 * Assembles a node from the packages below. {@link io.gossip.core.node.GossipNode} has the states and the duty cycle, which are the same on
 * a real thread and in virtual time. While the node is online, {@code Protocol} owns the subsystems {@code Swim}, {@code Replication} and
 * {@code Messaging}, and {@code PacketReceiver} passes each message to one of them.
 */
package io.gossip.core.node;
