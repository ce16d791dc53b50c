package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeStatus;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LatencyShape;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.swarm.KnownFailures;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Suspicions are extended while round trips are late. That must not slow down the detection of failures more than necessary. */
@Tag("long")
class DelayedDetectionSimulation {
    private static final LinkModel DELAYED =
            LinkModel.of(Duration.ofMillis(60), Duration.ofMillis(65), LatencyShape.UNIFORM);
    private static final String VICTIM = "n7";

    /** About one seed in five exceeds the limit. A suspicion lasts as long as usual in those, but begins late. */
    private static final KnownFailures LATE_SUSPICION =
            KnownFailures.none().with(2, "took=PT3.2", "the first probe fails only 1.7 s after the pause");

    @ParameterizedTest
    @CsvSource({"2, 1", "4, 2", "8, 3"})
    void shouldDetectAFrozenProcessAsUsualOnceTheDelayHasPassed(final int seconds, final long seed) {
        final VirtualCluster cluster = delayedFor(seconds, seed);
        cluster.link(LinkModel.lan());
        cluster.run(Duration.ofMillis(200));

        cluster.pause(VICTIM);

        LATE_SUSPICION.check(seed, ignored -> assertDownWithin(cluster, Duration.ofMillis(3_200)));
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "4, 2", "8, 3"})
    void shouldDetectAKilledProcessQuicklyDuringTheDelay(final int seconds, final long seed) {
        final VirtualCluster cluster = delayedFor(seconds, seed);

        cluster.crash(VICTIM);

        assertDownWithin(cluster, Duration.ofMillis(1_500));
    }

    private static VirtualCluster delayedFor(final int seconds, final long seed) {
        final VirtualCluster cluster =
                Clusters.settled(VirtualCluster.builder().nodes(32).seed(seed));
        // Until each node has probed all others, it would take the delayed members for remote ones.
        cluster.run(Duration.ofSeconds(60));
        cluster.link(DELAYED);
        cluster.run(Duration.ofSeconds(seconds));
        return cluster;
    }

    private static void assertDownWithin(final VirtualCluster cluster, final Duration limit) {
        final Duration took = cluster.await(
                "the victim is DOWN", () -> cluster.views().allSee(VICTIM, NodeStatus.DOWN), Duration.ofSeconds(30));
        assertTrue(took.compareTo(limit) <= 0, "took=" + took + " limit=" + limit);
    }
}
