package io.gossip.simulation;

import static io.gossip.simulation.Clusters.awaitStatus;
import static io.gossip.simulation.Clusters.settled;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ClusterView;
import io.gossip.Generation;
import io.gossip.GossipEvent;
import io.gossip.GossipIntervals;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.core.node.Lifeguard;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualClusterBuilder;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.network.NetworkLimits;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How soon processes that were killed or frozen are DOWN, and who is not taken for dead. */
class DetectionSimulation {
    private static final int NODES = 64;
    private static final long[] SEEDS = Seeds.dear(4);
    /** All ports have been asked by then. */
    private static final Duration ACQUAINTANCE = Duration.ofSeconds(10);

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static VirtualCluster acquainted(final VirtualClusterBuilder builder, final long seed) {
        final VirtualCluster cluster = settled(builder.seed(seed));
        cluster.run(ACQUAINTANCE.plusMillis(137 * seed));
        return cluster;
    }

    private static Duration untilDown(final VirtualCluster cluster, final String id) {
        return cluster.await(id + " is DOWN", () -> cluster.views().allSee(id, NodeStatus.DOWN), LIMIT);
    }

    private static long failures(final VirtualCluster cluster) {
        return cluster.nodes().stream()
                .flatMap(node -> node.events().stream())
                .filter(seen -> seen.event() instanceof GossipEvent.MemberFailed)
                .count();
    }

    private static void assertWithin(final Duration limit, final Duration took, final long seed) {
        System.out.println(String.format(Locale.ROOT, "DOWN everywhere after %.2f s", took.toMillis() / 1e3));
        assertTrue(took.compareTo(limit) <= 0, "took=" + took + " seed=" + seed);
    }

    private static long bytesSent(final VirtualCluster cluster) {
        return cluster.totalTraffic(Lane.BEST_EFFORT).bytesSent();
    }

    /** To a node whose own link is bad most others seem to be silent, as in a disaster. It must not accuse them all, again and again. */
    @Test
    @Tag("long")
    void shouldStayQuietWhileOneNodeLosesMostPackets() {
        final VirtualCluster cluster = acquainted(VirtualCluster.builder().nodes(NODES), 1);
        cluster.link("n3", LinkModel.lan().withLoss(0.8));
        final long before = bytesSent(cluster);
        cluster.run(Duration.ofSeconds(60));
        final long perSecond = (bytesSent(cluster) - before) / NODES / 60;
        assertTrue(perSecond < 3_000, "each node sends " + perSecond + " bytes a second");
    }

    @Test
    @Tag("long")
    void shouldShowAKilledProcessDownInHalfASecond() {
        for (final long seed : SEEDS) {
            final VirtualCluster cluster = acquainted(VirtualCluster.builder().nodes(NODES), seed);
            cluster.crash("n7");
            assertWithin(Duration.ofMillis(500), untilDown(cluster, "n7"), seed);
            assertEquals(NODES - 1, failures(cluster), "nobody else, seed " + seed);
        }
    }

    @Test
    @Tag("long")
    void shouldShowAFrozenProcessDownInThreeSeconds() {
        for (final long seed : SEEDS) {
            final VirtualCluster cluster = acquainted(VirtualCluster.builder().nodes(NODES), seed);
            cluster.pause("n7");
            assertWithin(Duration.ofMillis(3_050), untilDown(cluster, "n7"), seed);
            assertEquals(NODES - 1, failures(cluster), "nobody else, seed " + seed);
        }
    }

    /** The others have said all that they had to say of it. What is left are their tables. */
    @Test
    @Tag("long")
    void shouldShowAKilledProcessDownSoonAfterTheDeafAreBack() {
        for (final long seed : SEEDS) {
            final VirtualCluster cluster = acquainted(VirtualCluster.builder().nodes(NODES), seed);
            cluster.crash("n7");
            List<Set<String>> deaf = List.of();
            while (deaf.size() < 12) {
                cluster.run(Duration.ofMillis(1));
                deaf = cluster.nodes().stream()
                        .filter(node -> node.isLive() && suspects(node, "n7"))
                        .map(node -> Set.of(node.id().value()))
                        .toList();
            }
            cluster.partition(deaf);
            cluster.run(Duration.ofMillis(2_500));
            cluster.heal();
            assertWithin(Duration.ofSeconds(5), untilDown(cluster, "n7"), seed);
        }
    }

    private static boolean suspects(final VirtualNode node, final String id) {
        return node.store().view().members().get(NodeId.of(id)).suspected();
    }

    /** As over a transport of somebody who has never heard of signs. */
    @Test
    @Tag("long")
    void shouldTakeAsLongForTheKilledAsForTheFrozenWhenThereAreNoSigns() {
        for (final long seed : SEEDS) {
            final VirtualCluster cluster =
                    acquainted(VirtualCluster.builder().nodes(NODES).givesSigns(false), seed);
            cluster.crash("n7");
            assertWithin(Duration.ofMillis(3_050), untilDown(cluster, "n7"), seed);
        }
    }

    @ParameterizedTest(name = "{0} ms, rejected {1}")
    @CsvSource({"1000, false", "2000, false", "1000, true", "2000, true"})
    @Tag("long")
    void shouldNotTakeAPauseForADeath(final long ms, final boolean isRejected) {
        for (final long seed : SEEDS) {
            final VirtualCluster cluster =
                    settled(VirtualCluster.builder().nodes(16).seed(seed));
            if (isRejected) {
                rejectAllTo(cluster, "n7");
            }
            for (int i = 0; i < 10; i++) {
                cluster.pause("n7");
                cluster.run(Duration.ofMillis(ms));
                cluster.resume("n7");
                cluster.run(Duration.ofMillis(3_000 + 77 * i));
            }
            assertEquals(0, failures(cluster), "seed " + seed);
        }
    }

    /** Most of what it is asked meanwhile gets lost, as it does where a thousand nodes look at one. */
    @Test
    @Tag("long")
    void shouldNotTakeAPauseForADeathWhenTheSocketIsFull() {
        final NetworkLimits usual = NetworkLimits.defaults();
        final VirtualCluster cluster = settled(VirtualCluster.builder()
                .nodes(NODES)
                .networkLimits(new NetworkLimits(
                        usual.maxPacketLength(), usual.maxReliableLength(), 8, usual.reliableWindowBytes())));
        for (int i = 0; i < 6; i++) {
            final String id = "n" + i;
            cluster.pause(id);
            cluster.run(Duration.ofMillis(1_900));
            cluster.resume(id);
            cluster.run(Duration.ofMillis(3_000 + 77 * i));
            assertEquals(0, failures(cluster), id);
        }
    }

    @Test
    void shouldWaitForWhoStandsStillNoLongerThanToldAndForTheKilledNotAtAll() {
        final VirtualCluster cluster =
                acquainted(VirtualCluster.builder().nodes(16).toleratedPause(Duration.ofSeconds(8)), 1);
        cluster.pause("n7");
        cluster.run(Duration.ofSeconds(8));
        cluster.resume("n7");
        cluster.run(Duration.ofSeconds(10));
        assertEquals(0, failures(cluster));
        cluster.pause("n7");
        assertTrue(untilDown(cluster, "n7").compareTo(Duration.ofSeconds(10)) < 0);
        cluster.crash("n3");
        assertWithin(Duration.ofMillis(500), untilDown(cluster, "n3"), 1);
    }

    /** Its neighbours have not met it yet, or are about to; and somebody else has come just before. */
    @ParameterizedTest(name = "killed after {0} ms")
    @ValueSource(longs = {1, 20, 60, 300})
    @Tag("long")
    void shouldFindTheEndOfOneThatHasOnlyJustJoinedAsSoonAsAnyOther(final long ms) {
        for (final long seed : SEEDS) {
            final VirtualCluster cluster = acquainted(
                    VirtualCluster.builder().nodes(16).seed(seed).toleratedPause(Duration.ofSeconds(8)), seed);
            cluster.add("before");
            cluster.run(Duration.ofMillis(100));
            cluster.add("new");
            final NodeId joined = NodeId.of("new");
            while (cluster.nodes().stream()
                    .noneMatch(node -> !node.id().equals(joined)
                            && node.store().view().members().containsKey(joined))) {
                cluster.run(Duration.ofMillis(1));
            }
            cluster.run(Duration.ofMillis(ms));
            cluster.crash("new");
            cluster.run(Duration.ofSeconds(1));
            for (final VirtualNode node : cluster.nodes()) {
                final ClusterView.Member shown = node.id().equals(joined)
                        ? null
                        : node.store().view().members().get(joined);
                assertTrue(
                        shown == null || shown.status() == NodeStatus.DOWN,
                        () -> "at " + node.id() + " after " + ms + " ms");
            }
        }
    }

    /** What the documentation names for 100 members: earlier releases did not notice such pauses. */
    @ParameterizedTest(name = "wan {0}, tolerated pause {1} ms, still for {2} ms")
    @CsvSource({"false, 1, 3200, true", "false, 3000, 3200, false", "true, 1, 18000, true", "true, 20000, 18000, false"
    })
    @Tag("long")
    void shouldBeAsPatientAsEarlierReleasesWhenToldSo(
            final boolean isWan, final long toleratedMs, final long stillMs, final boolean isMissed) {
        long missed = 0;
        for (final long seed : SEEDS) {
            final VirtualCluster cluster = acquainted(
                    VirtualCluster.builder()
                            .nodes(NODES)
                            .configure(
                                    config -> config.intervals(isWan ? GossipIntervals.wan() : GossipIntervals.lan()))
                            .toleratedPause(Duration.ofMillis(toleratedMs)),
                    seed);
            cluster.pause("n7");
            cluster.run(Duration.ofMillis(stillMs));
            cluster.resume("n7");
            cluster.run(Duration.ofSeconds(5));
            missed += failures(cluster);
        }
        assertEquals(isMissed, missed > 0, "missed " + missed);
    }

    static void rejectAllTo(final VirtualCluster cluster, final String id) {
        for (final VirtualNode node : cluster.nodes()) {
            if (!node.id().equals(NodeId.of(id))) {
                cluster.rejectStreams(node.id().value(), id);
            }
        }
    }

    /** Its successor must neither inherit the evidence nor be missed when it dies, too. */
    @ParameterizedTest(name = "after {0} ms")
    @ValueSource(longs = {10, 60, 110, 200, 700})
    @Tag("long")
    void shouldTellALifeFromTheOneBeforeAtTheSameAddress(final long ms) {
        for (final long seed : SEEDS) {
            final VirtualCluster cluster = acquainted(VirtualCluster.builder().nodes(16), seed);
            cluster.crash("n7");
            cluster.run(Duration.ofMillis(ms));
            cluster.restart("n7");
            awaitStatus(cluster, "n7", NodeStatus.UP, 60);
            cluster.run(ACQUAINTANCE);
            final Generation second = cluster.node("n7").node().generation();
            assertEquals(
                    0,
                    cluster.nodes().stream()
                            .flatMap(node -> node.events().stream())
                            .filter(seen -> seen.event() instanceof GossipEvent.MemberFailed failed
                                    && failed.incarnation().generation().equals(second))
                            .count(),
                    "seed " + seed);
            cluster.crash("n7");
            assertWithin(Duration.ofMillis(500), untilDown(cluster, "n7"), seed);
        }
    }

    /** Who doubts itself is slow to probe, but not to see what is in front of it. */
    @Test
    void shouldFindAKilledProcessAsSoonWhenObserversDoubtThemselves() {
        final VirtualCluster cluster = acquainted(VirtualCluster.builder().nodes(16), 1);
        for (int i = 0; i < 12; i++) {
            cluster.nodes().forEach(node -> cluster.pause(node.id().value()));
            cluster.run(Duration.ofMillis(1_900));
            cluster.nodes().forEach(node -> cluster.resume(node.id().value()));
            cluster.run(Duration.ofMillis(20));
        }
        for (final VirtualNode node : cluster.nodes()) {
            // The worst is 8; one of its probes may have been answered by now.
            assertTrue(node.node().counters().value(NodeCounter.LOCAL_HEALTH) >= 7, "at " + node.id());
        }
        cluster.crash("n7");
        assertWithin(Duration.ofMillis(500), untilDown(cluster, "n7"), 1);
    }

    /** All look at a member that two accuse, and hear that it is there after all. */
    @Test
    @Tag("long")
    void shouldCostFewPacketsWhenAMemberIsAccusedAndAnswers() {
        final int nodes = NODES;
        final VirtualCluster cluster = acquainted(VirtualCluster.builder().nodes(nodes), 1);
        final Duration span = Duration.ofSeconds(5);
        final long begin = cluster.totalTraffic(Lane.BEST_EFFORT).packetsSent();
        cluster.run(span);
        final long idle = cluster.totalTraffic(Lane.BEST_EFFORT).packetsSent() - begin;
        cluster.pause("n7");
        cluster.await(
                "all suspect it",
                () -> cluster.nodes().stream()
                        .filter(VirtualNode::isLive)
                        .allMatch(node -> node.node().counters().value(NodeCounter.SUSPICIONS) > 0),
                LIMIT);
        cluster.resume("n7");
        cluster.run(span);
        final long more = cluster.totalTraffic(Lane.BEST_EFFORT).packetsSent() - begin - 2 * idle;
        System.out.println("packets for a false accusation, a node: " + more / nodes);
        assertTrue(more <= 60L * nodes, "packets=" + more);
        assertEquals(0, failures(cluster));
    }

    /** Comparisons of detectors compare the old rules: then it makes no difference whether there are signs. */
    @ParameterizedTest(name = "local health {0}, suspicion timeouts {1}, buddy {2}")
    @CsvSource({"false, false, false", "false, true, true", "true, false, true", "true, true, false"})
    void shouldLookAtNoSignWithoutAnyPartOfLifeguard(
            final boolean localHealth, final boolean suspicionTimeouts, final boolean buddy) {
        final Lifeguard parts = new Lifeguard(localHealth, suspicionTimeouts, buddy);
        assertEquals(traceOfAFailure(parts, true), traceOfAFailure(parts, false));
        assertNotEquals(traceOfAFailure(Lifeguard.FULL, true), traceOfAFailure(Lifeguard.FULL, false));
    }

    private static long traceOfAFailure(final Lifeguard lifeguard, final boolean givesSigns) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(5)
                .seed(42)
                .lifeguard(lifeguard)
                .givesSigns(givesSigns)
                .start();
        cluster.runTicks(30);
        cluster.crash("n3");
        cluster.runTicks(60);
        return cluster.traceHash();
    }
}
