package io.gossip.simulation;

import static io.gossip.simulation.Clusters.KEY;
import static io.gossip.simulation.Clusters.settled;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeCounter;
import io.gossip.experiment.Load;
import io.gossip.sim.VirtualCluster;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** More is written than the byte budget allows at rest: nodes send more as long as answers come in time. */
@Tag("long")
class LoadSimulation {
    /** Full links limit the adaptive and the fixed budget to about the same rate, so either run may be slightly later. */
    private static final double TOLERANCE = 1.1;

    private static void assertLate(final double medianMs, final double p99Ms, final Load.Result result) {
        assertTrue(result.medianMs() <= medianMs && result.p99Ms() <= p99Ms, result.toString());
        assertEquals(0, result.dead(), result.toString());
    }

    @Test
    void shouldKeepUpWithAThousandWritesASecond() {
        for (final long seed : Seeds.dear(3)) {
            final Load.Result result = Load.run(Load.Plan.usual(40, 1_000), 6, seed);
            assertLate(1, 30, result);
            assertEquals(Optional.empty(), result.worstFinding());
        }
    }

    /** Each member's link takes ten times what it needs. */
    @Test
    void shouldKeepUpWithTenThousandWritesASecond() {
        for (final long seed : Seeds.dear(3)) {
            final Load.Plan plan = Load.Plan.usual(40, 10_000).upTo(4_000_000).over(23_000_000);
            assertLate(5, 50, Load.run(plan, 3, seed));
        }
    }

    @Test
    void shouldSayWhatToSetWhereTheBudgetIsFixed() {
        final Load.Result result = Load.run(Load.Plan.usual(20, 1_000).fixed(20_000), 25, 1);
        assertTrue(result.worstFinding().orElse("").contains("byteBudget=20000"), result.toString());
        assertTrue(result.medianMs() > 50, result.toString());
    }

    @Test
    void shouldBlameNoSettingWhereLinksAreFull() {
        final Load.Result result = Load.run(Load.Plan.usual(10, 1_000).over(130_000), 21, 1);
        assertTrue(result.worstFinding().orElse("").contains("maxByteBudget does not help"), result.toString());
    }

    /**
     * Each member's link takes half of what it needs, and checks of all members would keep it full. The first six seconds are not measured,
     * because a member's broadcasts can queue for that long before one is so late that it announces its writes by id.
     */
    @ParameterizedTest
    @ValueSource(longs = {1, 11, 15})
    void shouldBeNoLaterOverFullLinksThanWithAFixedBudget(final long seed) {
        final Load.Plan plan = Load.Plan.usual(20, 1_000).over(130_000);
        final Load.Result fixed = Load.run(plan.fixed(64_000).upTo(64_000), 18, seed);
        final Load.Result result = Load.run(plan, 18, seed);
        assertEquals(0, result.dead(), result.toString());
        assertTrue(result.medianMs() <= TOLERANCE * fixed.medianMs(), result + " fixed=" + fixed);
        assertTrue(result.p99Ms() <= TOLERANCE * fixed.p99Ms(), result + " fixed=" + fixed);
        assertTrue(result.worstOwner() < 1.5, result.toString());
    }

    /** The links carry less than {@code byteBudget}, and a fifth to a third of what the writes need. */
    @Tag("long")
    @ParameterizedTest
    @ValueSource(longs = {50_000, 80_000})
    void shouldDeclareNobodyDeadWhenLinksAreFullAtTheByteBudget(final long link) {
        for (final long seed : Seeds.dear(3)) {
            final Load.Result result = Load.run(Load.Plan.usual(20, 1_000).over(link), 18, seed);

            assertEquals(0, result.dead(), result.toString());
            assertTrue(result.bytesPerSecond() < Math.min(link, 64_000), result.toString());
        }
    }

    @Test
    void shouldSpreadInFiveMillisecondsWhatAllWriteAtOnce() {
        for (final long seed : Seeds.dear(3)) {
            assertAllWriteAtOnce(seed);
        }
    }

    private static void assertAllWriteAtOnce(final long seed) {
        final int nodes = 100;
        final VirtualCluster cluster =
                settled(VirtualCluster.builder().nodes(nodes).seed(seed).keepsEvents(false));
        cluster.run(Duration.ofSeconds(5));
        final long repeatedBefore = repeated(cluster);
        for (int i = 0; i < nodes; i++) {
            cluster.write("n" + i, KEY, "x".repeat(64));
        }
        cluster.run(Duration.ofMillis(5));
        for (int i = 0; i < nodes; i++) {
            assertTrue(cluster.views().allHold("n" + i, KEY, "x".repeat(64)), "n" + i + ", seed " + seed);
        }
        cluster.run(Duration.ofSeconds(1));
        assertEquals(repeatedBefore, repeated(cluster), "answers are there before anybody sends a write again");
    }

    private static long repeated(final VirtualCluster cluster) {
        return cluster.nodes().stream()
                .mapToLong(node -> node.node().counters().value(NodeCounter.SHARES_REPEATED))
                .sum();
    }
}
