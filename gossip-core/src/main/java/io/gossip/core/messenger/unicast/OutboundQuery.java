package io.gossip.core.messenger.unicast;

import io.gossip.NodeId;

/** The retransmission state of a query to one member, ordered by its next deadline. Protocol thread only. */
final class OutboundQuery implements Comparable<OutboundQuery> {
    final QueryClient.Request request;
    final NodeId id;
    final long target;
    final long number;
    /** The short hash of the generation to which the query is addressed. */
    final int generationTag;

    final long endNs;
    /** The time of the next transmission or of the timeout. */
    long nextNs;
    /** The current retransmission timeout. */
    long waitNs;

    /** Null if the query fits a datagram. */
    LongLetterSender.Delivery delivery;

    int sentCount;
    boolean isInProgress;
    boolean isOver;

    OutboundQuery(
            final QueryClient.Request request,
            final NodeId id,
            final long target,
            final long number,
            final int generationTag,
            final long endNs) {
        this.request = request;
        this.id = id;
        this.target = target;
        this.number = number;
        this.generationTag = generationTag;
        this.endNs = endNs;
    }

    @Override
    public int compareTo(final OutboundQuery other) {
        return Long.compare(nextNs, other.nextNs);
    }
}
