package io.gossip.simulation;

import static io.gossip.simulation.Clusters.settled;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.Retention;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualClusterBuilder;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.network.Traffic;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values and records that do not fit a datagram are replicated at the speed of the link. */
@Tag("long")
class LargeStateSimulation {
    private static final StoreKey<Long> SMALL = StoreKey.int64("small");
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private static final Set<FindingCode> PATH_FAULTS = Set.of(FindingCode.LONG_PACKETS_LOST, FindingCode.STREAMS_LOST);

    private long failures;

    private VirtualClusterBuilder builder(final int nodes, final long seed) {
        return VirtualCluster.builder()
                .nodes(nodes)
                .seed(seed)
                .keepsEvents(false)
                .checkInterval(Duration.ofMillis(1))
                .listener((observer, seen) -> failures += seen.event() instanceof GossipEvent.MemberFailed ? 1 : 0);
    }

    private static VirtualCluster start(final VirtualClusterBuilder builder) {
        final VirtualCluster cluster = settled(builder);
        cluster.run(Duration.ofSeconds(10));
        return cluster;
    }

    private static void writeRecord(
            final VirtualCluster cluster, final String owner, final int keys, final int length) {
        for (int key = 0; key < keys; key++) {
            cluster.write(owner, StoreKey.bytes("k" + key), new byte[length]);
        }
    }

    private static long millisUntilEqual(final VirtualCluster cluster) {
        final Duration start = cluster.elapsed();
        cluster.await("all hold the same", cluster.views()::allHoldTheSame, LIMIT);
        return cluster.elapsed().minus(start).toMillis();
    }

    private static long millisUntilAllHold(final VirtualCluster cluster, final String owner, final long small) {
        final Duration start = cluster.elapsed();
        cluster.write(owner, SMALL, small);
        cluster.await("the small write", () -> cluster.views().allHold(owner, SMALL, small), LIMIT);
        return cluster.elapsed().minus(start).toMillis();
    }

    private static long sentBytes(final VirtualCluster cluster) {
        return cluster.totalTraffic(Lane.BEST_EFFORT).bytesSent()
                + cluster.totalTraffic(Lane.RELIABLE).bytesSent();
    }

    private static void limitLinks(final VirtualCluster cluster, final long bytesPerSecond) {
        final Bandwidth link =
                new Bandwidth(bytesPerSecond, Duration.ofMillis(200).toNanos(), 0);
        cluster.nodes().forEach(node -> cluster.bandwidth(node.id().value(), link));
    }

    /**
     * Under random loss, a few writes lose several packets in a row, and the timeouts grow each time. The limit applies to 95 % of all writes,
     * so a sample of 64 may hold twice as many late ones. No write may take the 200 ms in which a stream recovers a lost segment.
     */
    @ParameterizedTest(name = "{0} bytes at a loss of {1}")
    @CsvSource({
        "1500, 0.02, 25",
        "4000, 0.02, 25",
        "2000, 0.05, 25",
        "23000, 0.02, 50",
        "64000, 0, 50",
        "64000, 0.02, 50"
    })
    void shouldSpreadALargeValueWithinAFewRoundTrips(final int length, final double loss, final long limitMs) {
        final long[] tookMs = LongStream.range(length, length + 2)
                .flatMap(seed -> LongStream.of(millisToSpreadFromEachNode(seed, length, loss)))
                .sorted()
                .toArray();

        final int mayBeLate = loss == 0 ? 0 : tookMs.length / 10;
        assertTrue(tookMs[tookMs.length - 1 - mayBeLate] <= limitMs, Arrays.toString(tookMs));
        assertTrue(tookMs[tookMs.length - 1] < 200, Arrays.toString(tookMs));
    }

    /** The small write follows the large one, so it is visible only when both are. */
    private long[] millisToSpreadFromEachNode(final long seed, final int length, final double loss) {
        final long[] tookMs = new long[32];
        final VirtualCluster cluster = start(builder(tookMs.length, seed));
        cluster.link(LinkModel.lan().withLoss(loss));
        for (int i = 0; i < tookMs.length; i++) {
            final String owner = "n" + i;
            writeRecord(cluster, owner, 1, length);
            cluster.write(owner, SMALL, 1L);
            // A settled cluster checks an awaited condition only every 20 ms, which is too coarse here.
            while (!cluster.views().allHold(owner, SMALL, 1L) && tookMs[i] < 1_000) {
                cluster.run(Duration.ofMillis(1));
                tookMs[i]++;
            }
            cluster.run(Duration.ofMillis(1_130));
        }
        return tookMs;
    }

    @Test
    void shouldReplicateTenMegabytesAndLoadThemIntoAJoinerWithSmallRecordsFirst() {
        final VirtualCluster cluster = start(builder(11, 1));
        limitLinks(cluster, 12_500_000);
        final long before = sentBytes(cluster);
        for (int n = 0; n < 10; n++) {
            writeRecord(cluster, "n" + n, 1_000, 1_000);
        }
        writeRecord(cluster, "n10", 5, 1_000);

        final long writtenMs = millisUntilEqual(cluster);
        final long copies = (sentBytes(cluster) - before) / 10_000_000;
        assertTrue(writtenMs <= 3_000, "writtenMs=" + writtenMs);
        assertTrue(copies <= 13, "ten receivers, copies=" + copies);

        cluster.run(Duration.ofSeconds(5));
        final var joiner = cluster.add("late").store();
        limitLinks(cluster, 12_500_000);
        final StoreKey<byte[]> key = StoreKey.bytes("k0");
        cluster.await(
                "the small record", () -> joiner.value(NodeId.of("n10"), key).isPresent(), LIMIT);
        assertEquals(1, joiner.values(key).size(), "no large record has arrived yet");
        final long loadedMs = millisUntilEqual(cluster);
        assertTrue(loadedMs <= 1_500, "loadedMs=" + loadedMs);
        assertEquals(0, failures);
    }

    @Test
    void shouldTakeTenTimesAsLongForTenTimesTheData() {
        final long[] tookMs = new long[2];
        for (int i = 0; i < tookMs.length; i++) {
            final VirtualCluster cluster = start(builder(3, 1));
            limitLinks(cluster, 5_000_000);
            writeRecord(cluster, "n0", i == 0 ? 100 : 1_000, 20_000);
            tookMs[i] = millisUntilEqual(cluster);
        }

        assertTrue(tookMs[1] <= 11 * tookMs[0], Arrays.toString(tookMs));
        assertTrue(tookMs[1] <= 11_000, "two copies need 8 s on the owner's link: " + Arrays.toString(tookMs));
    }

    /**
     * The record takes ten seconds of the joiner's link, and the transfer yields more than half of that link. A small write may wait behind
     * one full queue of 200 ms.
     */
    @ParameterizedTest(name = "values of {0} bytes")
    @ValueSource(ints = {1_000, 60_000})
    void shouldYieldToProbesAndWritesWhileLoadingOverANarrowLink(final int length) {
        final VirtualCluster cluster = start(builder(6, 1));
        writeRecord(cluster, "n0", 600_000 / length, length);
        millisUntilEqual(cluster);
        cluster.run(Duration.ofSeconds(40));
        final Duration start = cluster.elapsed();
        cluster.add("late");
        limitLinks(cluster, 60_000);
        cluster.run(Duration.ofSeconds(3));

        final long[] tookMs = new long[9];
        for (int i = 0; i < tookMs.length; i++) {
            tookMs[i] = millisUntilAllHold(cluster, "n1", i);
            cluster.run(Duration.ofMillis(430));
        }
        assertFalse(cluster.views().allHoldTheSame(), "the transfer is still running");
        millisUntilEqual(cluster);

        final long loadedMs = cluster.elapsed().minus(start).toMillis();
        Arrays.sort(tookMs);
        assertTrue(tookMs[tookMs.length / 2] <= 250, Arrays.toString(tookMs));
        assertTrue(loadedMs <= 30_000, "loadedMs=" + loadedMs);
        assertEquals(0, failures);
    }

    /**
     * The copies need 12 s of each link. One datagram takes as long there as the delay target of bulk transfers, so they pause after every
     * message. A value of 20,000 bytes cannot be split, and is often sent twice before its receiver has settled on one source.
     */
    @ParameterizedTest(name = "values of {0} bytes")
    @CsvSource({"1000, 55000, 12000000", "20000, 90000, 15000000"})
    void shouldDeclareNobodyDeadWhenAllWriteLargeRecordsOverNarrowLinks(
            final int length, final long limitMs, final long limitBytes) {
        final VirtualCluster cluster = start(builder(8, 2).checkInterval(Duration.ofMillis(50)));
        limitLinks(cluster, 60_000);
        final long before = sentBytes(cluster);
        for (int n = 0; n < 8; n++) {
            writeRecord(cluster, "n" + n, 100_000 / length, length);
        }

        final long tookMs = millisUntilEqual(cluster);

        final long sent = sentBytes(cluster) - before;
        assertTrue(tookMs <= limitMs, "tookMs=" + tookMs);
        assertTrue(sent <= limitBytes, "the copies take 5.6 MB, sent=" + sent);
        for (final VirtualNode node : cluster.nodes()) {
            assertFalse(
                    node.node().findings().stream().map(Finding::code).anyMatch(PATH_FAULTS::contains),
                    "a full link is no path fault");
        }
        assertEquals(0, failures);
    }

    /**
     * A transfer needs memory for the receiver's copy, which {@code maxMemory} bounds, and for messages that wait in the transport. Those must
     * depend on the link and not on the size of the record. The copy is first staged in blocks that grow, so its peak is several times the
     * record.
     */
    @ParameterizedTest(name = "{1} bytes over links of {0} bytes/s")
    @CsvSource({
        "125000000, 2000000, 2200000",
        "125000000, 20000000, 2200000",
        "60000, 200000, 150000",
        "60000, 2000000, 150000"
    })
    void shouldKeepMemoryBoundedDuringATransfer(final long link, final int recordLength, final long maxQueued) {
        final StoreLimits limits = StoreLimits.defaults().withMaxMemory(8L * recordLength + (4 << 20));
        final VirtualCluster cluster = start(builder(3, 1).storeLimits(limits));
        limitLinks(cluster, link);
        final long[] peak = {0};
        cluster.network().tap((lane, source, buffer, offset, length) -> {
            final Traffic reliable = cluster.totalTraffic(Lane.RELIABLE);
            peak[0] = Math.max(peak[0], reliable.bytesSent() - reliable.bytesReceived());
        });

        writeRecord(cluster, "n0", recordLength / 20_000, 20_000);
        millisUntilEqual(cluster);

        assertTrue(peak[0] > 20_000 && peak[0] <= maxQueued, "bytes sent and not yet received: " + peak[0]);
        for (final VirtualNode node : cluster.nodes()) {
            assertEquals(0, node.node().counters().value(NodeCounter.CHUNKS_REFUSED));
        }
        assertEquals(0, failures);
    }

    @ParameterizedTest(name = "maxByteBudget={0}")
    @ValueSource(longs = {64_000, 1_000_000})
    void shouldKeepTheReliableLaneWithinAnExplicitBudget(final long maxByteBudget) {
        final VirtualCluster cluster = start(builder(2, 1).maxByteBudget(maxByteBudget));
        writeRecord(cluster, "n0", 100, 20_000);

        final long tookMs = millisUntilEqual(cluster);

        assertTrue(tookMs >= 6_000 && tookMs <= 9_000, "2 MB at 256 kB/s after a burst, tookMs=" + tookMs);
    }

    @Test
    void shouldFinishFromAnotherMemberWhenTheSourceFails() {
        final VirtualCluster cluster = start(builder(3, 1));
        writeRecord(cluster, "n0", 1_000, 2_000);
        millisUntilEqual(cluster);
        final var joiner = cluster.add("late").store();
        limitLinks(cluster, 1_000_000);
        cluster.run(Duration.ofMillis(700));
        final String source = cluster.nodes().stream()
                .map(node -> node.id().value())
                .max((one, other) -> Long.compare(
                        cluster.traffic(one, Lane.RELIABLE).bytesSent() % 2_000_000,
                        cluster.traffic(other, Lane.RELIABLE).bytesSent() % 2_000_000))
                .orElseThrow();

        cluster.pause(source);

        cluster.await(
                "the record",
                () -> joiner.value(NodeId.of("n0"), StoreKey.bytes("k999")).isPresent(),
                Duration.ofSeconds(7));
    }

    @Test
    void shouldCatchUpWhileTheOwnerKeepsDeletingAndPurging() {
        final Retention retention = new Retention(
                Retention.defaults().reapAfter(), Retention.defaults().forgetAfter(), Duration.ofSeconds(1));
        final VirtualCluster cluster = start(builder(2, 1).configure(config -> config.retention(retention)));
        writeRecord(cluster, "n0", 1_000, 2_000);
        millisUntilEqual(cluster);
        final var joiner = cluster.add("late").store();
        limitLinks(cluster, 5_000_000);

        for (int key = 0; key < 50; key++) {
            cluster.node("n0").store().removeSelf(StoreKey.bytes("k" + key));
            cluster.run(Duration.ofMillis(50));
        }

        assertTrue(joiner.value(NodeId.of("n0"), StoreKey.bytes("k999")).isPresent());
        assertFalse(joiner.value(NodeId.of("n0"), StoreKey.bytes("k40")).isPresent());
    }
}
