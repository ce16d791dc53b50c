package io.gossip.simulation;

import static io.gossip.simulation.Clusters.KEY;
import static io.gossip.simulation.Clusters.settled;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.core.seal.SealKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualClusterBuilder;
import io.gossip.sim.VirtualNode;
import io.gossip.spi.Lane;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Paths silently drop long packets, and all records are too small to reveal that. */
@Tag("long")
class BlackHoleSimulation {
    private static final String PROBLEM = "long-packets-lost";

    /** The UDP payload of an IPv6 packet of 1,280 bytes. */
    private static final int PAYLOAD = 1_232;

    /** Their table exceeds a datagram. */
    private static final int MEMBERS = 30;

    private static void narrowPathsOf(final VirtualCluster cluster, final String id) {
        for (final VirtualNode node : cluster.nodes()) {
            if (!node.id().value().equals(id)) {
                cluster.narrow(id, node.id().value(), PAYLOAD);
                cluster.narrow(node.id().value(), id, PAYLOAD);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLearnAllMembersAndReportThePathWhenTheMemberTableIsDropped(final boolean hasKeys) {
        final VirtualClusterBuilder builder = VirtualCluster.builder().nodes(MEMBERS);
        final VirtualCluster cluster =
                settled(hasKeys ? builder.keys(new SealKey(new byte[SealKey.SECRET_LENGTH]).text()) : builder);
        cluster.nodes().forEach(node -> cluster.write(node.id().value(), KEY, "web"));
        cluster.run(Duration.ofSeconds(5));

        final Gossiper joiner = cluster.add("new").gossiper();
        narrowPathsOf(cluster, "new");

        assertTrue(joiner.awaitRecords(Duration.ofSeconds(5)), "before any check of a path");
        assertEquals(MEMBERS, joiner.values(KEY).size());
        cluster.await(
                "the seed reports it", () -> Problems.codes(cluster, "n0").contains(PROBLEM), Duration.ofSeconds(15));
    }

    @Test
    void shouldCheckNoPathWhenTheMemberTableArrives() {
        final VirtualCluster cluster = settled(VirtualCluster.builder().nodes(MEMBERS));
        cluster.add("new");
        cluster.run(Duration.ofSeconds(3));
        final long before = cluster.totalTraffic(Lane.RELIABLE).bytesSent();

        cluster.run(Duration.ofSeconds(10));

        assertEquals(before, cluster.totalTraffic(Lane.RELIABLE).bytesSent());
    }
}
