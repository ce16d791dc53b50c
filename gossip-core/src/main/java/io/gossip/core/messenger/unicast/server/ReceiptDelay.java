package io.gossip.core.messenger.unicast.server;

import io.gossip.core.messenger.unicast.channel.LossTimeout;

/**
 * Decides how long the receipt of a short query waits for the response that would replace it. There is one for each requester. Protocol
 * thread only.
 *
 * <p>A requester repeats a query after its smoothed round trip plus {@link LossTimeout#MIN_WAIT_NS}. That round trip includes the time for
 * which earlier queries have waited here. A receipt can therefore wait longer by the mean of those times without causing a repetition.
 */
final class ReceiptDelay {
    /** The weight of a sample, as in the requester's estimate (RFC 6298). */
    private static final int SAMPLE_DIVISOR = 8;

    /** Half of the share of a round trip that the requester tolerates as a queue. */
    private static final int ROUND_TRIP_DIVISOR = 8;

    private long meanNs;

    long nextNs(final long baseRoundTripNs) {
        return LossTimeout.RECEIPT_DELAY_NS + Math.min(meanNs, baseRoundTripNs / ROUND_TRIP_DIVISOR);
    }

    /** Adds the time of a handler. Waiting for a slow one would gain nothing, so it counts as zero. */
    void onResponse(final long handlerNs, final long receiptDelayNs, final long baseRoundTripNs) {
        final boolean isQuick = handlerNs < LossTimeout.RECEIPT_DELAY_NS + baseRoundTripNs / ROUND_TRIP_DIVISOR;
        meanNs += ((isQuick ? Math.min(handlerNs, receiptDelayNs) : 0) - meanNs) / SAMPLE_DIVISOR;
    }

    /** Starts over, because the requester has not waited for a receipt. It may have restarted. */
    void reset() {
        meanNs = 0;
    }
}
