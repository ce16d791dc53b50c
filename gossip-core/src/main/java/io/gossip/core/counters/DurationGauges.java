package io.gossip.core.counters;

import io.gossip.NodeCounter;
import java.util.concurrent.TimeUnit;

/**
 * How long something takes, as three gauges: median, 99 % and longest, over all that was recorded. Shares are within 6 % and never
 * too small. The histogram takes 4 KB and is made with the first duration, so that who has nothing to record pays nothing.
 * Protocol thread only.
 */
final class DurationGauges {
    private static final long SPACING_NS = TimeUnit.SECONDS.toNanos(1);

    private final NodeCounters counters;
    private final NodeCounter median;
    private final NodeCounter p99;
    private final NodeCounter longest;
    private DurationHistogram histogram;
    private boolean isStale;
    private long refreshedNs;

    DurationGauges(
            final NodeCounters counters, final NodeCounter median, final NodeCounter p99, final NodeCounter longest) {
        this.counters = counters;
        this.median = median;
        this.p99 = p99;
        this.longest = longest;
    }

    /** @param durationNs from 0; more than a day counts as a day in the shares */
    void record(final long durationNs) {
        if (histogram == null) {
            histogram = new DurationHistogram();
            refreshedNs = Long.MIN_VALUE;
        }
        histogram.record(durationNs);
        counters.setRelease(longest, Math.max(durationNs, counters.value(longest)));
        isStale = true;
    }

    void refresh(final long nowNs) {
        if (isStale && (refreshedNs == Long.MIN_VALUE || nowNs - refreshedNs >= SPACING_NS)) {
            isStale = false;
            refreshedNs = nowNs;
            counters.setRelease(median, share(50));
            counters.setRelease(p99, share(99));
        }
    }

    /** The longest is known exactly. */
    private long share(final int percent) {
        return Math.min(counters.value(longest), histogram.percentileNs(percent));
    }
}
