package io.gossip.core.flow;

/**
 * The least queueing delay of the last one or two seconds. Transfers that yield to each other let their queue drain now and then, so what
 * remains is due to traffic that does not yield. Not thread-safe.
 */
final class StandingQueue {
    private static final long PERIOD_NS = 1_000_000_000L;

    private long previousMinNs;
    private long minNs;
    private long periodEndNs = Long.MIN_VALUE;

    void add(final long queueNs, final long nowNs) {
        if (nowNs >= periodEndNs) {
            previousMinNs = minNs;
            minNs = queueNs;
            periodEndNs = nowNs + PERIOD_NS;
        }
        minNs = Math.min(minNs, queueNs);
    }

    /** Returns the standing delay, which is 0 during the first period. */
    long delayNs() {
        return Math.min(previousMinNs, minNs);
    }

    void reset() {
        minNs = 0;
        periodEndNs = Long.MIN_VALUE;
    }
}
