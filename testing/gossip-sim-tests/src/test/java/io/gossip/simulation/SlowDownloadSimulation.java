package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.Bandwidth;
import io.gossip.store.KeyedHash;
import io.gossip.store.OwnerDigest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The member n2 loads large values of n0 over a narrow link. */
@Tag("long")
class SlowDownloadSimulation {
    private static final NodeId OWNER = NodeId.of("n0");

    private final OwnerDigest digest = new OwnerDigest();
    private VirtualCluster cluster;
    private long ownerHash;

    private void start(final int nodes, final int values, final int length, final int kilobits, final long seed) {
        cluster = VirtualCluster.builder()
                .nodes(nodes)
                .seed(seed)
                .keepsEvents(false)
                .storeLimits(StoreLimits.defaults().withMaxValueLength(Math.max(64 << 10, length)))
                .start();
        cluster.network().modelTcp();
        cluster.run(ofSeconds(10));
        startDownload(values, length, kilobits);
    }

    private void startDownload(final int values, final int length, final int kilobits) {
        ownerHash = KeyedHash.of("virtual", cluster.node("n0").node().config().gossipVersion())
                .of(OWNER);
        cluster.bandwidth("n2", Bandwidth.ofKilobits(kilobits));
        write(values, length);
    }

    private void write(final int values, final int length) {
        cluster.node("n0")
                .store()
                .updateSelf(batch ->
                        IntStream.range(0, values).forEach(i -> batch.put(StoreKey.bytes("v" + i), new byte[length])));
    }

    private boolean hasRecord() {
        return hasValue("n2", "v0");
    }

    /** Returns the version that the reader has reached, which may be in its stage. */
    private long position() {
        assertTrue(cluster.node("n2").node().replica().digest(ownerHash, digest));
        return digest.frontier();
    }

    private void awaitWithoutStartingOver(final Duration timeout, final String detail) {
        final long[] reached = {0};
        cluster.await(
                "the record arrives" + detail,
                () -> {
                    assertTrue(position() >= reached[0], () -> "the download has started over" + detail);
                    reached[0] = position();
                    return hasRecord();
                },
                timeout);
    }

    /** The rows with values of 64 KiB are the limits of docs/operations.md. The timeout is twice the longest time that it gives. */
    @ParameterizedTest
    @CsvSource({"3, 3, 30000, 128", "3, 3, 1000000, 1300", "3, 9, 65536, 180", "10, 6, 65536, 600", "30, 6, 65536, 1000"
    })
    void shouldNeverStartOver(final int nodes, final int values, final int length, final int kilobits) {
        for (final long seed : Seeds.dear(8)) {
            start(nodes, values, length, kilobits, seed);
            final Duration onLink = ofMillis(8L * values * length / kilobits);

            awaitWithoutStartingOver(onLink.multipliedBy(20), ", seed=" + seed);
        }
    }

    /** Each value needs more than 6 s on the link. The source must keep its transfer snapshot meanwhile, and the reader its stage. */
    @Test
    void shouldNeverStartOverWhileTheOwnerRewritesItsRecord() {
        for (final long seed : Seeds.few(3)) {
            start(3, 8, 400_000, 500, seed);
            cluster.leave("n1");
            final Duration onLink = ofMillis(8L * 8 * 400_000 / 500);
            long reached = 0;

            // The first value is sent twice, because the snapshot is taken with the second.
            for (long second = 0; !hasRecord(); second++) {
                assertTrue(second < onLink.toSeconds() * 3 / 2, "the record has not arrived, seed=" + seed);
                assertTrue(position() >= reached, "the download has started over, seed=" + seed);
                reached = position();
                write(8, 400_000);
                cluster.run(ofSeconds(1));
            }
        }
    }

    /** Three members answer after each missed turn, and their duplicates need 7 s on the link. The writes need 15 % of it. */
    @Test
    void shouldCompleteAVersionBehindDuplicatesWhileTheOwnerRewritesValues() {
        for (final long seed : Seeds.few(8)) {
            start(4, 0, 0, 200, seed);
            for (int i = 0; i < 4; i++) {
                cluster.write("n0", StoreKey.bytes("v" + i), new byte[60_000]);
            }
            final StoreKey<Long> end = StoreKey.int64("end");
            cluster.write("n0", end, 1L);

            for (int write = 0; cluster.node("n2").store().value(OWNER, end).isEmpty(); write++) {
                assertTrue(write < 600 / 16, "no version has arrived in ten minutes, seed=" + seed);
                cluster.run(ofSeconds(16));
                cluster.write("n0", StoreKey.bytes("v" + write % 4), new byte[60_000]);
            }
        }
    }

    @Test
    void shouldContinueFromAnotherMemberWhenTheSourceFails() {
        start(3, 9, 65_536, 180, 1);
        cluster.await("some values are staged", () -> position() >= 3, ofMinutes(2));
        final long reached = position();

        cluster.crash("n1");

        cluster.await("the record arrives", () -> position() < reached || hasRecord(), ofMinutes(2));
        assertTrue(hasRecord());
    }

    @Test
    void shouldFreeTheStageAMinuteAfterItsLastChunk() {
        start(3, 9, 65_536, 1_000, 1);
        final long before = cluster.node("n2").node().replica().usedMemory();
        cluster.await("some values are staged", () -> position() >= 3, ofSeconds(10));

        // Probes still pass, so all members stay up.
        for (final String source : new String[] {"n0", "n1"}) {
            cluster.cutStreams(source, "n2");
            cluster.narrow(source, "n2", 500);
        }

        cluster.run(ofSeconds(55));
        assertTrue(position() >= 3);
        cluster.run(ofSeconds(10));
        assertEquals(before, cluster.node("n2").node().replica().usedMemory());
    }

    @Test
    void shouldFreeTheStageSoonWhenNoMemberCanCompleteIt() {
        start(3, 9, 65_536, 1_000, 1);
        final long before = cluster.node("n2").node().replica().usedMemory();
        cluster.await("some values are staged", () -> position() >= 3, ofSeconds(10));

        cluster.crash("n0");
        cluster.crash("n1");

        cluster.await(
                "the stage is freed", () -> cluster.node("n2").node().replica().usedMemory() == before, ofSeconds(10));
    }

    /** Gives the other members a record that n2 lacks. */
    private void startWithoutTheReader(final int nodes, final int values, final int kilobits, final long seed) {
        start(nodes, 0, 0, kilobits, seed);
        cluster.partition("n2");
        write(values, 65_536);
        cluster.await(
                "the others have the record",
                () -> IntStream.range(1, nodes).allMatch(i -> i == 2 || hasValue("n" + i, "v0")),
                ofSeconds(10));
    }

    private boolean hasValue(final String reader, final String key) {
        return cluster.node(reader).store().value(OWNER, StoreKey.bytes(key)).isPresent();
    }

    /** The record needs 2 s on the link, and is loaded twice. */
    @Test
    void shouldLoadAnOlderCopyWhenTheTargetIsLostWithItsOwner() {
        for (final long seed : Seeds.few(4)) {
            startWithoutTheReader(3, 40, 10_000, seed);
            cluster.heal();
            cluster.partition("n1");
            writeValuesOfTenKilobytes(cluster, "n0", 6);
            cluster.await("some values are staged", () -> position() > 0, ofSeconds(10));

            cluster.crash("n0");
            cluster.run(ofSeconds(1));
            cluster.heal();

            cluster.await("the older copy arrives, seed=" + seed, this::hasRecord, ofSeconds(20));
        }
    }

    @Test
    void shouldLoadAnOlderCopyWhenTheTargetIsLostInARestartOfItsSource() {
        for (final long seed : Seeds.few(4)) {
            startWithoutTheReader(4, 4, 1_000, seed);
            cluster.heal();
            cluster.partition(List.of(Set.of("n0", "n1"), Set.of("n2"), Set.of("n3")));
            writeValuesOfTenKilobytes(cluster, "n0", 18);
            cluster.await("n1 has the new version", () -> hasValue("n1", "a0"), ofSeconds(10));
            cluster.crash("n0");
            cluster.heal();
            cluster.partition("n3");
            cluster.await("some values are staged", () -> position() > 0, ofSeconds(30));

            cluster.crash("n1");
            cluster.restart("n1");
            cluster.heal();

            cluster.await("the older copy arrives, seed=" + seed, this::hasRecord, ofSeconds(20));
        }
    }

    /** The owner has crashed and the source has restarted, so no member can complete the stage. */
    @Test
    void shouldDropAStalledStageWhenALiveRecordNeedsItsMemory() {
        final VirtualCluster small = VirtualCluster.builder()
                .nodes(3)
                .seed(2)
                .keepsEvents(false)
                .storeLimits(StoreLimits.defaults().withMaxMemory(3 << 20))
                .start();
        small.network().modelTcp();
        small.run(Duration.ofSeconds(10));
        small.bandwidth("n2", Bandwidth.ofKilobits(4_000));
        writeValuesOfTenKilobytes(small, "n0", 80);
        small.await("n1 has the record", () -> hasRecord(small, "n1", "n0"), Duration.ofSeconds(5));
        small.crash("n0");
        final long owner = KeyedHash.of(
                        "virtual", small.node("n2").node().config().gossipVersion())
                .of(NodeId.of("n0"));
        final OwnerDigest digest = new OwnerDigest();
        small.await(
                "n2 has staged most of it",
                () -> small.node("n2").node().replica().digest(owner, digest) && digest.frontier() >= 55,
                Duration.ofSeconds(30));
        small.crash("n1");
        small.restart("n1");
        small.run(Duration.ofSeconds(10));

        writeValuesOfTenKilobytes(small, "n1", 124);

        small.await("n2 has the live record", () -> hasRecord(small, "n2", "n1"), Duration.ofSeconds(30));
    }

    /** The reader lacks the memory for the record of n1, but the stage that it would free is too small for that anyway. */
    @Test
    void shouldNotStartOverWhileAnotherRecordLacksMemory() {
        final StoreLimits[] limits = {StoreLimits.defaults()};
        cluster = VirtualCluster.builder()
                .nodes(2)
                .keepsEvents(false)
                .configure(node -> node.limits(limits[0]))
                .start();
        cluster.network().modelTcp();
        limits[0] = limits[0].withMaxMemory(3 << 20);
        cluster.add("n2");
        cluster.run(ofSeconds(10));
        writeValuesOfTenKilobytes(cluster, "n1", 340);
        cluster.run(ofMinutes(5));

        startDownload(9, 65_536, 180);

        awaitWithoutStartingOver(ofMinutes(9), "");
    }

    private static void writeValuesOfTenKilobytes(final VirtualCluster nodes, final String owner, final int count) {
        nodes.node(owner).store().updateSelf(batch -> {
            for (int i = 0; i < count; i++) {
                batch.put(StoreKey.bytes("a" + i), new byte[10_000]);
            }
        });
    }

    private static boolean hasRecord(final VirtualCluster nodes, final String reader, final String owner) {
        return nodes.node(reader)
                .store()
                .value(NodeId.of(owner), StoreKey.bytes("a0"))
                .isPresent();
    }
}
