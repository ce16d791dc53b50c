package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStore;
import io.gossip.Gossiper;
import io.gossip.NodeHealth;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A transfer of a large record always ends, and a replica that is behind reports it. */
class TransferSimulation {
    private static final StoreKey<Long> STEP = StoreKey.int64("step");
    private static final NodeId OWNER = NodeId.of("n0");
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(5);

    private long step;

    @ParameterizedTest
    @CsvSource({"900,10,false", "1200,3,false", "1200,7,false", "2000,20,false", "1200,7,true", "2000,20,true"})
    @Tag("long")
    void shouldResumeWhenATransferWasInterrupted(final int kilobytes, final int seconds, final boolean isOwnerPaused) {
        for (final long seed : Seeds.few(2)) {
            final VirtualCluster cluster = start(3, seed);
            cluster.nodes().forEach(node -> cluster.bandwidth(node.id().value(), Bandwidth.ofKilobits(100_000)));
            load(cluster, kilobytes);
            cluster.await("the transfer is under way", () -> received(cluster, "n2") > 100_000, Duration.ofSeconds(1));
            if (isOwnerPaused) {
                cluster.pause("n0");
            } else {
                cluster.partition("n2");
            }
            cluster.run(Duration.ofSeconds(seconds));
            assertEquals(-1, stepOn(cluster, "n2"));

            if (isOwnerPaused) {
                cluster.resume("n0");
            } else {
                cluster.heal();
            }
            cluster.write("n0", STEP, 2L);

            cluster.await("all have the record", () -> cluster.views().allHold("n0", STEP, 2L), Duration.ofSeconds(3));
        }
    }

    @Test
    @Tag("long")
    void shouldResumeWithoutWaitingForTheTimeoutWhenALongMessageWasLost() {
        final VirtualCluster cluster = start(2, 1);
        cluster.nodes().forEach(node -> cluster.bandwidth(node.id().value(), Bandwidth.ofKilobits(100_000)));
        load(cluster, 5_000);
        cluster.await("the messages are long", () -> received(cluster, "n1") > 2_000_000, Duration.ofSeconds(2));
        cluster.partition("n1");
        cluster.run(Duration.ofMillis(300));

        cluster.heal();

        cluster.await("n1 has the record", () -> stepOn(cluster, "n1") == 0, Duration.ofSeconds(3));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("long")
    void shouldShowAVersionInTwiceTheTransferTimeWhenTheOwnerOutrunsTheLink(final boolean isChurn) {
        final VirtualCluster cluster = start(2, 1);
        load(cluster, 2_000);
        while (step < 400) {
            write(cluster, isChurn);
        }
        cluster.add("late");
        cluster.bandwidth("late", Bandwidth.ofKilobits(10_000));

        for (int version = 0; version < 5; version++) {
            final long before = stepOn(cluster, "late");
            final Duration deadline = cluster.elapsed().plusMillis(2 * 1_600);
            while (stepOn(cluster, "late") == before) {
                assertTrue(cluster.elapsed().compareTo(deadline) < 0, "version " + version + " is late");
                write(cluster, isChurn);
            }
        }
    }

    @Test
    @Tag("long")
    void shouldLoadInTwoSecondsWhenTheJoinerIsRemote() {
        for (final long seed : Seeds.few(3)) {
            final VirtualCluster cluster = start(16, seed);
            load(cluster, 900);
            cluster.run(Duration.ofSeconds(90));

            cluster.add("late");
            cluster.link("late", LinkModel.fixed(Duration.ofMillis(40)));

            cluster.await("the joiner has the record", () -> stepOn(cluster, "late") == 0, Duration.ofSeconds(2));
        }
    }

    @Test
    void shouldChangeTheSourceWhenAFasterOneAppears() {
        final VirtualCluster cluster = start(2, 1);
        load(cluster, 2_000);
        cluster.run(Duration.ofSeconds(2));
        cluster.bandwidth("n1", Bandwidth.ofKilobits(480));
        cluster.pause("n0");
        cluster.add("late");
        cluster.await("the slow member is the source", () -> received(cluster, "late") > 30_000, Duration.ofSeconds(5));

        cluster.resume("n0");

        cluster.await("the joiner has the record", () -> stepOn(cluster, "late") == 0, Duration.ofSeconds(5));
    }

    @Test
    @Tag("long")
    void shouldReportTheLagWhileAReplicaIsBehind() {
        final VirtualCluster cluster = start(3, 1);
        final Gossiper reader = cluster.node("n2").gossiper();
        cluster.bandwidth("n2", Bandwidth.ofKilobits(480));
        load(cluster, 2_000);

        cluster.run(Duration.ofSeconds(9));
        assertEquals(List.of(), lagProblems(reader));
        cluster.run(Duration.ofSeconds(3));
        assertEquals(
                List.of("the values of n0 on this node are more than 10 s behind their owner"), lagProblems(reader));
        assertEquals(11.5e9, reader.counters().get("replica lag, ns").doubleValue(), 0.6e9);

        cluster.bandwidth("n2", Bandwidth.UNLIMITED);
        cluster.run(Duration.ofSeconds(4));
        assertEquals(List.of(), lagProblems(reader));
        assertEquals(0, reader.counters().get("replica lag, ns"));
    }

    private static List<String> lagProblems(final Gossiper node) {
        return node.health().problems().stream()
                .filter(problem -> problem.code().equals("replica-behind"))
                .map(NodeHealth.Problem::fact)
                .toList();
    }

    private static VirtualCluster start(final int nodes, final long seed) {
        final VirtualCluster cluster =
                VirtualCluster.builder().nodes(nodes).seed(seed).start();
        cluster.run(Duration.ofSeconds(10));
        return cluster;
    }

    private static void load(final VirtualCluster cluster, final int kilobytes) {
        for (int i = 0; i < kilobytes / 10; i++) {
            cluster.write("n0", StoreKey.bytes("k" + i), new byte[10_000]);
        }
        cluster.write("n0", STEP, 0L);
    }

    private void write(final VirtualCluster cluster, final boolean isChurn) {
        final GossipStore owner = cluster.node("n0").store();
        if (isChurn) {
            for (long job = 5 * step; job < 5 * step + 5; job++) {
                owner.updateSelf(StoreKey.int64("job" + job), 1L);
                owner.removeSelf(StoreKey.int64("job" + (job - 100)));
            }
        } else {
            owner.updateSelf(StoreKey.bytes("k" + step % 200), new byte[10_000]);
        }
        owner.updateSelf(STEP, ++step);
        cluster.run(WRITE_INTERVAL);
    }

    private static long stepOn(final VirtualCluster cluster, final String reader) {
        return cluster.node(reader).store().value(OWNER, STEP).orElse(-1L);
    }

    private static long received(final VirtualCluster cluster, final String reader) {
        return cluster.traffic(reader, Lane.RELIABLE).bytesReceived();
    }
}
