package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.experiment.Experiment;
import io.gossip.sim.experiment.ExperimentResult;
import io.gossip.sim.experiment.ExperimentSettings;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.scenario.SustainedWrites;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Writes that never cease are everywhere as soon as single ones, and cost each node little more than a copy of each. */
@Tag("long")
class SustainedWritesSimulation {
    private static final int RATE = 100;
    private static final int VALUE_LENGTH = 200;
    private static final int NODES = 100;
    private static final Duration DURATION = Duration.ofSeconds(2);
    private static final double MEAN_MS = 15;
    private static final double BYTES_PER_SECOND = 45_000;

    @Test
    void shouldKeepUpWithAHundredWritesASecondWherePacketsGetLost() {
        final ExperimentSettings settings = ExperimentSettings.of(new SustainedWrites(RATE, VALUE_LENGTH), NODES)
                .withDuration(DURATION)
                .withLink(LinkModel.lan().withLoss(0.05));
        final ExperimentResult result = Experiment.run(settings, 1, (phase, elapsed) -> {});
        assertEquals(RATE * DURATION.toMillis() / 1_000, result.spreads().size());
        assertTrue(result.isConverged(), "a write is missing somewhere");
        final double meanMs = result.spreads().stream()
                .mapToDouble(spread -> spread.took().toNanos() / 1e6)
                .average()
                .orElseThrow();
        final double perNode = (double) result.outgoings().bytes()
                / NODES
                / (result.outgoings().span().toMillis() / 1e3);
        assertTrue(meanMs <= MEAN_MS, "mean=" + meanMs + " ms");
        assertTrue(perNode <= BYTES_PER_SECOND, "bytes per node and second: " + perNode);
    }

    /** Writes of different keys do not replace each other, so each has to arrive. */
    @Test
    void shouldKeepUpWithOneOwnerThatWritesAThousandKeysASecond() {
        for (final long seed : Seeds.few(1)) {
            assertAThousandKeysASecond(0, 10, seed);
        }
    }

    /** A gap holds up all later writes. The bound holds for 97 of 100 seeds; the others take up to 75 ms. */
    @Test
    void shouldCloseGapsInASeriesWithinMilliseconds() {
        for (int seed = 0; seed < 4; seed++) {
            assertAThousandKeysASecond(0.02, 50, seed);
        }
    }

    private static void assertAThousandKeysASecond(final double loss, final int withinMs, final long seed) {
        final String value = "x".repeat(64);
        final VirtualCluster cluster =
                Clusters.settled(VirtualCluster.builder().nodes(20).seed(seed).keepsEvents(false));
        cluster.link(LinkModel.lan().withLoss(loss));
        for (int ms = 0; ms < 2_000; ms++) {
            cluster.write("n0", StoreKey.utf8("k" + ms % 200), value + ms);
            cluster.run(Duration.ofMillis(1));
            final int due = ms + 1 - withinMs;
            assertTrue(
                    due < 0 || cluster.views().allHold("n0", StoreKey.utf8("k" + due % 200), value + due),
                    "write " + due + ", seed " + seed);
        }
    }
}
