package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.network.Traffic;
import io.gossip.spi.Lane;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All nodes of a cluster start at once: what they tell each other must not grow faster than what there is to tell. */
@Tag("long")
class JoinStormSimulation {
    private static final int NODES = 100;
    /** Bytes of a claim about one member in a packet, rounded up. */
    private static final int CLAIM_LENGTH = 100;
    /** Times each node may hear of each other on its way to the common table, as a member and as an owner in a new life. */
    private static final int MAX_COPIES = 12;

    private static final Duration LIMIT = Duration.ofSeconds(6);

    @Test
    void shouldSendFewerThanFourPacketsPerPairWhenNodesStartInQuickSuccession() {
        assertPacketsPerPair(NODES);
    }

    /** At this size, the seeds cannot afford to send the member table to every joiner. */
    @Test
    void shouldSendNoMorePacketsPerPairWhenTheClusterIsLarge() {
        assertPacketsPerPair(400);
    }

    /** Each pair of nodes needs a ping and an ack to verify an address. All other packets together must stay below that. */
    private static void assertPacketsPerPair(final int nodes) {
        final Duration spacing = Duration.ofMillis(10);
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(nodes)
                .keepsEvents(false)
                .startSpacing(spacing)
                .seed(1)
                .start();
        cluster.run(spacing.multipliedBy(nodes));
        cluster.await(
                "all see all and hold the same",
                () -> cluster.views().allSeeTheLive() && cluster.views().allHoldTheSame(),
                LIMIT);

        final long packets = cluster.totalTraffic(Lane.BEST_EFFORT)
                .plus(cluster.totalTraffic(Lane.RELIABLE))
                .packetsSent();
        assertTrue(packets < 3.7 * nodes * nodes / 2, () -> "packets=" + packets);
    }

    /** The sizes lie on both sides of the threshold of a mass join, and the records on both sides of what fits a datagram. */
    @ParameterizedTest
    @ValueSource(ints = {24, 64})
    void shouldReplicateAllFirstRecordsWhenJoinersHaveUnequalRecordsAndLinks(final int nodes) {
        final StoreKey<byte[]> key = StoreKey.bytes("first");
        final int[] lengths = {8, 1_000, 1_300, 5_000};
        final VirtualCluster cluster =
                VirtualCluster.builder().nodes(3).seed(nodes).start();
        cluster.link(LinkModel.lan().withLoss(0.05));
        for (int i = 3; i < nodes; i++) {
            final String id = "joiner" + i;
            cluster.add(id);
            cluster.write(id, key, new byte[lengths[i % lengths.length]]);
            if (i % 7 == 0) {
                cluster.link(id, LinkModel.wan());
            }
            cluster.run(Duration.ofMillis(10));
        }

        cluster.await(
                "all see all and hold the same",
                () -> cluster.views().allSeeTheLive() && cluster.views().allHoldTheSame(),
                LIMIT);
    }

    @Test
    void shouldAgreeSoonAndCheaplyWhenAllStartAtOnce() {
        final VirtualCluster cluster =
                VirtualCluster.builder().nodes(NODES).seed(7).start();
        cluster.await(
                "all see all and hold the same",
                () -> cluster.views().allSeeTheLive() && cluster.views().allHoldTheSame(),
                LIMIT);

        final Traffic packets = cluster.totalTraffic(Lane.BEST_EFFORT);
        final Traffic tables = cluster.totalTraffic(Lane.RELIABLE);
        final long bytes = packets.bytesSent() + tables.bytesSent();
        final long allOfAll = (long) NODES * NODES * CLAIM_LENGTH;
        assertTrue(bytes < MAX_COPIES * allOfAll, () -> "bytes=" + bytes + " of " + allOfAll);
        assertEquals(0, packets.packetsDropped());
    }
}
