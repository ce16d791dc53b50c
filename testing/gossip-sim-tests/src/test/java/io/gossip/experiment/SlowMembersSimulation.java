package io.gossip.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.simulation.Seeds;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Repeats a part of the experiment of the Lifeguard paper (Dadgar, Phillips, Currey, 2018, section V). */
@Tag("long")
class SlowMembersSimulation {
    private static final int NODES = 100;
    /** Slow nodes, and the length of their anomalies: here plain SWIM takes thousands of healthy nodes for dead. */
    private static final int SLOW = 4;

    private static final Duration ANOMALY = Duration.ofMillis(32_768);
    /** One of the longest anomalies. */
    private static final Duration SPAN = Duration.ofSeconds(30);

    @Test
    void shouldRarelyTakeHealthyNodesForDeadAndFindTheSlowAsSoon() {
        final SlowMembersResult swim = sum(Detector.SWIM);
        final SlowMembersResult full = sum(Detector.FULL);
        System.out.println(swim.toRow(Detector.SWIM.label()));
        System.out.println(full.toRow(Detector.FULL.label()));
        assertTrue(swim.atHealthy() > 1_000, "the anomalies do what they should, atHealthy=" + swim.atHealthy());
        assertTrue(full.falsePositives() <= 0.05 * swim.falsePositives(), full.toLine());
        assertTrue(full.atHealthy() <= 0.05 * swim.atHealthy(), full.toLine());
        assertTrue(full.detectionMs(50) <= 1.1 * swim.detectionMs(50), full.toLine());
    }

    private static SlowMembersResult sum(final Detector detector) {
        SlowMembersResult sum = SlowMembersResult.NONE;
        for (final long seed : Seeds.few(1)) {
            sum = sum.plus(new SlowMembersRun(detector, SLOW, ANOMALY, seed).run(NODES, SPAN));
        }
        return sum;
    }

    @Test
    void shouldReadBackWhatItWrites() {
        final SlowMembersResult result = new SlowMembersResult(1, 2, 3, 4, List.of(5L, 6L));
        assertEquals(result, SlowMembersResult.parse(result.toLine()));
        assertEquals(SlowMembersResult.NONE, SlowMembersResult.parse(SlowMembersResult.NONE.toLine()));
    }
}
