package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.GossipEvent;
import io.gossip.MembershipMode;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.sim.ObservedEvent;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member that can receive but not send gives up its quorum, and one whose answers are only rare or late does not. */
@Tag("long")
class MuteMemberSimulation {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private static void awaitAllUp(final VirtualCluster cluster) {
        cluster.await(
                "all are UP",
                () -> cluster.views().allSeeTheLive()
                        && cluster.views().all(node -> node.store().selfStatus() == NodeStatus.UP),
                LIMIT);
    }

    private static void assertQuorumNeverLost(final VirtualCluster cluster) {
        for (final VirtualNode node : cluster.nodes()) {
            final List<ObservedEvent> losses = node.events().stream()
                    .filter(seen -> seen.event() instanceof GossipEvent.SelfStatusChanged change
                            && change.before() == NodeStatus.UP)
                    .toList();
            assertEquals(List.of(), losses, node::toString);
        }
    }

    @ParameterizedTest
    @CsvSource({"OPEN, 3", "OPEN, 9", "OPEN, 32", "OPEN, 64", "MANAGED, 32"})
    void shouldLoseTheQuorumWithinFiveSecondsAndRegainIt(final MembershipMode mode, final int size) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(size)
                .membershipMode(mode)
                .seedNodes(3)
                .start();
        awaitAllUp(cluster);
        final String id = "n" + (size - 1);
        final VirtualNode mute = cluster.node(id);
        for (int round = 0; round < 2; round++) {
            cluster.run(Duration.ofSeconds(5));
            IntStream.range(0, size - 1).forEach(peer -> cluster.cut(id, "n" + peer));
            cluster.await("it gives up", () -> mute.store().selfStatus() != NodeStatus.UP, Duration.ofSeconds(5));

            assertFalse(cluster.runUntil(() -> mute.gossiper().health().ready(), Duration.ofSeconds(15))
                    .isPresent());
            cluster.heal();
            awaitAllUp(cluster);
        }
    }

    @ParameterizedTest
    @CsvSource({"2, 0.3", "3, 0.45", "16, 0.45"})
    void shouldKeepTheQuorumWhenPacketsAreLost(final int size, final double loss) {
        for (final long seed : Seeds.dear(3)) {
            final VirtualCluster cluster =
                    VirtualCluster.builder().nodes(size).seed(seed).start();
            awaitAllUp(cluster);
            cluster.link(LinkModel.lan().withLoss(loss));
            cluster.run(Duration.ofMinutes(2));

            assertQuorumNeverLost(cluster);
        }
    }

    @Test
    void shouldKeepTheQuorumWhenWritesOverloadAMembersLink() {
        final StoreKey<byte[]> key = StoreKey.bytes("load");
        for (final long seed : Seeds.dear(3)) {
            final VirtualCluster cluster =
                    VirtualCluster.builder().nodes(8).seed(seed).start();
            awaitAllUp(cluster);
            cluster.bandwidth("n7", Bandwidth.ofKilobits(256));
            for (int step = 0; step < 600; step++) {
                final byte[] value = new byte[1_000];
                value[0] = (byte) step;
                cluster.nodes().forEach(node -> cluster.write(node.id().value(), key, value));
                cluster.run(Duration.ofMillis(50));
            }

            assertQuorumNeverLost(cluster);
        }
    }

    @Test
    void shouldKeepTheQuorumWhenMostProbesGoToOnlookers() {
        final String[] ids = IntStream.range(0, 40).mapToObj(i -> "n" + i).toArray(String[]::new);
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(ids)
                .membershipMode(MembershipMode.MANAGED)
                .onlookers(List.of(ids).subList(2, ids.length).toArray(String[]::new))
                .start();
        cluster.run(Duration.ofMinutes(1));

        assertEquals(NodeStatus.UP, cluster.node("n0").store().selfStatus());
        assertQuorumNeverLost(cluster);
    }
}
