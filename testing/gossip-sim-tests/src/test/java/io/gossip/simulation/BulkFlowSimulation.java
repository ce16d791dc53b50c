package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.sim.Regions;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A bulk transfer uses a free link, keeps a share of a full one, and crosses to a zone about once. */
@Tag("long")
class BulkFlowSimulation {
    private static final StoreKey<Long> DONE = StoreKey.int64("done");
    private static final StoreKey<Long> SMALL = StoreKey.int64("small");
    private static final Duration WARM_UP = Duration.ofSeconds(15);

    @ParameterizedTest(name = "latency of {0} ms, queues of {1} ms up and {2} ms down")
    @CsvSource({"0, 200, 0", "0, 0, 200", "20, 0, 200", "0, 40, 0"})
    void shouldKeepAShareOfTheLinkWhenOtherTrafficFillsItsQueue(
            final int latencyMillis, final int upMillis, final int downMillis) {
        for (final long seed : Seeds.few(2)) {
            final LinkModel link =
                    latencyMillis == 0 ? LinkModel.lan() : LinkModel.fixed(Duration.ofMillis(latencyMillis));
            final VirtualCluster cluster =
                    VirtualCluster.builder().nodes(3).seed(seed).link(link).start();
            cluster.run(WARM_UP);
            cluster.share(Set.of("n1"), Set.of("n0", "n2")).bandwidth(withQueue(upMillis));
            cluster.share(Set.of("n0", "n2"), Set.of("n1")).bandwidth(withQueue(downMillis));

            writeRecord(cluster, "n0", 1_000, 1_000);

            awaitRecord(cluster, "n0", Duration.ofSeconds(10));
        }
    }

    /** The limit is twice the delay target. If each source kept a share of the queue that the others cause, seven would take 140 ms. */
    @ParameterizedTest
    @ValueSource(ints = {1, 7})
    void shouldKeepSmallWritesFastWhenTheReaderDownloads(final int owners) {
        final List<Integer> delays = new ArrayList<>();
        for (final long seed : Seeds.few(2)) {
            final VirtualCluster cluster =
                    VirtualCluster.builder().nodes(9).seed(seed).start();
            cluster.run(WARM_UP);
            cluster.bandwidth("n8", Bandwidth.ofKilobits(10_000));
            for (int owner = 0; owner < owners; owner++) {
                writeRecord(cluster, "n" + owner, 700, 7_000 / owners);
            }

            for (long write = 0; write < 25; write++) {
                delays.add(timeSmallWrite(cluster, "n7", "n8", write));
            }
        }
        delays.sort(null);
        assertTrue(delays.get(delays.size() / 2) <= 50, delays.toString());
    }

    /**
     * The baselines are the mean delays of release 6, whose transfers keep no share of a full link. One share may lengthen the queue by a
     * third, whereas shares of each other's queue would compound. The downloads last for over 16 s.
     */
    @ParameterizedTest(name = "{0} owners, {1} kbit/s, latency of {2} ms")
    @CsvSource({"7, 10000, 0, 73", "15, 10000, 0, 108", "7, 10000, 20, 109", "7, 2000, 0, 164"})
    void shouldNotTakeSharesOfAQueueThatOtherDownloadsCause(
            final int owners, final int kilobits, final int latencyMillis, final int baselineMillis) {
        final LongSummaryStatistics delays = new LongSummaryStatistics();
        for (long seed = 0; seed < 8; seed++) {
            final VirtualCluster cluster =
                    VirtualCluster.builder().nodes(owners + 2).seed(seed).start();
            cluster.network().modelTcp();
            if (latencyMillis > 0) {
                cluster.link("n0", LinkModel.fixed(Duration.ofMillis(latencyMillis)));
            }
            cluster.run(WARM_UP);
            cluster.bandwidth("n0", Bandwidth.ofKilobits(kilobits));
            for (int owner = 0; owner < owners; owner++) {
                writeRecord(cluster, "n" + (owner + 2), 1_000, 2 * kilobits / owners);
            }
            final Duration end = cluster.elapsed().plusSeconds(16);
            for (long write = 0; cluster.elapsed().compareTo(end) < 0; write++) {
                delays.accept(timeSmallWrite(cluster, "n1", "n0", write));
            }
            final GossipStore reader = cluster.node("n0").store();
            cluster.await(
                    "the reader has all records", () -> reader.values(DONE).size() == owners, Duration.ofSeconds(16));
        }
        assertTrue(delays.getAverage() <= baselineMillis * 4 / 3.0, delays.toString());
    }

    /** Returns the milliseconds until the reader has the write, up to a second, and then lets the interval between writes pass. */
    private static int timeSmallWrite(
            final VirtualCluster cluster, final String writer, final String reader, final long write) {
        final GossipStore store = cluster.node(reader).store();
        cluster.write(writer, SMALL, write);
        int millis = 0;
        for (; store.value(NodeId.of(writer), SMALL).orElse(-1L) < write && millis < 1_000; millis++) {
            cluster.run(Duration.ofMillis(1));
        }
        cluster.run(Duration.ofMillis(Math.max(1, 137 - millis)));
        return millis;
    }

    /** The times of plain TCP are those of Linux on such links. */
    @ParameterizedTest(name = "{0} members, {1} MB, {2} ms, {3} Mbit/s")
    @CsvSource({"4, 10, 40, 100, 1100", "4, 10, 150, 100, 2200", "4, 10, 80, 10, 8700", "8, 5, 80, 10, 4500"})
    void shouldCrossAboutOnceInTwiceTheTimeOfTcpWhenTheZoneIsRemote(
            final int nodes, final int megabytes, final int roundTripMillis, final int megabits, final long tcpMillis) {
        for (final long seed : Seeds.few(1)) {
            final VirtualCluster cluster = VirtualCluster.builder()
                    .nodes(Regions.ids(nodes, 2))
                    .seed(seed)
                    .start();
            cluster.network().modelTcp();
            final Regions regions = Regions.connect(cluster, LinkModel.fixed(Duration.ofMillis(roundTripMillis / 2)));
            regions.narrow(new Bandwidth(megabits * 125_000L, 100_000_000, 0));
            cluster.run(WARM_UP);
            final long before = regions.bytes();

            writeRecord(cluster, "r0/n0", megabytes * 25, 40_000);

            awaitRecord(cluster, "r0/n0", Duration.ofMillis(2 * tcpMillis));
            final double copies = (regions.bytes() - before) / 1e6 / megabytes;
            assertTrue(copies <= 1.5, "seed=" + seed + " copies=" + copies);
        }
    }

    @Test
    void shouldCrossAboutOnceWhenTheOwnerIsAloneInItsZone() {
        for (final long seed : Seeds.few(1)) {
            final VirtualCluster cluster = VirtualCluster.builder()
                    .nodes("r0/n0", "r1/n0", "r1/n1", "r1/n2", "r1/n3")
                    .seed(seed)
                    .start();
            cluster.network().modelTcp();
            final Regions regions = Regions.connect(cluster, LinkModel.fixed(Duration.ofMillis(40)));
            regions.narrow(new Bandwidth(1_250_000, 100_000_000, 0));
            cluster.run(WARM_UP);
            final long before = regions.bytes();

            writeRecord(cluster, "r0/n0", 125, 40_000);

            awaitRecord(cluster, "r0/n0", Duration.ofSeconds(30));
            final double copies = (regions.bytes() - before) / 5e6;
            assertTrue(copies <= 1.5, "seed=" + seed + " copies=" + copies);
        }
    }

    /** Each member is the slow one once. It advances steadily, but would need over 40 s. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void shouldOvertakeTheRelayWhenItIsMuchSlower(final int slow) {
        for (final long seed : Seeds.few(1)) {
            final VirtualCluster cluster =
                    VirtualCluster.builder().nodes(Regions.ids(6, 2)).seed(seed).start();
            Regions.connect(cluster, LinkModel.fixed(Duration.ofMillis(40))).narrow(Bandwidth.ofKilobits(100_000));
            cluster.run(WARM_UP);
            cluster.bandwidth("r1/n" + slow, Bandwidth.ofKilobits(1_000));

            writeRecord(cluster, "r0/n0", 500, 10_000);

            cluster.await(
                    "the five fast members have the record",
                    () -> cluster.nodes().stream()
                                    .filter(node -> !node.store().values(DONE).isEmpty())
                                    .count()
                            == 5,
                    Duration.ofSeconds(12));
        }
    }

    private static Bandwidth withQueue(final int millis) {
        return new Bandwidth(1_250_000, 500_000_000, millis * 1_000_000L);
    }

    private static void writeRecord(
            final VirtualCluster cluster, final String owner, final int keys, final int length) {
        cluster.node(owner).store().updateSelf(batch -> {
            for (int key = 0; key < keys; key++) {
                batch.put(StoreKey.bytes("k" + key), new byte[length]);
            }
            batch.put(DONE, 1L);
        });
    }

    private static void awaitRecord(final VirtualCluster cluster, final String owner, final Duration limit) {
        cluster.await("all have the record", () -> cluster.views().allHold(owner, DONE, 1L), limit);
    }
}
