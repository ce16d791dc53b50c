package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.StoreKey;
import io.gossip.sim.Regions;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LatencyShape;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A congested or long path delays only its own traffic, and a large write crosses to each zone about once. */
class CongestedRegionSimulation {
    private static final StoreKey<Long> BEAT = StoreKey.int64("beat");
    private static final int BEAT_MILLIS = 100;
    private static final int VALUE_LENGTH = 10_000;

    private static LinkModel oneWay(final int millis) {
        return LinkModel.of(Duration.ofMillis(millis), Duration.ofMillis(millis + millis / 10), LatencyShape.LONG_TAIL);
    }

    private static int region(final VirtualNode node) {
        return node.id().value().charAt(1) - '0';
    }

    private static long failures(final VirtualCluster cluster) {
        return cluster.nodes().stream()
                .flatMap(node -> node.events().stream())
                .filter(seen -> seen.event() instanceof GossipEvent.MemberFailed)
                .count();
    }

    @Test
    @Tag("long")
    void shouldKeepTwoRegionsCurrentWhenTheThirdIsCongested() {
        for (final long seed : Seeds.dear(3)) {
            final VirtualCluster cluster = VirtualCluster.builder()
                    .nodes(Regions.ids(18, 3))
                    .seed(seed)
                    .start();
            final Regions regions = Regions.connect(cluster, oneWay(75).withLoss(0.005));
            for (final VirtualNode from : cluster.nodes()) {
                for (final VirtualNode to : cluster.nodes()) {
                    if (region(from) + region(to) == 1) {
                        cluster.link(
                                from.id().value(), to.id().value(), oneWay(20).withLoss(0.005));
                    }
                }
            }
            cluster.run(Duration.ofSeconds(10));
            beat(cluster, 0, 50);
            regions.narrow(Bandwidth.ofKilobits(100_000));
            regions.fill();

            final List<Long> ages = beat(cluster, 50, 200);

            final long p99 = ages.get(ages.size() / 100 * 99);
            assertTrue(p99 <= 200, "seed=" + seed + " p99=" + p99);
            for (final VirtualNode owner : cluster.nodes()) {
                for (final VirtualNode reader : cluster.nodes()) {
                    assertTrue(ageMillis(owner, reader, 199) <= 5_000, owner + " on " + reader + ", seed=" + seed);
                }
            }
        }
    }

    /** Lets all members write, and returns the sorted ages of the values between the first two regions. */
    private static List<Long> beat(final VirtualCluster cluster, final long from, final long to) {
        final List<Long> ages = new ArrayList<>();
        for (long beat = from; beat < to; beat++) {
            for (final VirtualNode node : cluster.nodes()) {
                cluster.write(node.id().value(), BEAT, beat);
            }
            cluster.run(Duration.ofMillis(BEAT_MILLIS));
            for (final VirtualNode owner : cluster.nodes()) {
                for (final VirtualNode reader : cluster.nodes()) {
                    if (region(owner) + region(reader) == 1) {
                        ages.add(ageMillis(owner, reader, beat));
                    }
                }
            }
        }
        Collections.sort(ages);
        return ages;
    }

    private static long ageMillis(final VirtualNode owner, final VirtualNode reader, final long beat) {
        return BEAT_MILLIS * (beat - reader.store().value(owner.id(), BEAT).orElse(0L));
    }

    @Tag("long")
    @Test
    void shouldDeclareNoMemberDownAndRecoverSoonWhenWritesOverloadALink() {
        final StoreKey<String> key = StoreKey.utf8("value");
        for (final long seed : Seeds.few(1)) {
            final String[] ids = Regions.ids(30, 3);
            final VirtualCluster cluster =
                    VirtualCluster.builder().nodes(ids).seed(seed).start();
            final Regions regions = Regions.connect(cluster, oneWay(40));
            cluster.run(Duration.ofSeconds(60));
            regions.narrow(Bandwidth.ofKilobits(256));

            for (int i = 0; i < 4_000; i++) {
                cluster.write(ids[7 * i % ids.length], key, i + "x".repeat(96));
                cluster.run(Duration.ofMillis(5));
            }

            cluster.await("all have all writes", cluster.views()::allHoldTheSame, Duration.ofSeconds(5));
            assertEquals(0, failures(cluster), "seed=" + seed);
        }
    }

    /** Each write crosses the link many times, and most members behind it have answered too rarely to be known as remote. */
    @Tag("long")
    @Test
    void shouldRecoverSoonWhenWritesOverloadALinkWithinOneZone() {
        final StoreKey<String> key = StoreKey.utf8("value");
        for (final long seed : Seeds.few(2)) {
            final String[] ids = Regions.ids(30, 3);
            final VirtualCluster cluster =
                    VirtualCluster.builder().nodes(ids).seed(seed).start();
            final Regions regions = Regions.connect(cluster, oneWay(40));
            for (final String id : ids) {
                cluster.write(id, StoreKey.utf8("gossip.zone"), "one");
            }
            cluster.run(Duration.ofSeconds(60));
            regions.narrow(Bandwidth.ofKilobits(256));

            for (int i = 0; i < 1_200; i++) {
                cluster.write(ids[7 * i % ids.length], key, i + "x".repeat(96));
                cluster.run(Duration.ofSeconds(1).dividedBy(60));
            }

            cluster.await(
                    "all are up and have all writes",
                    () -> cluster.views().allSeeTheLive() && cluster.views().allHoldTheSame(),
                    Duration.ofSeconds(5));
        }
    }

    private static void writeRecord(final VirtualNode owner, final int values) {
        owner.store().updateSelf(batch -> {
            for (int i = 0; i < values; i++) {
                batch.put(StoreKey.bytes("route" + i), new byte[VALUE_LENGTH]);
            }
        });
    }

    private static boolean hasRecord(final VirtualNode reader, final VirtualNode owner) {
        return reader.store().value(owner.id(), StoreKey.bytes("route0")).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"100, false", "200, false", "200, true"})
    @Tag("long")
    void shouldCrossAtMostTwiceToEachZoneWhenAWriteIsLarge(final int values, final boolean hasHeartbeats) {
        for (final long seed : Seeds.dear(2)) {
            final VirtualCluster cluster = VirtualCluster.builder()
                    .nodes(Regions.ids(30, 3))
                    .seed(seed)
                    .start();
            final Regions regions = Regions.connect(cluster, oneWay(40));
            cluster.run(Duration.ofSeconds(15));
            final VirtualNode owner = cluster.node("r0/n0");
            final long before = regions.bytes();

            writeRecord(owner, values);
            for (long beat = 0; beat < 40; beat++) {
                if (hasHeartbeats) {
                    for (final VirtualNode node : cluster.nodes()) {
                        cluster.write(node.id().value(), BEAT, beat);
                    }
                }
                cluster.run(Duration.ofMillis(BEAT_MILLIS));
            }

            assertTrue(cluster.nodes().stream().allMatch(reader -> hasRecord(reader, owner)), "seed=" + seed);
            final double copies = (double) (regions.bytes() - before) / (values * VALUE_LENGTH);
            assertTrue(copies <= 2 * 2, "seed=" + seed + " copies=" + copies);
        }
    }

    /** Each member of the zone is the slow one once, so one of the runs has it as the first to fetch the write. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    @Tag("long")
    void shouldFetchALargeWriteItselfWhenItsNeighbourIsSlow(final int slow) {
        final VirtualCluster cluster =
                VirtualCluster.builder().nodes(Regions.ids(6, 2)).seed(1).start();
        Regions.connect(cluster, oneWay(40));
        cluster.run(Duration.ofSeconds(15));
        cluster.bandwidth("r1/n" + slow, Bandwidth.ofKilobits(128));
        final VirtualNode owner = cluster.node("r0/n0");

        writeRecord(owner, 100);

        cluster.await(
                "the others have the write",
                () -> cluster.nodes().stream()
                        .allMatch(reader -> reader.id().value().equals("r1/n" + slow) || hasRecord(reader, owner)),
                Duration.ofSeconds(10));
    }

    /** Each member of the zone survives once, so one of the runs has it as the last to fetch the write. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    @Tag("long")
    void shouldFetchALargeWriteWithoutWaitingForTheTurnsOfNeighboursThatHaveCrashed(final int survivor) {
        final VirtualCluster cluster =
                VirtualCluster.builder().nodes(Regions.ids(10, 2)).seed(1).start();
        Regions.connect(cluster, oneWay(40));
        cluster.run(Duration.ofSeconds(15));
        final VirtualNode owner = cluster.node("r0/n0");
        final VirtualNode reader = cluster.node("r1/n" + survivor);
        final List<String> others = cluster.nodes().stream()
                .filter(node -> region(node) == 1 && !node.equals(reader))
                .map(node -> node.id().value())
                .toList();
        // They answer probes, but cannot load the record, so the reader receives its first chunk from the other zone.
        others.forEach(id -> cluster.bandwidth(id, Bandwidth.ofKilobits(2_000)));

        writeRecord(owner, 200);
        cluster.run(Duration.ofMillis(2_500));
        others.forEach(cluster::crash);

        cluster.await("the reader has the write", () -> hasRecord(reader, owner), Duration.ofSeconds(6));
    }

    /** The three copies need 4.8 s of the owner's link. */
    @Test
    void shouldServeANearReaderWithinTheTimeOfAllCopiesWhenFarOnesReadToo() {
        final long together = loadMillis(4);

        assertTrue(together <= 1.2 * 4_800, "together=" + together);
    }

    private static long loadMillis(final int nodes) {
        final VirtualCluster cluster =
                VirtualCluster.builder().nodes(nodes).seed(1).start();
        cluster.link("n1", LinkModel.fixed(Duration.ofMillis(20)));
        for (int far = 2; far < nodes; far++) {
            for (int other = 0; other < far; other++) {
                cluster.link("n" + far, "n" + other, LinkModel.fixed(Duration.ofMillis(150)));
                cluster.link("n" + other, "n" + far, LinkModel.fixed(Duration.ofMillis(150)));
            }
        }
        cluster.bandwidth("n0", Bandwidth.ofKilobits(10_000));
        cluster.run(Duration.ofSeconds(15));
        writeRecord(cluster.node("n0"), 200);
        return cluster.await(
                        "n1 has the record",
                        () -> hasRecord(cluster.node("n1"), cluster.node("n0")),
                        Duration.ofMinutes(1))
                .toMillis();
    }
}
