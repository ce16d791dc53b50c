package io.gossip.core.messenger.unicast;

import io.gossip.NodeId;
import io.gossip.core.wire.Letter;

/** A query that this node has received, with its response once there is one. Any thread may read its final fields and cancel it. */
final class InboundQuery {
    final Asker asker;
    final Letter letter;
    final NodeId from;
    /** The requester's deadline, by the monotonic clock. */
    final long endNs;
    /** The same deadline by the wall clock, for the answerer. */
    final long endMs;

    final int maxAnswerLength;
    private volatile boolean isCancelled;

    /** The hash of the member that last relayed the query, or 0. This and the following fields are confined to the protocol thread. */
    long via;

    Letter reply;

    /** Null unless the response is too long for a datagram. */
    LongLetterSender.Delivery delivery;

    boolean isOver;

    InboundQuery(
            final Asker asker,
            final Letter letter,
            final NodeId from,
            final long endNs,
            final long endMs,
            final int maxAnswerLength) {
        this.asker = asker;
        this.letter = letter;
        this.from = from;
        this.endNs = endNs;
        this.endMs = endMs;
        this.maxAnswerLength = maxAnswerLength;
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
}
