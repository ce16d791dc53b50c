package io.gossip.core.messenger;

import io.gossip.NodeId;

/** One member that was asked, until it is known what becomes of that. In the order of what is due first. Protocol thread only. */
final class OutboundQuery implements Comparable<OutboundQuery> {
    final QueryClient.Request request;
    final NodeId id;
    final long target;
    final long number;
    /** Short hash of the life that is asked. */
    final int generationTag;

    final long endNs;
    /** When to do something about it. */
    long nextNs;
    /** How long to wait for an answer to the next letter. */
    long waitNs;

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
