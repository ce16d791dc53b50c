package io.gossip.core.flow;

/**
 * The congestion state of the path to one peer. While the peer's acknowledgements are late, it is <em>throttled</em>: its broadcasts
 * are combined and sent at intervals, which double as long as the delay lasts and shrink when it ends. Not thread-safe.
 */
public final class PeerFlow {
    private static final long MIN_INTERVAL_NS = 20_000_000L;
    private static final long MAX_INTERVAL_NS = 320_000_000L;

    /** Broadcasts of further owners are left to anti-entropy. Shorter intervals allow proportionally more. */
    private static final int BROADCASTS_PER_MAX_INTERVAL = 2;

    /** A throttle ends after this long without a late acknowledgement. */
    private static final long EXPIRY_NS = 5_000_000_000L;

    final CongestionWindow window = new CongestionWindow();
    private long intervalNs;
    private long adjustedNs = Long.MIN_VALUE;
    private long expiresNs = Long.MIN_VALUE;
    private boolean wasLate;
    private long batchNs = Long.MIN_VALUE;
    private int batchSize;

    PeerFlow() {}

    /** Handles the acknowledgement of a packet that was sent at the given time. */
    void onSample(final boolean isLate, final long sentNs, final long nowNs) {
        final boolean isRepeated = isLate == wasLate;
        wasLate = isLate;
        intervalNs = isThrottled(nowNs) ? intervalNs : 0;
        expiresNs = isLate ? nowNs + EXPIRY_NS : expiresNs;
        // Only a packet that was sent after an adjustment shows its effect.
        if (isRepeated && sentNs >= adjustedNs && (isLate || intervalNs > 0)) {
            adjustedNs = nowNs;
            // Each step takes a round trip, so behind a long queue the first one must be large.
            final long longerNs = Math.max(Math.max(MIN_INTERVAL_NS, 2 * intervalNs), (nowNs - sentNs) / 2);
            intervalNs = isLate ? Math.min(MAX_INTERVAL_NS, longerNs) : intervalNs / 8 * 7;
        }
    }

    boolean isThrottled(final long nowNs) {
        return intervalNs >= MIN_INTERVAL_NS / 2 && nowNs < expiresNs;
    }

    /** {@return whether the next batch of a throttled peer has room for one more broadcast, which is then counted} */
    public boolean tryAddToBatch(final long nowNs) {
        if (nowNs >= batchNs) {
            batchNs = nowNs + intervalNs;
            batchSize = 0;
        }
        return batchSize++ < BROADCASTS_PER_MAX_INTERVAL * MAX_INTERVAL_NS / intervalNs;
    }

    /** {@return when that batch is due} */
    public long batchNs() {
        return batchNs;
    }
}
