package io.gossip.simulation;

import static io.gossip.simulation.Clusters.LIMIT;
import static io.gossip.simulation.Clusters.inTicks;
import static io.gossip.simulation.Clusters.settled;
import static io.gossip.simulation.Clusters.shown;
import static io.gossip.simulation.Clusters.ticks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.spi.Lane;
import io.gossip.spi.Transport;
import io.gossip.store.ChunkSink;
import io.gossip.store.KeyedHash;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Rule J of docs/merge.md in clusters that have written for long. What must hold: whoever knows little of an owner sees it as
 * soon as any other, however much it wrote; a version that the owner did not reach is shown by nobody, and whoever tells of
 * one makes few packets of it.
 */
@Tag("long")
class NewcomerSimulation {
    private static final StoreKey<Long> COUNT = StoreKey.int64("count");
    /** As 2^20 is to a cluster of days. */
    private static final long JUMP = 50;

    private static final NodeId VICTIM = NodeId.of("n5");
    private static final NodeAddress FORGER = NodeAddress.parse("10.9.9.9:7946");
    private static final KeyedHash HASH = KeyedHash.of("virtual", "v1");

    /** All nodes have written three times as much as is believed of somebody unknown. */
    private static VirtualCluster old(final int nodes, final long seed) {
        final VirtualCluster cluster = settled(VirtualCluster.builder()
                .nodes(nodes)
                .seed(seed)
                .storeLimits(StoreLimits.defaults().withMaxVersionJump(JUMP)));
        write(cluster, nodes);
        return cluster;
    }

    private static void write(final VirtualCluster cluster, final int nodes) {
        for (int round = 0; round < 6; round++) {
            for (int n = 0; n < nodes; n++) {
                writeHalf(cluster.node("n" + n));
            }
            cluster.runTicks(3);
        }
        cluster.runTicks(10);
    }

    private static void writeHalf(final VirtualNode node) {
        final long before = node.store().value(node.id(), COUNT).orElse(0L);
        for (long i = 1; i <= JUMP / 2; i++) {
            node.store().updateSelf(COUNT, before + i);
        }
    }

    private static boolean holdsAll(final VirtualCluster cluster, final VirtualNode observer) {
        return cluster.nodes().stream()
                .filter(owner -> owner != observer && owner.isLive())
                .allMatch(owner -> observer.store()
                        .value(owner.id(), COUNT)
                        .equals(owner.store().value(owner.id(), COUNT)));
    }

    @Test
    void shouldShowANewcomerAtOnceWhatWasWrittenForLong() {
        assertNewcomerHasAll(2, 20);
    }

    /** Above 100 members, sketches are compared. */
    @Test
    void shouldDoSoInALargeCluster() {
        assertNewcomerHasAll(130);
    }

    private static void assertNewcomerHasAll(final int... sizes) {
        for (final int nodes : sizes) {
            final VirtualCluster cluster = old(nodes, nodes);
            final VirtualNode late = cluster.add("late");
            final double took = inTicks(cluster.await("it has all", () -> holdsAll(cluster, late), LIMIT));
            assertTrue(took <= 5, "ticks " + took + " nodes " + nodes);
        }
    }

    /** Each side has seen the other's beginning, and nobody can be asked before the two meet. */
    @Test
    void shouldShowBothSidesOfALongPartitionWhatTheOtherWrote() {
        for (int seed = 0; seed < 3; seed++) {
            final VirtualCluster cluster = old(12, seed);
            cluster.partition("n0", "n1", "n2", "n3", "n4", "n5");
            cluster.runTicks(100);
            write(cluster, 12);
            cluster.heal();
            cluster.await("they meet", cluster.views()::allSeeTheLive, LIMIT);
            final double took = inTicks(cluster.await(
                    "all have all", () -> cluster.nodes().stream().allMatch(node -> holdsAll(cluster, node)), LIMIT));
            assertTrue(took <= 5, "ticks " + took + " seed " + seed);
        }
    }

    /** The dead cannot be asked. What they left is there for newcomers as for all others, and nothing goes on being compared. */
    @Test
    void shouldShowANewcomerWhatTheDeadHadWritten() {
        for (int seed = 0; seed < 3; seed++) {
            final VirtualCluster cluster = old(12, seed);
            cluster.crash("n7");
            cluster.runTicks(100);
            final VirtualNode late = cluster.add("late");
            cluster.await(
                    "it has the last value",
                    () -> late.store()
                            .value(NodeId.of("n7"), COUNT)
                            .equals(cluster.node("n0").store().value(NodeId.of("n7"), COUNT)),
                    ticks(10));
            Clusters.awaitEqual(cluster, 20);
        }
    }

    /** Then others have to do, and a liar is believed, until the owner is back and hears of it. */
    @Test
    void shouldEndWhatWasForgedOfOneThatWasCutOffWhenItIsBack() {
        final VirtualCluster cluster = old(6, 3);
        cluster.partition("n5");
        cluster.await("it is taken for dead", () -> shown(cluster, "n0", "n5") == NodeStatus.DOWN, LIMIT);
        forge(cluster, 1L << 60, cluster.network().open(FORGER));
        cluster.runTicks(20);
        assertTrue(cluster.node("n0").store().localNodeInfo(VICTIM).version() > 1L << 60);
        cluster.heal();
        Clusters.awaitEqual(cluster, 300);
        assertTrue(cluster.nodes().stream().allMatch(node -> holdsAll(cluster, node)));
    }

    /** One that knows a member's name tells all others, several times a tick, that another has written more than it has. */
    @Test
    void shouldNeitherBelieveNorPassOnWhatTheOwnerDidNotWrite() {
        final VirtualCluster cluster = old(20, 1);
        final long written = cluster.node("n5").store().value(VICTIM, COUNT).orElseThrow();
        final Transport socket = cluster.network().open(FORGER);
        final long quiet = packetsTo(cluster, 0, socket);
        final long attacked = packetsTo(cluster, 1_000, socket);
        for (final VirtualNode node : cluster.nodes()) {
            assertEquals(written, node.store().value(VICTIM, COUNT).orElseThrow(), "at " + node.id());
            assertEquals(
                    cluster.node("n5").node().generation(),
                    node.store().localNodeInfo(VICTIM).generation());
        }
        // 600 forged chunks to each of 19: as many questions would be 11,400.
        assertTrue(attacked - quiet <= 19 * 8, "packets " + attacked + " instead of " + quiet);
    }

    /** @return packets that came to the victim in a minute */
    private static long packetsTo(final VirtualCluster cluster, final long ahead, final Transport socket) {
        final long before = cluster.traffic("n5", Lane.BEST_EFFORT).packetsReceived();
        for (int tick = 0; tick < 300; tick++) {
            for (int times = 0; times < 2 && ahead > 0; times++) {
                forge(cluster, ahead + tick, socket);
            }
            cluster.runTicks(1);
        }
        return cluster.traffic("n5", Lane.BEST_EFFORT).packetsReceived() - before;
    }

    private static void forge(final VirtualCluster cluster, final long ahead, final Transport socket) {
        final var known = cluster.node("n5").store().localNodeInfo(VICTIM);
        final PacketEncoder packet = new PacketEncoder(HASH.clusterHash(), HASH.of(NodeId.of("n3")), 1_400);
        final ChunkSink chunk = packet.begin(1_400).chunkSink();
        chunk.tryBegin(
                HASH.of(VICTIM),
                known.generation().counter(),
                known.generation().nonce(),
                known.version(),
                known.version() + ahead,
                0,
                0);
        chunk.end(known.version() + ahead);
        final int length = packet.end();
        for (final VirtualNode node : List.copyOf(cluster.nodes())) {
            if (!node.id().equals(VICTIM)) {
                socket.send(Lane.BEST_EFFORT, node.address(), packet.buffer(), 0, length);
            }
        }
    }
}
