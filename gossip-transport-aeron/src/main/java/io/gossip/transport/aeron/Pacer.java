package io.gossip.transport.aeron;

import java.util.concurrent.TimeUnit;

/**
 * Paces a wide publication at the measured rate of its link. Aeron would send a whole window at once, which overflows the link's queue,
 * and it repairs only one gap per round trip.
 *
 * <p>The rate is measured with packet trains, which are runs of pieces without a pause. When the receiver reports a position, the bytes
 * of the train up to there and the time beyond the base round trip give a lower bound of the link's rate. If the piece has waited in a
 * queue, that bound is taken as the rate itself. A token bucket lets each train begin with a short burst, which discovers a higher rate.
 * Not thread-safe.
 */
final class Pacer {
    /** The window of an ordinary publication. */
    static final int ORDINARY_WINDOW_LENGTH = 32 << 10;

    /** This much may always be in flight, as on an ordinary publication, whose window advances by quarters. */
    private static final int MIN_WINDOW_LENGTH = ORDINARY_WINDOW_LENGTH / 4 * 3;

    /** Aeron's flow control could hold back more than this, and that delay would be taken for a queue on the link. */
    private static final int MAX_WINDOW_LENGTH = WideBudget.TERM_LENGTH / 2 / 4 * 3;

    /** The queueing delay that a burst may cause. */
    private static final long BURST_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Fits the largest socket buffer that Linux allows by default. */
    private static final int MAX_BURST_LENGTH = 128 << 10;

    /** A longer delay indicates a queue, and a longer pause ends a train. */
    private static final long JITTER_NS = BURST_NS / 2;

    /** Added to each measured time, so that an error in the base round trip cannot inflate the rate. */
    private static final long MARGIN_NS = TimeUnit.MILLISECONDS.toNanos(3);

    private static final int MAX_TRAIN_ROUND_TRIPS = 4;

    /** A power of two above the number of full pieces in a window. */
    private static final int CAPACITY = 1_024;

    // A ring of the pieces in flight: the end of each, its send time, and the start of its train.
    private final long[] positions = new long[CAPACITY];
    private final long[] sentNs = new long[CAPACITY];
    private final long[] trainPositions = new long[CAPACITY];
    private final long[] trainsNs = new long[CAPACITY];
    private long head;
    private long tail;

    private long baseNs;
    private long reportedBaseNs;
    private double bytesPerNs;
    private double tokens;
    private long lastSentNs;
    private long trainPosition;
    private long trainNs;
    private long queuedSinceNs = Long.MAX_VALUE;

    /** Follows the node's measurement of the idle path when that changes. Reports of the receiver can only lower the value. */
    void onBaseRoundTrip(final long roundTripNs) {
        if (roundTripNs != reportedBaseNs) {
            reportedBaseNs = roundTripNs;
            baseNs = roundTripNs;
        }
    }

    /** The window stops the sender behind a gap, which leaves the link to Aeron's retransmissions. */
    boolean allows(final long bytesInFlight, final long nowNs) {
        return bytesInFlight < MIN_WINDOW_LENGTH
                || (tokensAt(nowNs) > 0
                        && bytesInFlight < Math.min(MAX_WINDOW_LENGTH, bytesPerNs * (baseNs + BURST_NS)));
    }

    /** Returns whether a piece may be sent without reports, at no more than half the rate of an ordinary publication. */
    boolean allowsUnreported(final long nowNs) {
        return nowNs - lastSentNs >= baseNs * Route.SAFE_DATAGRAM_LENGTH / (ORDINARY_WINDOW_LENGTH / 2);
    }

    private double tokensAt(final long nowNs) {
        return Math.min(tokens + bytesPerNs * (nowNs - lastSentNs), Math.min(MAX_BURST_LENGTH, bytesPerNs * BURST_NS));
    }

    /** Records a frame that ends at the position. */
    void onSent(final long position, final int length, final long nowNs) {
        if (nowNs - lastSentNs > JITTER_NS || nowNs - trainNs > MAX_TRAIN_ROUND_TRIPS * baseNs) {
            trainPosition = position - length;
            trainNs = nowNs;
        }
        tokens = Math.max(0, tokensAt(nowNs)) - length;
        lastSentNs = nowNs;
        if (tail - head < CAPACITY) {
            final int index = indexOf(tail++);
            positions[index] = position;
            sentNs[index] = nowNs;
            trainPositions[index] = trainPosition;
            trainsNs[index] = trainNs;
        }
    }

    /** Handles the report that the receiver has just read up to the position. */
    void onProgress(final long position, final long nowNs) {
        while (head < tail && positions[indexOf(head)] <= position) {
            final int index = indexOf(head++);
            if (positions[index] == position) {
                measure(index, nowNs);
            }
        }
    }

    private void measure(final int index, final long nowNs) {
        final long roundTripNs = Math.max(1, nowNs - sentNs[index]);
        baseNs = Math.min(baseNs, roundTripNs);
        final long length = positions[index] - trainPositions[index];
        final double sample = (double) length / (nowNs - trainsNs[index] - baseNs + MARGIN_NS);
        if (roundTripNs - baseNs <= JITTER_NS) {
            queuedSinceNs = Long.MAX_VALUE;
            bytesPerNs = Math.max(bytesPerNs, sample);
            return;
        }
        // A queue delays reports for some time, whereas those that a paused thread has delayed arrive together.
        queuedSinceNs = Math.min(queuedSinceNs, nowNs);
        if (sample > bytesPerNs || (nowNs - queuedSinceNs >= BURST_NS && length >= ORDINARY_WINDOW_LENGTH / 2)) {
            bytesPerNs = sample;
        }
    }

    private static int indexOf(final long sequence) {
        return (int) sequence & (CAPACITY - 1);
    }
}
