package io.gossip.simulation;

import static io.gossip.simulation.Clusters.settled;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.MembershipMode;
import io.gossip.NodeStatus;
import io.gossip.experiment.Disaster;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Most of a cluster is gone, or out of reach: those who are left say so within seconds. */
@Tag("long")
class DisasterSimulation {
    private static final int SEEDS = 3;

    private static void assertKnown(final Disaster.Result result, final long seed) {
        assertEquals(0, result.healthyTakenForDead(), "seed " + seed);
        assertWithin(3_000, result.quorumGivenUpMs(), "quorum", seed);
        assertWithin(5_000, result.allKnownMs(), "all", seed);
        assertWithin(20, result.medianMs(), "half of the writes", seed);
        assertWithin(200, result.longestMs(), "all writes", seed);
    }

    private static void assertWithin(final long limitMs, final long tookMs, final String what, final long seed) {
        assertTrue(tookMs >= 0 && tookMs <= limitMs, what + " after " + tookMs + " ms, seed " + seed);
    }

    @Test
    void shouldGiveUpTheQuorumWhenMostAreKilled() {
        for (final long seed : Seeds.dear(SEEDS)) {
            assertKnown(Disaster.kill(100, 90, seed), seed);
        }
    }

    @Test
    void shouldGiveUpTheQuorumWhenMostAreCutOff() {
        for (final long seed : Seeds.dear(SEEDS)) {
            assertKnown(Disaster.cutOff(100, 60, MembershipMode.OPEN, seed), seed);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 9})
    void shouldGiveUpTheQuorumInTheSmallerHalf(final int nodes) {
        final List<Long> took = new ArrayList<>();
        for (int seed = 0; seed < 12; seed++) {
            took.add(Disaster.cutOff(nodes, nodes / 2 + 1, MembershipMode.MANAGED, seed)
                    .quorumGivenUpMs());
        }
        took.sort(null);
        assertWithin(2_500, took.get(took.size() / 2), "median", -1);
        assertTrue(took.get(0) >= 0, "given up by all");
        assertWithin(4_000, took.get(took.size() - 1), "longest", -1);
    }

    /** Nobody is there to be heard, but nobody is gone. */
    @Test
    void shouldChangeNoStatusWhenTheNetworkIsGoneForASecondAndAHalf() {
        for (final long seed : Seeds.dear(SEEDS)) {
            final VirtualCluster cluster =
                    settled(VirtualCluster.builder().nodes(16).seed(seed));
            for (int i = 0; i < 5; i++) {
                cluster.link(LinkModel.lan().withLoss(1));
                cluster.run(Duration.ofMillis(1_500));
                cluster.link(LinkModel.lan());
                cluster.run(Duration.ofMillis(5_000 + 77 * i));
            }
            assertEquals(
                    List.of(),
                    cluster.nodes().stream()
                            .flatMap(node -> node.events().stream())
                            .filter(seen -> seen.event() instanceof GossipEvent.MemberFailed
                                    || (seen.event() instanceof GossipEvent.SelfStatusChanged changed
                                            && changed.before() == NodeStatus.UP))
                            .toList(),
                    "seed " + seed);
        }
    }
}
