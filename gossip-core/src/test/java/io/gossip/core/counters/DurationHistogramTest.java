package io.gossip.core.counters;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Random;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class DurationHistogramTest {
    @Test
    void shouldGiveThePercentilesOfHdrHistogramAtEveryMagnitude() {
        final Random random = new Random(1);
        for (int bits = 0; bits < 50; bits++) {
            final DurationHistogram histogram = new DurationHistogram();
            final Histogram reference = new Histogram(10_000, DurationHistogram.MAX_NS, 1);
            for (int i = 0; i < 250; i++) {
                final long durationNs = random.nextLong(1L << bits);
                histogram.record(durationNs);
                reference.recordValue(Math.min(DurationHistogram.MAX_NS, durationNs));
                for (final int percent : new int[] {1, 50, 99, 100}) {
                    assertEquals(reference.getValueAtPercentile(percent), histogram.percentileNs(percent));
                }
            }
        }
    }
}
