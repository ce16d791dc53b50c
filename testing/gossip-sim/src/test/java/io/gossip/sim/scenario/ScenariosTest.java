package io.gossip.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.InvalidValueException;
import io.gossip.sim.experiment.Experiment;
import io.gossip.sim.experiment.ExperimentResult;
import io.gossip.sim.experiment.ExperimentSettings;
import io.gossip.sim.experiment.Scenario;
import io.gossip.sim.experiment.Verdicts;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ScenariosTest {
    private static final int NODES = 10;

    private static List<Scenario> all() {
        return Scenarios.all();
    }

    private static ExperimentResult run(final String name, final int affected) {
        final ExperimentSettings settings = ExperimentSettings.of(Scenarios.named(name), NODES)
                .withAffected(affected)
                .withDuration(Duration.ofSeconds(20));
        return Experiment.run(settings, 3, (phase, elapsed) -> {});
    }

    @ParameterizedTest
    @MethodSource("all")
    void shouldBeFoundByNameAndFitAnyCluster(final Scenario scenario) {
        assertSame(scenario, Scenarios.named(scenario.name()));
        assertTrue(scenario.name().matches("[a-z]+(-[a-z]+)*"), scenario.name());
        for (int nodes = 2; nodes < 300; nodes++) {
            assertEquals(nodes, ExperimentSettings.of(scenario, nodes).nodes());
        }
    }

    /** Each does to the nodes what its name says: so many faults, detected so many times at the least. */
    @ParameterizedTest
    @CsvSource({
        "write,     10, 0, 0",
        "burst,     10, 0, 0",
        "sustained, 10, 0, 0",
        "crash,      2, 2, 16",
        "freeze,     2, 2, 16",
        "churn,      2, 2, 18",
        "restart,    5, 5, 0",
        "slow,       1, 2, 18",
        "deaf,       1, 1, 9",
        "mute,       1, 1, 9",
        "flip-flop,  1, 1, 9",
        "lossy,      1, 1, 0",
        "partition,  5, 0, 0",
        "jam,        1, 0, 0",
        "quiet,      0, 0, 0"
    })
    @Tag("long")
    void shouldDoAsItSaysAndEndWell(
            final String name, final int affected, final int faults, final int leastDetections) {
        final ExperimentResult result = run(name, affected);
        final Verdicts verdicts = result.verdicts();
        assertTrue(result.isConverged());
        assertEquals(faults, verdicts.faults());
        assertTrue(verdicts.detections().size() >= leastDetections, verdicts::toString);
        assertEquals(0, verdicts.falsePositivesAtHealthy(), verdicts::toString);
    }

    @Test
    void shouldNameWhatThereIsWhenThereIsNoSuch() {
        final InvalidValueException error =
                assertThrows(InvalidValueException.class, () -> Scenarios.named("earthquake"));
        assertTrue(error.getMessage().contains("'earthquake' present=[write, "), error.getMessage());
    }
}
