package io.gossip.transport.tcp;

/** A token bucket for connections to unknown peers. Its burst lets a whole cluster join at once. */
final class ConnectRate {
    private static final long REFILL_NS = 2_000_000_000L;

    private final long intervalNs;
    /** When the bucket will be full again. */
    private long fullNs;

    ConnectRate(final int burst) {
        intervalNs = REFILL_NS / burst;
    }

    boolean tryAcquire(final long nowNs) {
        final long nextNs = Math.max(fullNs, nowNs) + intervalNs;
        if (nextNs - nowNs > REFILL_NS) {
            return false;
        }
        fullNs = nextNs;
        return true;
    }
}
