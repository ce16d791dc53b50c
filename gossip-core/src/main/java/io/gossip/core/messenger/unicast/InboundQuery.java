package io.gossip.core.messenger.unicast;

import io.gossip.NodeId;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.Letter;

/** A query that this node has received, and the delivery of its response. Any thread may read its final fields and cancel it. */
final class InboundQuery extends Delivery {
    final QueryServer server;
    final Asker asker;
    final Letter letter;
    final NodeId from;

    /** The requester's deadline by the wall clock, for the answerer. */
    final long endMs;

    private volatile boolean isCancelled;

    /** Null until the query is answered or refused. This and the following fields are confined to the protocol thread. */
    Letter reply;

    /** When the receipt is due, unless the response has been sent by then. */
    long receiptAtNs = TimedTask.NEVER;

    /** When the response enters the send queue, if it waits for its jitter. */
    long replyAtNs = TimedTask.NEVER;

    /** When the last copy or poll arrived. */
    long polledNs = Long.MIN_VALUE;

    /** When the query stops waiting for a slot of the {@link HandlerQueue}. */
    long busyAtNs = TimedTask.NEVER;

    boolean hasReceipt;

    /** Whether a receipt has told the requester that it need not poll for the response. */
    boolean isResponsePromised;

    /** Whether the {@link Retransmitter} looks after the response. Otherwise each copy of the query prompts a copy of it. */
    boolean isRetransmitted;

    boolean isResponseRelayed;
    boolean isOver;

    InboundQuery(
            final QueryServer server,
            final Peer peer,
            final Asker asker,
            final Letter letter,
            final NodeId from,
            final long endNs,
            final long endMs) {
        super(peer, endNs);
        this.server = server;
        this.asker = asker;
        this.letter = letter;
        this.from = from;
        this.endMs = endMs;
    }

    void cancel() {
        isCancelled = true;
    }

    boolean isCancelled() {
        return isCancelled;
    }

    /** Returns the bytes that this query counts against the queue's limit. */
    int length() {
        return letter.topic().length + letter.value().length;
    }

    /** Returns the next deadline before the first transmission of the response. */
    long nextStepNs() {
        return Math.min(busyAtNs, Math.min(receiptAtNs, replyAtNs));
    }

    /** Returns whether the requester confirms a response. Older releases poll for it instead. */
    boolean isConfirmable() {
        return letter.way().session() != 0;
    }

    @Override
    byte[] topic() {
        return letter.topic();
    }

    @Override
    boolean isMissingAfter(final long timeNs) {
        return isConfirmable() || polledNs > timeNs;
    }

    @Override
    Letter toLetter(final long nowNs) {
        return isRetransmitted && isConfirmable() ? reply.requestingReceipt() : reply;
    }

    @Override
    void send(final long nowNs) {
        server.send(this, nowNs);
    }

    @Override
    void onTimer(final long nowNs) {
        server.onTimer(this, nowNs);
    }
}
