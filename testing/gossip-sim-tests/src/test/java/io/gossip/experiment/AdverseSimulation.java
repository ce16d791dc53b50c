package io.gossip.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.sim.experiment.Experiment;
import io.gossip.sim.experiment.ExperimentSettings;
import io.gossip.sim.experiment.Verdicts;
import io.gossip.sim.scenario.BadLinks;
import io.gossip.sim.scenario.LinkFault;
import io.gossip.sim.scenario.SlowMembers;
import io.gossip.simulation.Seeds;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Nodes whose links are bad do not take healthy ones with them. */
@Tag("long")
class AdverseSimulation {
    private static final int NODES = 64;
    private static final long[] SEEDS = Seeds.few(1);
    private static final Duration DURATION = Duration.ofSeconds(80);
    private static final Duration ANOMALY = Duration.ofSeconds(16);

    @ParameterizedTest
    @EnumSource
    void shouldRemoveNoHealthyNode(final LinkFault fault) {
        final ExperimentSettings settings =
                ExperimentSettings.of(new BadLinks(fault), NODES).withDuration(DURATION);
        long noticed = 0;
        for (final long seed : SEEDS) {
            final Verdicts verdicts =
                    Experiment.run(settings, seed, (phase, elapsed) -> {}).verdicts();
            assertEquals(0, verdicts.falsePositivesAtHealthy(), fault + ", seed " + seed);
            noticed += verdicts.detections().size() + verdicts.suspicionsAtHealthy();
        }
        assertTrue(noticed > 0, "nothing would be shown by links that nobody notices, fault=" + fault);
    }

    /** Twice they take the others for dead meanwhile, and say so when they are back. */
    @Test
    void shouldRemoveNoHealthyNodeWhereOthersHandleNoMessage() {
        final ExperimentSettings settings =
                ExperimentSettings.of(new SlowMembers(ANOMALY), NODES).withDuration(ANOMALY.plusSeconds(1));
        for (final long seed : SEEDS) {
            final Verdicts verdicts =
                    Experiment.run(settings, seed, (phase, elapsed) -> {}).verdicts();
            assertEquals(0, verdicts.falsePositivesAtHealthy(), "seed " + seed);
            assertFalse(verdicts.detections().isEmpty(), "nobody noticed, seed " + seed);
        }
    }
}
