package io.gossip.core.probe;

import java.util.Arrays;

/** Bounds the connection attempts of checks: no second has more than 100, wherever it begins. Protocol thread only. */
final class KnockLimit {
    private static final int PER_SECOND = 100;
    private static final long SECOND_NS = 1_000_000_000;

    /** When each of the last attempts ceases to count; a ring. */
    private final long[] freeNs = new long[PER_SECOND];

    private int oldest;

    KnockLimit() {
        Arrays.fill(freeNs, Long.MIN_VALUE);
    }

    /** @return whether one more attempt is allowed now; it counts then */
    boolean tryKnock(final long nowNs) {
        if (nowNs < freeNs[oldest]) {
            return false;
        }
        freeNs[oldest] = nowNs + SECOND_NS;
        oldest = (oldest + 1) % PER_SECOND;
        return true;
    }
}
