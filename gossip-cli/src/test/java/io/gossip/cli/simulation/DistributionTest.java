package io.gossip.cli.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.cli.chart.Dot;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DistributionTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 100, 1_000, 3_333})
    void shouldGiveTheFiguresOfHdrHistogramWithThreeDigits(final int count) {
        final Random random = new Random(count);
        final Distribution distribution = new Distribution(10);
        final Histogram reference = new Histogram(3);
        for (int i = 0; i < count; i++) {
            final long parts = random.nextLong(1L << random.nextInt(30));
            distribution.add(parts / 10.0);
            reference.recordValue(parts);
        }
        for (final double percentile : new double[] {50, 90, 99, 99.9, 100}) {
            assertEquals(reference.getValueAtPercentile(percentile) / 10.0, distribution.at(percentile));
        }
        assertEquals(reference.getMaxValue() / 10.0, distribution.max());
        final List<Dot> dots = new ArrayList<>(List.of(new Dot(0, 0)));
        reference
                .recordedValues()
                .forEach(value -> dots.add(new Dot(value.getValueIteratedTo() / 10.0, value.getPercentile())));
        assertEquals(dots, distribution.cumulative());
    }
}
