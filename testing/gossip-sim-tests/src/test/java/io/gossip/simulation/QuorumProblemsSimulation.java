package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.NodeUpdate;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the problems that a node reports when its status alone would mislead the application. */
class QuorumProblemsSimulation {
    private static final Duration SETTLE = Duration.ofSeconds(20);
    private static final Duration SOON = Duration.ofSeconds(3);
    private static final String DIFFER = "members-differ";
    private static final String REGAINED = "quorum-regained";

    private static Map<NodeId, NodeUpdate> first(final VirtualCluster cluster, final int count) {
        final Map<NodeId, NodeUpdate> members = new TreeMap<>();
        cluster.nodes().stream()
                .limit(count)
                .forEach(node -> members.put(node.id(), NodeUpdate.member(node.address())));
        return members;
    }

    private static List<String> reporting(final VirtualCluster cluster, final String code) {
        return cluster.nodes().stream()
                .filter(VirtualNode::isLive)
                .map(node -> node.id().value())
                .filter(id -> Problems.codes(cluster, id).contains(code))
                .toList();
    }

    private static void awaitUp(final VirtualCluster cluster, final String id) {
        cluster.await(
                id + " is UP", () -> cluster.node(id).store().selfStatus() == NodeStatus.UP, Duration.ofMinutes(10));
    }

    @Test
    void shouldNameTheSettingWhileAnOpenNodeHasADeclaration() {
        final VirtualCluster cluster = VirtualCluster.builder().nodes(3).start();
        cluster.node("n0").gossiper().updateCluster(first(cluster, 3));
        cluster.run(Duration.ofMinutes(3));

        assertTrue(Problems.text(cluster, "n0", "declaration-ignored").contains("set membershipMode to MANAGED"));
        cluster.node("n0").gossiper().updateCluster(Map.of());
        cluster.run(Duration.ofMillis(10));
        assertEquals(List.of(), Problems.codes(cluster, "n0"));
    }

    /** The added members start with the new list, while the others keep the old one. */
    private static VirtualCluster halfScaled(final int before, final int after) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(before)
                .membershipMode(MembershipMode.MANAGED)
                .start();
        cluster.run(SETTLE);
        for (int i = before; i < after; i++) {
            cluster.add("n" + i);
        }
        for (int i = before - 1; i < after; i++) {
            cluster.node("n" + i).gossiper().updateCluster(first(cluster, after));
        }
        cluster.run(SOON);
        return cluster;
    }

    @ParameterizedTest
    @CsvSource({"3, 4, false", "3, 5, true", "4, 6, false", "4, 7, true", "31, 32, false", "31, 33, true"})
    @Tag("long")
    void shouldReportDeclarationsOnlyIfTheyAllowTwoMajorities(
            final int before, final int after, final boolean isUnsafe) {
        final VirtualCluster cluster = halfScaled(before, after);

        assertEquals(isUnsafe, reporting(cluster, DIFFER).contains("n" + (after - 1)));
        assertEquals(isUnsafe, !reporting(cluster, DIFFER).isEmpty());
    }

    @Test
    @Tag("long")
    void shouldReportDifferentDeclarationsThroughAPartitionUntilTheyAreEqual() {
        final VirtualCluster cluster = halfScaled(3, 5);
        assertTrue(Problems.text(cluster, "n0", DIFFER).contains("membersHere=3 membersThere=5"));

        cluster.partition("n0", "n1");
        cluster.run(Duration.ofMinutes(10));
        assertEquals(List.of("n0", "n1", "n2", "n3", "n4"), reporting(cluster, DIFFER));

        cluster.heal();
        cluster.nodes().forEach(node -> node.gossiper().updateCluster(first(cluster, 5)));
        cluster.await("no node reports it", () -> reporting(cluster, DIFFER).isEmpty(), Duration.ofMinutes(2));
    }

    private static VirtualCluster longInAgreement(final long seed) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(21)
                .seed(seed)
                .membershipMode(MembershipMode.MANAGED)
                .start();
        cluster.run(Duration.ofMinutes(6));
        return cluster;
    }

    private static void declareTwoMore(final VirtualCluster cluster, final Predicate<String> isChanged) {
        final Map<NodeId, NodeUpdate> members = first(cluster, 21);
        members.put(NodeId.of("x0"), NodeUpdate.member(new NodeAddress("x0", VirtualCluster.PORT)));
        members.put(NodeId.of("x1"), NodeUpdate.member(new NodeAddress("x1", VirtualCluster.PORT)));
        cluster.nodes().stream()
                .filter(node -> isChanged.test(node.id().value()))
                .forEach(node -> node.gossiper().updateCluster(members));
    }

    @Test
    @Tag("long")
    void shouldFindTheOneMemberThatMissedAChangeAfterALongAgreement() {
        for (final long seed : Seeds.few(1)) {
            final VirtualCluster cluster = longInAgreement(seed);

            declareTwoMore(cluster, id -> !id.equals("n20"));

            cluster.await("n20 reports it", () -> reporting(cluster, DIFFER).contains("n20"), SOON);
        }
    }

    /** Both sides are larger than a sample, and the partition lasts until their comparisons have become rare again. */
    @Test
    @Tag("long")
    void shouldFindAChangeDuringAPartitionSoonAfterItHasHealed() {
        for (final long seed : Seeds.few(1)) {
            final VirtualCluster cluster = longInAgreement(seed);
            final List<String> island =
                    IntStream.range(0, 10).mapToObj(i -> "n" + i).toList();
            cluster.partition(island.toArray(String[]::new));
            cluster.run(Duration.ofMinutes(1));
            declareTwoMore(cluster, island::contains);
            cluster.run(Duration.ofMinutes(6));

            cluster.heal();
            cluster.await("all are back", cluster.views()::allSeeTheLive, Duration.ofMinutes(3));

            cluster.await(
                    "a member reports it", () -> !reporting(cluster, DIFFER).isEmpty(), SOON.plusSeconds(10));
        }
    }

    private static VirtualCluster partitioned(final int size) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(size)
                .expectedMembers(3)
                .forgetFailedAfter(Duration.ofMinutes(5))
                .start();
        cluster.run(SETTLE);
        cluster.partition("n0", "n1");
        cluster.run(SETTLE);
        return cluster;
    }

    @Test
    void shouldReportAQuorumThatReplacementsRestoreUntilTheMissingReturn() {
        final VirtualCluster cluster = partitioned(3);
        cluster.add("n3");
        cluster.add("n4");
        awaitUp(cluster, "n2");

        assertEquals("n2", reporting(cluster, REGAINED).get(0), "n0 and n1 have kept their majority");
        assertTrue(Problems.text(cluster, "n2", REGAINED).contains("without 2 of its 3 former members"));
        cluster.heal();
        cluster.await("the problem ends", () -> reporting(cluster, REGAINED).isEmpty(), Duration.ofMinutes(2));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void shouldReportAQuorumThatForgettingRestoresForFifteenMinutes(final boolean isExplicit) {
        final VirtualCluster cluster = partitioned(5);
        if (isExplicit) {
            List.of("n2", "n3", "n4")
                    .forEach(id -> cluster.node("n0").gossiper().forget(NodeId.of(id)));
        }
        awaitUp(cluster, "n0");
        cluster.run(Duration.ofMinutes(14));

        assertEquals(List.of("n0", "n1"), reporting(cluster, REGAINED));
        cluster.run(Duration.ofMinutes(2));
        assertEquals(List.of(), reporting(cluster, REGAINED));
    }

    @Test
    void shouldReportNothingWhenThePartitionHealsOrMembersLeaveGracefully() {
        final VirtualCluster cluster = partitioned(3);
        cluster.heal();
        awaitUp(cluster, "n2");
        assertEquals(List.of(), reporting(cluster, REGAINED));

        cluster.run(Duration.ofMinutes(2));
        cluster.leave("n1");
        cluster.leave("n2");
        cluster.run(SETTLE);
        assertEquals(
                NodeStatus.SUSPECT_NOT_IN_QUORUM, cluster.node("n0").store().selfStatus());
        cluster.add("n3");
        awaitUp(cluster, "n0");
        assertEquals(List.of(), reporting(cluster, REGAINED));
    }

    private static long downCount(final VirtualCluster cluster, final String id) {
        return cluster.node(id).node().counters().value(NodeCounter.DOWN_DURING_PAUSE);
    }

    @ParameterizedTest
    @CsvSource({"2, 5, false", "3, 4, false", "5, 4, false", "5, 30, false", "5, 10, true", "24, 4, false"})
    @Tag("long")
    void shouldTellAPausedMemberThatItWasDown(final int size, final int seconds, final boolean isSuspended) {
        for (final long seed : Seeds.few(3)) {
            final VirtualCluster cluster =
                    VirtualCluster.builder().nodes(size).seed(seed).start();
            cluster.run(SETTLE);
            for (int round = 1; round <= 2; round++) {
                pause(cluster, Duration.ofSeconds(seconds), isSuspended);
                cluster.run(SOON);

                assertTrue(Problems.text(cluster, "n0", "declared-down").contains("toleratedPause"));
                assertEquals(List.of("n0"), reporting(cluster, "declared-down"));
                cluster.run(Duration.ofSeconds(65));
                assertEquals(List.of(), reporting(cluster, "declared-down"));
                assertEquals(round, downCount(cluster, "n0"));
            }
        }
    }

    private static void pause(final VirtualCluster cluster, final Duration span, final boolean isSuspended) {
        if (isSuspended) {
            cluster.suspend("n0");
        } else {
            cluster.pause("n0");
        }
        cluster.run(span);
        assertTrue(cluster.views().allSee("n0", NodeStatus.DOWN));
        if (isSuspended) {
            cluster.wake("n0");
        } else {
            cluster.resume("n0");
        }
    }

    @Test
    void shouldNotBlameAPauseThatWasToleratedOrAPartition() {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(5)
                .toleratedPause(Duration.ofSeconds(8))
                .start();
        cluster.run(SETTLE);
        cluster.pause("n0");
        cluster.run(Duration.ofSeconds(4));
        cluster.resume("n0");
        cluster.run(SETTLE);
        cluster.partition("n0", "n1");
        cluster.run(Duration.ofMinutes(1));
        cluster.heal();

        assertFalse(cluster.runUntil(
                        () -> downCount(cluster, "n0") + downCount(cluster, "n4") > 0, Duration.ofMinutes(1))
                .isPresent());
    }
}
