package io.gossip.core.probe;

import java.util.Arrays;

/** Limits the TCP connect probes of checks to 100 in any sliding window of one second. Protocol thread only. */
final class ConnectRateLimiter {
    private static final int PER_SECOND = 100;
    private static final long SECOND_NS = 1_000_000_000;

    /** Ring of the times at which the latest attempts leave the window. */
    private final long[] expiryNs = new long[PER_SECOND];

    private int oldest;

    ConnectRateLimiter() {
        Arrays.fill(expiryNs, Long.MIN_VALUE);
    }

    boolean tryAcquire(final long nowNs) {
        if (nowNs < expiryNs[oldest]) {
            return false;
        }
        expiryNs[oldest] = nowNs + SECOND_NS;
        oldest = (oldest + 1) % PER_SECOND;
        return true;
    }
}
