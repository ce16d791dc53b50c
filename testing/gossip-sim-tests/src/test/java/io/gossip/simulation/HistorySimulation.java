package io.gossip.simulation;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ClusterView;
import io.gossip.MembershipMode;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.NodeUpdate;
import io.gossip.Retention;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualClusterBuilder;
import io.gossip.sim.VirtualNode;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Departed members stop affecting a cluster after their documented time, also on nodes that have joined since. */
class HistorySimulation {
    private static final StoreKey<byte[]> STATE = StoreKey.bytes("state");
    private static final Retention SHORT = new Retention(ofMinutes(2), Duration.ofDays(1), ofMinutes(1));

    private VirtualCluster cluster;

    private static VirtualClusterBuilder nodes(final int count) {
        return VirtualCluster.builder().nodes(count).seed(1).expectedMembers(count);
    }

    private void start(final VirtualClusterBuilder builder) {
        cluster = builder.start();
        cluster.run(ofSeconds(20));
    }

    private ClusterView view(final String id) {
        return cluster.node(id).store().view();
    }

    private boolean holds(final String reader, final String owner) {
        return cluster.node(reader).store().value(NodeId.of(owner), STATE).isPresent();
    }

    /** Starts a node that joins through its predecessor, so that the past reaches it through a chain of joiners. */
    @SuppressWarnings("FutureReturnValueIgnored") // the tests check the view of the joiner
    private void add(final int n, final int valueLength) {
        cluster.add("n" + n)
                .gossiper()
                .joinAsync(List.of(cluster.node("n" + (n - 1)).address()));
        cluster.write("n" + n, STATE, new byte[valueLength]);
        cluster.run(ofSeconds(5));
    }

    private void leave(final int n) {
        cluster.leave("n" + n);
        cluster.run(ofSeconds(5));
    }

    @Test
    @Tag("long")
    void shouldCountOnlyRecentFailuresOnAJoiner() {
        start(nodes(3).forgetFailedAfter(ofMinutes(1)));
        for (int n = 3; n < 8; n++) {
            cluster.crash("n" + (n - 3));
            cluster.run(ofSeconds(30));
            add(n, 1);
            assertEquals(NodeStatus.UP, view("n" + n).selfStatus());
            assertEquals(4, view("n" + n).quorum().members());
            cluster.run(ofSeconds(20));
            assertEquals(4, view("n" + n).quorum().members());
            cluster.run(ofSeconds(15));
            assertEquals(3, view("n" + n).quorum().members());
        }
    }

    @Test
    @Tag("long")
    void shouldRemoveMembersWhenNoNodeLivesAsLongAsTheRetention() {
        start(nodes(3).configure(node -> node.retention(SHORT)));
        for (int n = 3; n <= 15; n++) {
            cluster.run(ofSeconds(20));
            leave(n - 3);
            add(n, 1);
        }
        assertEquals(7, view("n15").members().size());
        assertTrue(holds("n15", "n9"), "it left 100 s ago");
        assertFalse(holds("n15", "n8"), "it left 130 s ago");
    }

    @Test
    @Tag("long")
    void shouldEvictMembersThatLeftWhenMemoryIsFull() {
        assertEviction(StoreLimits.defaults().withMaxMemory(1 << 20));
    }

    @Test
    @Tag("long")
    void shouldEvictMembersThatLeftWhenTheTableIsFull() {
        assertEviction(StoreLimits.defaults().withMaxOwners(6));
    }

    /** All nodes but n0 have the small limits. Of those, n1 stays, and the others are replaced. */
    private void assertEviction(final StoreLimits small) {
        final AtomicReference<StoreLimits> limits = new AtomicReference<>(StoreLimits.defaults());
        start(nodes(1).configure(node -> node.limits(limits.get())));
        limits.set(small);
        for (int n = 1; n <= 20; n++) {
            add(n, 64_000);
            assertTrue(holds("n1", "n" + n) && holds("n" + n, "n1"), "n" + n);
            if (n > 2) {
                leave(n - 1);
            }
        }
        cluster.run(ofSeconds(30));
        final long streamed = cluster.totalTraffic(Lane.RELIABLE).bytesSent();
        cluster.run(ofMinutes(1));

        assertTrue(cluster.totalTraffic(Lane.RELIABLE).bytesSent() - streamed < 64_000, "no record is fetched again");
        for (final String id : List.of("n1", "n20")) {
            assertFalse(holds(id, "n2"), id);
            assertTrue(holds(id, "n18"), id);
            assertEquals("Ready.", cluster.node(id).gossiper().health().summary());
        }
        for (int n = 2; n <= 20; n++) {
            assertTrue(holds("n0", "n" + n), "a peer keeps its copy of n" + n);
        }
        cluster.restart("n2");
        cluster.write("n2", STATE, new byte[64_000]);
        cluster.await("an evicted member returns", () -> holds("n1", "n2"), ofSeconds(10));
    }

    @Test
    @Tag("long")
    void shouldConfirmAFailureAfterARollout() {
        start(nodes(5));
        for (int n = 5; n < 10; n++) {
            add(n, 1);
            leave(n - 5);
        }
        assertTrue(spreadsWithout("n9"));
    }

    @Test
    @Tag("long")
    void shouldConfirmAFailureWhenEarlierOnesHaveExpired() {
        start(nodes(5).forgetFailedAfter(ofSeconds(30)));
        replaceByCrashes();
        assertTrue(spreadsWithout("n9"));
    }

    @Test
    @Tag("long")
    void shouldConfirmAFailureWhenEarlierOnesAreNoLongerDeclared() {
        start(nodes(5).membershipMode(MembershipMode.MANAGED));
        replaceByCrashes();
        final List<VirtualNode> live =
                cluster.nodes().stream().filter(VirtualNode::isLive).toList();
        final Map<NodeId, NodeUpdate> declared = new LinkedHashMap<>();
        live.forEach(node -> declared.put(node.id(), NodeUpdate.member(node.address())));
        live.forEach(node -> node.gossiper().updateCluster(declared));
        cluster.run(ofSeconds(5));
        assertTrue(spreadsWithout("n9"));
    }

    @Test
    void shouldNotConfirmAFailureInAMinorityThatHasDiscountedTheMajority() {
        start(nodes(7).forgetFailedAfter(ofSeconds(30)));
        cluster.partition("n4", "n5", "n6");
        cluster.run(ofMinutes(2));
        assertFalse(spreadsWithout("n6"));
    }

    private void replaceByCrashes() {
        for (int n = 5; n < 10; n++) {
            add(n, 1);
            cluster.crash("n" + (n - 5));
            cluster.run(ofSeconds(45));
        }
    }

    private boolean spreadsWithout(final String silent) {
        cluster.suspend(silent);
        cluster.write("n5", STATE, new byte[2]);
        final CompletableFuture<Boolean> reached =
                cluster.node("n5").messenger().spread(ofSeconds(30)).reached(1);
        cluster.await("a result", reached::isDone, ofMinutes(1));
        return reached.join();
    }

    @Test
    @Tag("long")
    void shouldDiscountAFailureOnTimeWhenItWasRemovedBefore() {
        start(nodes(4).expectedMembers(2).forgetFailedAfter(ofMinutes(4)).configure(node -> node.retention(SHORT)));
        cluster.crash("n2");
        cluster.crash("n3");
        cluster.run(ofSeconds(239));
        assertEquals(4, view("n0").quorum().members());
        cluster.await("a quorum", () -> view("n0").selfStatus() == NodeStatus.UP, ofSeconds(15));
    }

    private void failFourOfSeven(final Duration ago) {
        start(nodes(7).expectedMembers(3).configure(node -> node.retention(SHORT)));
        for (int n = 3; n < 7; n++) {
            cluster.crash("n" + n);
        }
        cluster.run(ago);
    }

    @Test
    void shouldNameRemovedMembersThatPreventAQuorum() {
        failFourOfSeven(ofMinutes(3));
        final String summary = cluster.node("n0").gossiper().health().summary();
        assertTrue(List.of("n3", "n4", "n5", "n6", "forget").stream().allMatch(summary::contains), summary);
    }

    @Test
    @Tag("long")
    void shouldBringAForgetToANodeThatWasCutOff() {
        for (final Duration ago : List.of(ofSeconds(30), ofSeconds(110), ofMinutes(3))) {
            failFourOfSeven(ago);
            cluster.partition("n2");
            for (int n = 3; n < 7; n++) {
                assertTrue(cluster.node("n0").gossiper().forget(NodeId.of("n" + n)));
            }
            cluster.run(ofSeconds(20));
            cluster.heal();
            cluster.await("n2 counts three", () -> view("n2").quorum().members() == 3, ofSeconds(30));
        }
    }

    @Test
    void shouldBringALeaveToANodeThatWasCutOffBeyondTheRetention() {
        start(nodes(4).expectedMembers(3).configure(node -> node.retention(SHORT)));
        cluster.partition("n2");
        leave(3);
        cluster.run(ofMinutes(3));
        cluster.heal();
        cluster.await("n2 counts three", () -> view("n2").quorum().members() == 3, ofSeconds(90));
    }
}
