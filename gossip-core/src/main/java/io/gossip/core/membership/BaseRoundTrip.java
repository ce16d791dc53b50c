package io.gossip.core.membership;

/**
 * Estimates the round trip of a path without queueing. The estimate falls with any shorter sample. It rises when the path itself has
 * become longer, which shows as samples that are steady, unlike the delay of a queue, or as a higher minimum for half a minute.
 * Not thread-safe.
 */
final class BaseRoundTrip {
    private static final long UNKNOWN = Long.MAX_VALUE;
    private static final int MIN_SAMPLES = 6;
    private static final long STEADY_NS = 300_000_000L;
    private static final long WINDOW_NS = 30_000_000_000L;

    /** Steady samples differ by at most an eighth plus this, which covers a delayed acknowledgement. */
    private static final long TOLERANCE_NS = 3_000_000L;

    /** The samples since the last one that was close to the estimate. Most paths never need this. */
    private static final class Rise {
        int samples;
        long sinceNs;
        long minNs;
        int steadySamples;
        long steadySinceNs;
        long steadyNs;
    }

    private long baseNs = UNKNOWN;
    private Rise rise;

    /** Adds a sample. The estimate does not rise above {@code limitNs}, because a queue that is always full is steady too. */
    void add(final long roundTripNs, final long limitNs, final long nowNs) {
        baseNs = Math.min(baseNs, roundTripNs);
        if (roundTripNs - baseNs >= LinkTracker.FAR_NS) {
            onLonger(roundTripNs, limitNs, nowNs);
        } else if (rise != null) {
            rise.samples = 0;
        }
    }

    private void onLonger(final long roundTripNs, final long limitNs, final long nowNs) {
        if (rise == null) {
            rise = new Rise();
        }
        final boolean isFirst = rise.samples++ == 0;
        rise.sinceNs = isFirst ? nowNs : rise.sinceNs;
        rise.minNs = isFirst ? roundTripNs : Math.min(rise.minNs, roundTripNs);
        if (isFirst || Math.abs(roundTripNs - rise.steadyNs) > rise.steadyNs / 8 + TOLERANCE_NS) {
            rise.steadySamples = 0;
            rise.steadySinceNs = nowNs;
            rise.steadyNs = roundTripNs;
        }
        final boolean isSteady = ++rise.steadySamples >= MIN_SAMPLES && nowNs - rise.steadySinceNs >= STEADY_NS;
        if (isSteady || (rise.samples >= MIN_SAMPLES && nowNs - rise.sinceNs >= WINDOW_NS)) {
            baseNs = rise.minNs <= limitNs ? rise.minNs : baseNs;
            rise.samples = 0;
        }
    }

    /** Returns the estimate, or {@link Long#MAX_VALUE} before the first sample. */
    long ns() {
        return baseNs;
    }

    void reset() {
        baseNs = UNKNOWN;
        rise = null;
    }
}
