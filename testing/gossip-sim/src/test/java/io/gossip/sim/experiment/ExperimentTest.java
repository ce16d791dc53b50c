package io.gossip.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.gossip.InvalidValueException;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.scenario.Scenarios;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExperimentTest {
    private static final int NODES = 12;
    private static final ExperimentSettings WRITES = ExperimentSettings.of(Scenarios.named("write"), NODES)
            .withDuration(Duration.ofSeconds(8))
            .withLink(LinkModel.lan().withLoss(0.1));

    private static ExperimentResult run(final ExperimentSettings settings, final long seed) {
        return Experiment.run(settings, seed, (phase, elapsed) -> {});
    }

    @Test
    void shouldGiveOneResultForOneSeed() {
        final ExperimentResult first = run(WRITES, 7);
        assertEquals(first, run(WRITES, 7));
        assertNotEquals(first.traceHash(), run(WRITES, 8).traceHash());
    }

    @Test
    void shouldMeasureHowWritesSpread() {
        final ExperimentResult result = run(WRITES, 1);
        assertTrue(result.isConverged());
        assertTrue(result.spreads().size() > 1);
        for (final Spread spread : result.spreads()) {
            assertEquals(NODES, spread.arrivals().size());
            assertEquals(Duration.ZERO, spread.arrivals().get(0), "the writer has it at once");
            assertTrue(spread.took().compareTo(spread.arrivals().get(1)) >= 0);
            // Every other node got it from somebody.
            assertTrue(spread.copies() >= 1, spread::toString);
            assertTrue(spread.bytesPerNode() > 0, spread::toString);
        }
    }

    @Test
    void shouldAccountForEveryByte() {
        final Outgoings outgoings = run(WRITES, 1).outgoings();
        assertEquals(NODES, outgoings.bytesByNode().size());
        assertEquals(
                outgoings.bytes(),
                outgoings.bytesByNode().stream().mapToLong(Long::longValue).sum());
        final long inSteps =
                outgoings.bytesOverTime().stream().mapToLong(Long::longValue).sum();
        assertTrue(inSteps <= outgoings.bytes() && inSteps > outgoings.bytes() * 0.9, "all but the last broken step");
    }

    @Test
    void shouldSayWhenNodesDoNotAgree() {
        final ExperimentResult result = run(
                ExperimentSettings.of(Scenarios.named("write"), 2)
                        .withLink(LinkModel.lan().withLoss(1)),
                1);
        assertFalse(result.isConverged());
        assertFalse(result.spreads().get(0).isComplete());
    }

    @Test
    void shouldPlaySeveralInOneCluster() {
        final ExperimentSettings burst =
                ExperimentSettings.of(Scenarios.named("burst"), NODES).withDuration(Duration.ofSeconds(4));
        final ExperimentSettings crash =
                ExperimentSettings.of(Scenarios.named("crash"), NODES).withAffected(2);
        final List<ExperimentResult> results = new ArrayList<>();
        final List<Integer> known = new ArrayList<>();
        Experiment.runInTurn(
                List.of(WRITES, burst, crash), 1, (phase, elapsed) -> known.add(results.size()), results::add);
        assertEquals(List.of(0, 1, 2), known.stream().distinct().toList(), "each is told before the next begins");
        assertEquals(run(WRITES, 1), results.get(0), "the first is as if it were alone");
        assertTrue(results.stream().allMatch(ExperimentResult::isConverged));
        // A value of an act before would be there at once.
        results.get(1).spreads().forEach(spread -> {
            assertEquals(NODES, spread.writes());
            assertTrue(spread.took().compareTo(Duration.ZERO) > 0, spread::toString);
        });
        assertEquals(0, results.get(1).verdicts().faults());
        assertEquals(2, results.get(2).verdicts().faults());
        assertEquals(2, results.get(2).verdicts().firstDetections().size());
    }

    @Test
    void shouldRefuseWhatCannotFollowInOneCluster() {
        final ExperimentSettings crash = ExperimentSettings.of(Scenarios.named("crash"), NODES);
        assertRefused("scenario=crash", List.of(crash, WRITES));
        assertRefused("scenario=write nodes=13", List.of(WRITES, ExperimentSettings.of(Scenarios.named("write"), 13)));
        assertRefused("scenario=write nodes=12", List.of(WRITES, WRITES.withImmediateSends(false)));
        assertRefused("acts=[]", List.of());
        assertRefused("acts", null);
    }

    private static void assertRefused(final String reason, final List<ExperimentSettings> acts) {
        final InvalidValueException refusal = assertThrows(
                InvalidValueException.class,
                () -> Experiment.runInTurn(acts, 1, (phase, elapsed) -> {}, result -> fail("nothing was run")));
        assertTrue(refusal.getMessage().contains(reason), refusal::getMessage);
    }

    @Test
    void shouldTellHowFarItIs() {
        final List<ExperimentListener.Phase> phases = new ArrayList<>();
        Experiment.run(WRITES, 1, (phase, elapsed) -> phases.add(phase));
        assertEquals(ExperimentListener.Phase.JOINING, phases.get(0));
        assertEquals(ExperimentListener.Phase.PLAYING, phases.get(phases.size() - 1));
    }

    @Test
    void shouldRefuseWhatCannotBeRun() {
        assertThrows(InvalidValueException.class, () -> ExperimentSettings.of(Scenarios.named("write"), 1));
        assertThrows(InvalidValueException.class, () -> WRITES.withAffected(NODES + 1));
        assertThrows(InvalidValueException.class, () -> WRITES.withDuration(Duration.ZERO));
        assertThrows(InvalidValueException.class, () -> WRITES.withLink(null));
        assertThrows(InvalidValueException.class, () -> Experiment.run(null, 1, (phase, elapsed) -> {}));
        assertThrows(InvalidValueException.class, () -> Experiment.run(WRITES, 1, null));
    }
}
