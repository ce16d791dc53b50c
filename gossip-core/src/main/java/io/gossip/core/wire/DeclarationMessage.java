package io.gossip.core.wire;

import io.gossip.Incarnation;

/**
 * What a node tells a peer about its own declaration.
 *
 * @param requestsReply whether the receiver is asked for its own declaration
 * @param incarnation the sender's, which rises when its failure domain changes
 * @param domain the sender's failure domain
 * @param members the declared members of which the sender needs a majority
 */
public record DeclarationMessage(
        boolean requestsReply, Incarnation incarnation, String domain, MemberSetSummary members) {}
