package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.NodeStatus;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LatencyShape;
import io.gossip.sim.network.LinkModel;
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

    /** The longest time that docs/settings.md gives for the detection of a frozen process. */
    private static final Duration FROZEN_LIMIT = Duration.ofMillis(3_500);

    /** The time that docs/settings.md adds for a remote member. */
    private static final Duration REMOTE_CHECK = Duration.ofMillis(1_500);

    /** The timeout of a confirmed suspicion, plus less than one extension. A few nodes may have had no timely round trip yet. */
    private static final Duration SUSPICION_LIMIT = Duration.ofMillis(1_500 + 100);

    @ParameterizedTest
    @CsvSource({"2, 1", "4, 2", "8, 3"})
    void shouldDetectAFrozenProcessAsUsualOnceTheDelayHasPassed(final int seconds, final long seed) {
        final VirtualCluster cluster = delayedFor(seconds, seed);
        cluster.link(LinkModel.lan());
        cluster.run(Duration.ofMillis(200));

        cluster.pause(VICTIM);

        // After a steady delay, the victim's predecessor can take it for remote until their next round trip.
        assertDownWithin(cluster, FROZEN_LIMIT.plus(REMOTE_CHECK));
        final Duration suspicion = Duration.ofNanos(medianNs(cluster, GossipEvent.MemberFailed.class)
                - medianNs(cluster, GossipEvent.MemberSuspected.class));
        assertTrue(suspicion.compareTo(SUSPICION_LIMIT) <= 0, "suspicion=" + suspicion);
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

    private static long medianNs(final VirtualCluster cluster, final Class<? extends GossipEvent> kind) {
        return cluster.nodes().stream()
                .flatMap(node -> node.events().stream())
                .filter(seen -> kind.isInstance(seen.event()))
                .mapToLong(seen -> seen.elapsedNs())
                .sorted()
                .skip(cluster.nodes().size() / 2)
                .findFirst()
                .orElseThrow();
    }
}
