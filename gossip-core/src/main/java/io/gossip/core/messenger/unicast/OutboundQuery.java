package io.gossip.core.messenger.unicast;

import io.gossip.NodeId;
import io.gossip.core.wire.Letter;

/** A query to one member. Protocol thread only. */
final class OutboundQuery extends Delivery {
    private final QueryClient client;
    final QueryClient.Request request;
    final NodeId id;

    /** The short hash of the generation to which the query is addressed. */
    final int generationTag;

    /** Assigned at the first transmission, so that the numbers leave in rising order. 0 until then. */
    long number;

    /** The number of queries that entered the peer's {@link RequestWindow} before this one. */
    long position;

    /** The number of queries that had left the peer's {@link OvertakingLimit} when this one entered it. */
    long removedBefore;

    boolean isOverdue;

    /** Whether the member has confirmed that it has the query. */
    boolean isInProgress;

    /** Whether the member repeats its response until that is confirmed. */
    boolean isResponseReliable;

    OutboundQuery(
            final QueryClient client,
            final QueryClient.Request request,
            final NodeId id,
            final Peer peer,
            final int generationTag,
            final long endNs) {
        super(peer, endNs);
        this.client = client;
        this.request = request;
        this.id = id;
        this.generationTag = generationTag;
    }

    @Override
    byte[] topic() {
        return request.topic;
    }

    @Override
    Letter toLetter(final long nowNs) {
        return client.letter(this, 0, nowNs);
    }

    @Override
    boolean maySend() {
        return client.maySend(this);
    }

    @Override
    void send(final long nowNs) {
        client.send(this, nowNs);
    }

    @Override
    void onTimer(final long nowNs) {
        client.onTimer(this, nowNs);
    }
}
