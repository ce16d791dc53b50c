package io.gossip.core.counters;

import java.util.concurrent.TimeUnit;

/**
 * Counts durations of up to a day in the log-linear buckets of HdrHistogram: 16 for each power of two, and none narrower than 8,192 ns.
 * That library has no module name, so a published module cannot require it safely. Not thread-safe.
 */
final class DurationHistogram {
    static final long MAX_NS = TimeUnit.DAYS.toNanos(1);

    private static final int UNIT_BITS = 13;
    private static final int SUB_BUCKET_BITS = 4;

    private final long[] counts = new long[indexOf(MAX_NS) + 1];
    private long total;

    /** Records a duration that is not negative. One of more than a day counts as a day. */
    void record(final long durationNs) {
        counts[indexOf(Math.min(MAX_NS, durationNs))]++;
        total++;
    }

    /** Returns the inclusive upper bound of the bucket that holds a percentile from 1 to 100. */
    long percentileNs(final int percent) {
        long remaining = (total * percent + 99) / 100;
        int index = 0;
        while (remaining > counts[index]) {
            remaining -= counts[index++];
        }
        final int shift = Math.max(0, (index >> SUB_BUCKET_BITS) - 1);
        final long subBucket = (long) index - (shift << SUB_BUCKET_BITS);
        return ((subBucket + 1) << (shift + UNIT_BITS)) - 1;
    }

    private static int indexOf(final long durationNs) {
        final long units = durationNs >> UNIT_BITS;
        final int shift = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(units) - SUB_BUCKET_BITS - 1);
        return (shift << SUB_BUCKET_BITS) + (int) (units >> shift);
    }
}
