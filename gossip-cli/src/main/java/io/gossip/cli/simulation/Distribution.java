package io.gossip.cli.simulation;

import io.gossip.cli.chart.Dot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Values of one measure, each to three digits. One thread. */
final class Distribution {
    private static final int SIGNIFICANT_BITS = 11;

    private final double perUnit;
    /** The key is the inclusive upper bound of a bucket, in parts of a unit. */
    private final NavigableMap<Long, Long> counts = new TreeMap<>();

    private long count;
    private double sum;

    /** @param perUnit into how many parts a unit is divided for counting */
    Distribution(final int perUnit) {
        this.perUnit = perUnit;
    }

    /** @param value from 0 */
    void add(final double value) {
        final long parts = Math.round(value * perUnit);
        final int droppedBits = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(parts) - SIGNIFICANT_BITS);
        counts.merge(parts | ((1L << droppedBits) - 1), 1L, Long::sum);
        count++;
        sum += value;
    }

    long count() {
        return count;
    }

    /** @return exact; 0 without values */
    double mean() {
        return count() == 0 ? 0 : sum / count();
    }

    /** @return the value that so many in a hundred do not exceed */
    double at(final double percentile) {
        // Rounding down first keeps a product that is a whole number from being rounded up to the next rank.
        long remaining = (long) Math.ceil(Math.nextDown(percentile) * count / 100);
        for (final Map.Entry<Long, Long> bucket : counts.entrySet()) {
            remaining -= bucket.getValue();
            if (remaining <= 0) {
                return bucket.getKey() / perUnit;
            }
        }
        return max();
    }

    double max() {
        return count == 0 ? 0 : counts.lastKey() / perUnit;
    }

    /** @return for each value the share of values up to it, in percent, from 0 at 0 */
    List<Dot> cumulative() {
        final List<Dot> dots = new ArrayList<>();
        dots.add(new Dot(0, 0));
        long seen = 0;
        for (final Map.Entry<Long, Long> bucket : counts.entrySet()) {
            seen += bucket.getValue();
            dots.add(new Dot(bucket.getKey() / perUnit, 100.0 * seen / count));
        }
        return dots;
    }
}
