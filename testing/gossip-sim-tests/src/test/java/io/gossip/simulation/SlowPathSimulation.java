package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.GossipIntervals;
import io.gossip.NodeStatus;
import io.gossip.sim.Regions;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LatencyShape;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A slow path gets no live member declared DOWN, within the limits that docs/operations.md states, and real failures are still found. */
@Tag("long")
class SlowPathSimulation {
    /** The longest time that docs/settings.md gives for the detection of a frozen process. */
    private static final Duration FROZEN_LIMIT = ofMillis(3_500);

    /** The time that docs/settings.md adds for a remote member. */
    private static final Duration REMOTE_CHECK = ofMillis(1_500);

    /** The timeout of an unconfirmed suspicion among twelve members. */
    private static final Duration LONGEST_SUSPICION = ofMillis(9_713);

    enum Network {
        WRITES_OVER_256_KILOBITS,
        WRITES_OVER_128_KILOBITS,
        WRITES_OVER_NARROW_UPLINK,
        QUEUE_BOTH_WAYS,
        QUEUE_INBOUND,
        QUEUE_OUTBOUND,
        NEAR_QUEUE_BOTH_WAYS,
        NEAR_QUEUE_INBOUND,
        NEAR_SUDDEN_QUEUE,
        JITTER,
        LOSS,
        BLOCKED_DATAGRAMS;

        SlowPath endure(final long seed) {
            final int roundTripMillis = switch (this) {
                case NEAR_QUEUE_BOTH_WAYS, NEAR_QUEUE_INBOUND, NEAR_SUDDEN_QUEUE -> 4;
                case BLOCKED_DATAGRAMS -> 380;
                default -> 80;
            };
            final SlowPath path = new SlowPath(roundTripMillis, seed);
            final Bandwidth narrow = Bandwidth.ofKilobits(this == WRITES_OVER_256_KILOBITS ? 256 : 128);
            switch (this) {
                case WRITES_OVER_256_KILOBITS, WRITES_OVER_128_KILOBITS -> path.overload(narrow, narrow);
                case WRITES_OVER_NARROW_UPLINK ->
                    path.overload(Bandwidth.ofKilobits(2_000).withQueue(ofSeconds(1)), narrow.withQueue(ofSeconds(1)));
                case QUEUE_BOTH_WAYS -> path.download(List.of(path.inbound, path.outbound), 1_000, 1_000, 15);
                case QUEUE_INBOUND -> path.download(List.of(path.inbound), 2_000, 2_000, 15);
                case QUEUE_OUTBOUND -> path.download(List.of(path.outbound), 2_000, 2_000, 15);
                case NEAR_QUEUE_BOTH_WAYS -> path.download(List.of(path.inbound, path.outbound), 1_000, 4_000, 15);
                case NEAR_QUEUE_INBOUND -> path.download(List.of(path.inbound), 2_000, 4_000, 15);
                case NEAR_SUDDEN_QUEUE -> path.download(List.of(path.inbound), 1_200, 50, 15);
                case JITTER -> path.jitter(ofSeconds(1));
                case LOSS -> path.lose(0.4);
                case BLOCKED_DATAGRAMS -> path.blockDatagrams();
            }
            if (this == JITTER || this == LOSS || this == BLOCKED_DATAGRAMS) {
                path.cluster.run(ofSeconds(20));
            }
            return path;
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldDeclareOnlyAFrozenMemberDown(final Network network) {
        for (final long seed : Seeds.dear(12)) {
            final SlowPath path = network.endure(seed);
            assertEquals(0, path.count(GossipEvent.MemberFailed.class), "seed=" + seed);

            path.cluster.pause(SlowPath.FAR_MEMBER);

            awaitDown(path, ofSeconds(30));
            path.cluster.nodes().forEach(SlowPathSimulation::assertNoSuspicionLastedTooLong);
        }
    }

    private static void assertNoSuspicionLastedTooLong(final VirtualNode observer) {
        final Map<String, Long> suspectedNs = new HashMap<>();
        observer.events().forEach(seen -> {
            final String member = seen.event().node().value();
            if (seen.event() instanceof GossipEvent.MemberSuspected) {
                suspectedNs.put(member, seen.elapsedNs());
            } else if (seen.event() instanceof GossipEvent.MemberFailed) {
                final Duration took = Duration.ofNanos(seen.elapsedNs() - suspectedNs.getOrDefault(member, 0L));
                assertTrue(took.compareTo(LONGEST_SUSPICION) <= 0, observer.id() + " took " + took);
            }
        });
    }

    private static void awaitDown(final SlowPath path, final Duration limit) {
        final VirtualCluster cluster = path.cluster;
        cluster.await("the member is DOWN", () -> cluster.views().allSee(SlowPath.FAR_MEMBER, NodeStatus.DOWN), limit);
    }

    /** With so many members, the probes and checks themselves take much of the link. */
    @Test
    void shouldDeclareNoneOf31MembersDownBehindAFullNarrowLink() {
        for (final long seed : Seeds.dear(12)) {
            final VirtualCluster cluster = VirtualCluster.builder()
                    .nodes(Regions.ids(31, 3))
                    .seed(seed)
                    .start();
            final Regions regions =
                    Regions.connect(cluster, LinkModel.of(ofMillis(40), ofMillis(48), LatencyShape.UNIFORM));
            cluster.run(ofSeconds(30));

            regions.narrow(Bandwidth.ofKilobits(128));
            regions.fill();
            cluster.run(ofSeconds(60));

            assertEquals(0, SlowPath.count(cluster, GossipEvent.MemberFailed.class), "seed=" + seed);
        }
    }

    @Test
    void shouldRideOutTwoSecondsInBothDirectionsWithTheWanIntervals() {
        for (final long seed : Seeds.dear(12)) {
            final SlowPath path = new SlowPath(80, GossipIntervals.wan(), seed);

            path.download(List.of(path.inbound, path.outbound), 2_000, 2_000, 30);

            assertEquals(0, path.count(GossipEvent.MemberFailed.class), "seed=" + seed);
        }
    }

    /** Each suspicion hides the member's service instances. */
    @ParameterizedTest
    @ValueSource(ints = {4, 40})
    void shouldStopSuspectingMembersBehindAStandingQueue(final int roundTripMillis) {
        for (final long seed : Seeds.dear(12)) {
            final SlowPath path = new SlowPath(roundTripMillis, seed);
            path.download(List.of(path.inbound), 700, 3_000, 15);
            path.lose(0);
            final long before = path.count(GossipEvent.MemberSuspected.class);

            path.cluster.run(ofSeconds(20));

            assertEquals(before, path.count(GossipEvent.MemberSuspected.class), "seed=" + seed);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {600, 1_400, 5_000})
    void shouldDetectAsUsualAMemberThatFreezesJustAfterAPause(final int pauseMillis) {
        assertDetectedWithin(0, FROZEN_LIMIT, path -> {
            path.cluster.pause(SlowPath.FAR_MEMBER);
            path.cluster.run(ofMillis(pauseMillis));
            path.cluster.resume(SlowPath.FAR_MEMBER);
            path.cluster.run(ofMillis(50));
            path.cluster.await("it is back", path.cluster.views()::allSeeTheLive, ofSeconds(10));
            path.cluster.pause(SlowPath.FAR_MEMBER);
        });
    }

    @Test
    void shouldDetectAsUsualOnABusyMachine() {
        assertDetectedWithin(0, FROZEN_LIMIT, path -> {
            path.zones("012").stream().sorted().forEach(id -> path.cluster.deschedule(id, 0.1, ofMillis(30)));
            path.cluster.run(ofSeconds(10));
            path.cluster.pause(SlowPath.FAR_MEMBER);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4, 80, 380})
    void shouldDetectAsUsualAMemberThatSendsButCannotReceive(final int roundTripMillis) {
        for (final long seed : Seeds.dear(12)) {
            final SlowPath path = new SlowPath(roundTripMillis, seed);
            final List<VirtualNode> others = List.copyOf(path.cluster.nodes()).subList(0, 11);
            final VirtualNode deaf = path.cluster.node(SlowPath.FAR_MEMBER);

            others.forEach(node -> path.cluster.cut(node.id().value(), SlowPath.FAR_MEMBER));

            path.cluster.await(
                    "the member is DOWN",
                    () -> others.stream()
                            .noneMatch(node -> node.store().view().up().contains(deaf.id())),
                    FROZEN_LIMIT.plus(roundTripMillis >= 10 ? REMOTE_CHECK : Duration.ZERO));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 80})
    void shouldDetectAsUsualOnceTheQueueHasDrained(final int roundTripMillis) {
        assertDetectedWithin(roundTripMillis, FROZEN_LIMIT.plus(REMOTE_CHECK), path -> {
            path.download(List.of(path.inbound), 2_000, 8_000, 20);
            path.inbound.bandwidth(Bandwidth.UNLIMITED);
            path.cluster.run(ofSeconds(10));
            path.cluster.pause(SlowPath.FAR_MEMBER);
        });
    }

    @Test
    void shouldDetectAsUsualWhenAQueueFormsOnTheLinkOfAnotherRegion() {
        for (final long seed : Seeds.dear(12)) {
            final SlowPath path = new SlowPath(80, seed);
            final VirtualNode frozen = path.cluster.node("r1/n1");

            path.inbound.bandwidth(
                    Bandwidth.ofKilobits(10_000).withQueue(ofMillis(1_250)).filled());
            path.cluster.pause(frozen.id().value());

            path.cluster.await(
                    "the member is DOWN in the first region",
                    () -> path.zones("0").stream()
                            .allMatch(id -> path.cluster.node(id).node().status(frozen.id()) == NodeStatus.DOWN),
                    FROZEN_LIMIT.plus(REMOTE_CHECK));
        }
    }

    private static void assertDetectedWithin(
            final int roundTripMillis, final Duration limit, final Consumer<SlowPath> fault) {
        for (final long seed : Seeds.dear(12)) {
            final SlowPath path = new SlowPath(roundTripMillis, seed);
            fault.accept(path);
            awaitDown(path, limit);
        }
    }
}
