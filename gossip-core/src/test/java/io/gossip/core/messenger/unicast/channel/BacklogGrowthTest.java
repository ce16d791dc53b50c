package io.gossip.core.messenger.unicast.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class BacklogGrowthTest {
    private static final long PERIOD_NS = 100_000_000;

    private final BacklogGrowth growth = new BacklogGrowth(0);
    private long nowNs;

    /** Changes the backlog once in each period, and returns the last prediction. */
    private double predictAfter(final long others, final int... changes) {
        long predicted = 0;
        for (final int change : changes) {
            nowNs += PERIOD_NS;
            growth.onChange(change);
            predicted = growth.predict(growth.length() + others, 0, nowNs);
        }
        return (double) predicted;
    }

    @Test
    void shouldExtrapolateTheSlowestOfThreeRises() {
        assertEquals(0, predictAfter(0, 3_000, 1_000));

        assertEquals(5_000, predictAfter(0, 2_000), 1);
    }

    @Test
    void shouldPredictGrowthBelowAnEarlierPeak() {
        assertEquals(0, predictAfter(0, 9_000, -8_000, 2_000, 2_000));

        assertEquals(10_000, predictAfter(0, 2_000), 1);
    }

    @Test
    void shouldPredictNothingAsSoonAsTheGrowthEnds() {
        assertEquals(0, predictAfter(0, 1_000, 1_000, 1_000, 0));
    }

    @Test
    void shouldExpectOtherBacklogsToReturnToTheirPeak() {
        predictAfter(70_000, 1_000);

        assertEquals(5_000 + 60_000, predictAfter(10_000, 1_000, 1_000), 1);
    }
}
