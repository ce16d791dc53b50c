/**
 * Sends direct messages and queries, which share a frame ({@link io.gossip.core.wire.Letter}), sequence numbers and a send budget.
 * {@link io.gossip.core.messenger.unicast.UnicastMessenger} accepts them on any thread, and {@link
 * io.gossip.core.messenger.unicast.UnicastProtocol} handles them on the protocol thread.
 *
 * <p>A query goes directly to its member, and is retransmitted with backoff. Retransmissions also go through a relay, and so do their
 * responses. The receiver detects duplicates from the last 256 sequence numbers and the highest one that it has forgotten. A query to
 * many members does not use a forwarding tree, where one lost packet would lose a whole subtree.
 *
 * <p>A direct message is sent once. Its sequence number and the receiver's generation prevent a replay from being delivered. Nodes of
 * the first releases send neither.
 */
package io.gossip.core.messenger.unicast;
