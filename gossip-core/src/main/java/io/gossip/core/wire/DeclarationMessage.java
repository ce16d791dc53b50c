package io.gossip.core.wire;

import io.gossip.Incarnation;

/**
 * The summary of a node's own declaration that it sends to a peer.
 *
 * @param requestsReply whether the receiver is asked for its own declaration
 * @param incarnation the sender's, which rises when its failure domain changes
 * @param domain the sender's failure domain
 * @param members the declared members of which the sender needs a majority
 */
public record DeclarationMessage(
        boolean requestsReply, Incarnation incarnation, String domain, MemberSetSummary members) {}
