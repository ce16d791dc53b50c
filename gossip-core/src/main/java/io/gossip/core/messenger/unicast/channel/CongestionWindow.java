package io.gossip.core.messenger.unicast.channel;

/**
 * Limits the bytes that a {@link Channel} has in flight while its path is congested. On any other path the limit is lifted, and the
 * {@link UnicastBudget} and the {@link RateCredit} bound the channel. Protocol thread only.
 *
 * <ol>
 *   <li>A long queue throughout a round trip halves the window, provided that the window is in force or that a fifth of the
 *       letters are lost or expire. If the delay does not fall then, it is a longer path or the queue of other senders, and is accepted for a while.
 *   <li>A burst of losses reduces the window to what {@code bytesPerSecond} needs. Scattered losses may be random, and
 *       only reduce the credit.
 *   <li>Otherwise the window grows in each round trip, by a step that doubles while the queue is short.
 * </ol>
 */
final class CongestionWindow {
    private static final long UNLIMITED = Integer.MAX_VALUE;

    /** A round with fewer bytes than two datagrams has not caused its queue. */
    private static final int MIN_ROUND_LENGTH = 2_400;

    /** Above the jitter of a usual path, and below the timeout of the failure detector's probes. */
    static final long LONG_QUEUE_NS = 100_000_000;

    private static final long ACCEPTED_FOR_NS = 30_000_000_000L;

    private long length = UNLIMITED;
    private long step;
    long inFlight;
    private long fullNs;
    private long reducedNs = Long.MIN_VALUE;

    /** The round trip for which the last round has halved the window, or 0. */
    private long halvedAtNs;

    private long acceptedNs;
    private long acceptedUntilNs = Long.MIN_VALUE;

    // The current round. It ends when a letter is acknowledged that was sent after its first acknowledgement.
    private long roundNs;
    private long delivered;
    private long removed;
    private long leastQueueNs;
    private double queueSum;

    /** Returns whether another letter may leave. The limit ends when it has held nothing back for a second. */
    boolean isOpen(final long nowNs) {
        if (inFlight > 0 && inFlight >= length) {
            fullNs = nowNs;
            return false;
        }
        if (nowNs - fullNs > LossTimeout.MAX_WAIT_NS) {
            lift();
        }
        return true;
    }

    void lift() {
        length = UNLIMITED;
        halvedAtNs = 0;
    }

    void onSent(final int bytes) {
        inFlight += bytes;
    }

    void onRemoved(final int bytes) {
        inFlight -= bytes;
        removed += bytes;
    }

    /** Reduces the window to at most the given length. The letters in flight have caused that, and do not count again. */
    void collapse(final long maxLength, final long nowNs) {
        length = Math.min(length, maxLength);
        step = length / 16 + 1;
        reducedNs = nowNs;
        fullNs = nowNs;
        delivered = 0;
    }

    /** Handles a letter whose round trip has exceeded that of the empty path, {@code baseNs}, by {@code queueNs}. */
    void onDelivered(final int bytes, final long sentNs, final long baseNs, final long queueNs, final long nowNs) {
        if (delivered > 0 && sentNs >= roundNs) {
            endRound(baseNs, nowNs);
        }
        if (delivered == 0) {
            roundNs = nowNs;
            removed = 0;
            queueSum = 0;
            leastQueueNs = queueNs;
        }
        if (sentNs >= reducedNs) {
            delivered += bytes;
            leastQueueNs = Math.min(leastQueueNs, queueNs);
            queueSum += (double) queueNs * bytes;
        }
    }

    private void endRound(final long baseNs, final long nowNs) {
        final long roundTripNs = baseNs + (long) (queueSum / delivered);
        final long ownQueueNs = leastQueueNs - (nowNs < acceptedUntilNs ? Math.max(0, acceptedNs - baseNs) : 0);
        final boolean mayBeOwn =
                delivered >= MIN_ROUND_LENGTH && (length < UNLIMITED || removed > delivered + delivered / 4);
        if (ownQueueNs > LONG_QUEUE_NS && halvedAtNs != 0 && roundTripNs > halvedAtNs - halvedAtNs / 8) {
            acceptedNs = roundTripNs;
            acceptedUntilNs = nowNs + ACCEPTED_FOR_NS;
            lift();
        } else if (ownQueueNs > LONG_QUEUE_NS && mayBeOwn) {
            collapse(delivered / 2, nowNs);
            halvedAtNs = roundTripNs;
        } else {
            step = ownQueueNs < LONG_QUEUE_NS / 4 ? Math.min(length, 2 * step) : length / 16 + 1;
            length = Math.min(UNLIMITED, length + step);
            halvedAtNs = 0;
        }
        delivered = 0;
    }
}
