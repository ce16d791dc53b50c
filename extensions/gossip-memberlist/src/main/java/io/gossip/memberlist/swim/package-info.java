/**
 * A member as a state machine, by the rules of memberlist: probes, suspicions, news, state exchanges. No clock, socket or thread: time, randomness and
 * the network come in as arguments. What is built on the membership is a {@link io.gossip.memberlist.swim.Layer}.
 */
package io.gossip.memberlist.swim;
