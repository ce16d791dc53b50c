package io.gossip.core.messenger;

import io.gossip.NodeId;
import io.gossip.core.wire.Letter;

/** A question of a member that has come here, with its reply as soon as there is one. */
final class InboundQuery {
    final Asker asker;
    final Letter letter;
    final NodeId from;
    final long endNs;
    final long endMs;
    final int maxAnswerLength;
    private volatile boolean isCancelled;

    // Protocol thread only.

    /** Hash of the member that passed the question on, 0 when it came directly. */
    long via;

    Letter reply;
    boolean isOver;

    /**
     * @param asker what else is known of who asks
     * @param letter as it came
     * @param from who asks
     * @param endNs until when it waits for an answer, by the clock of the protocol
     * @param endMs the same by the wall clock, for the one who answers
     */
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

    /** Nobody waits any more; any thread. */
    void cancel() {
        isCancelled = true;
    }

    boolean isCancelled() {
        return isCancelled;
    }

    /** @return bytes that it takes */
    int length() {
        return letter.topic().length + letter.value().length;
    }
}
