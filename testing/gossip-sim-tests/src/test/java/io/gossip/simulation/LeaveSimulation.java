package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.Topic;
import io.gossip.core.node.GossipNode;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualClusterBuilder;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A graceful leave replicates the last writes, and its result is what the members have confirmed. */
class LeaveSimulation {
    private static final NodeId LEAVER = NodeId.of("n0");
    private static final Topic<String> TOPIC = Topic.utf8("topic");
    private static final StoreKey<String> KEY = StoreKey.utf8("key");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Three gossip rounds, for which a leaving node stays in any case, and half a round. */
    private static final Duration USUAL_TIME = Duration.ofMillis(700);

    private VirtualCluster cluster;
    private Duration took;

    private static VirtualClusterBuilder nodes(final int count) {
        return VirtualCluster.builder().nodes(count).expectedMembers(1);
    }

    private void start(final VirtualClusterBuilder builder) {
        cluster = builder.start();
        cluster.await("all see all", cluster.views()::allSeeTheLive, Duration.ofMinutes(1));
        cluster.run(Duration.ofSeconds(12));
    }

    private boolean stop(final Duration timeout) {
        final Duration begin = cluster.elapsed();
        final boolean isConfirmed = cluster.node("n0").gossiper().stop(timeout);
        took = cluster.elapsed().minus(begin);
        return isConfirmed;
    }

    private List<VirtualNode> peers() {
        return cluster.nodes().stream()
                .filter(node -> node.isLive() && !node.id().equals(LEAVER))
                .toList();
    }

    /** Returns the leaves and failures of the leaving node that a peer has reported. */
    private static List<Class<?>> ends(final VirtualNode peer) {
        return peer.events().stream()
                .map(observed -> observed.event())
                .filter(event -> event.node().equals(LEAVER))
                .filter(event -> event instanceof GossipEvent.MemberLeft || event instanceof GossipEvent.MemberFailed)
                .<Class<?>>map(Object::getClass)
                .toList();
    }

    private void assertAllSawALeave() {
        peers().forEach(peer -> assertEquals(List.of(GossipEvent.MemberLeft.class), ends(peer), peer.toString()));
    }

    private void assertUsualTime() {
        assertTrue(took.compareTo(USUAL_TIME) <= 0, took.toString());
    }

    private void cutOutgoing() {
        peers().forEach(peer -> cluster.cut("n0", peer.id().value()));
    }

    @ParameterizedTest
    @CsvSource({"3, 40, 10, 200, 0", "3, 40, 1, 3000, 0", "3, 150, 60, 1000, 0", "12, 40, 30, 200, 0.1"})
    void shouldDeliverTheLastEvents(
            final int size, final int oneWayMs, final int count, final int length, final double loss) {
        start(nodes(size).link(LinkModel.fixed(Duration.ofMillis(oneWayMs)).withLoss(loss)));
        final List<String> delivered = new ArrayList<>();
        peers().forEach(peer -> peer.messenger().subscribe(TOPIC, message -> delivered.add(message.value())));
        for (int i = 0; i < count; i++) {
            cluster.node("n0").messenger().publish(TOPIC, "x".repeat(length));
        }

        assertTrue(stop(TIMEOUT));

        assertEquals((size - 1) * count, delivered.size());
        assertAllSawALeave();
    }

    @ParameterizedTest
    @CsvSource({"2, 1000, 8", "2, 1000, 1000", "3, 1000, 1000", "3, 10000, 8", "3, 10000, 1000"})
    @Tag("long")
    void shouldReplicateTheLastWrites(final int size, final int keys, final int length) {
        start(nodes(size).storeLimits(StoreLimits.defaults().withMaxKeysPerOwner(10_000)));
        final String value = "x".repeat(length);
        for (int i = 0; i < keys; i++) {
            cluster.node("n0").store().updateSelf(StoreKey.utf8("key-" + i), value);
        }

        assertTrue(stop(Duration.ofSeconds(2)));

        assertTrue(cluster.views().allHold("n0", StoreKey.utf8("key-" + (keys - 1)), value));
    }

    @ParameterizedTest
    @CsvSource({"2, false", "2, true", "3, false", "5, true"})
    void shouldReturnFalseWhenEveryOutgoingPacketIsDropped(final int size, final boolean writes) {
        start(nodes(size));
        cutOutgoing();
        if (writes) {
            cluster.write("n0", KEY, "last");
        }

        assertFalse(stop(TIMEOUT));
    }

    @Test
    void shouldReturnFalseWhenThePeersAreSuspectedAlreadyBecauseThisNodeIsCutOff() {
        start(nodes(2));
        cutOutgoing();
        cluster.await(
                "n0 suspects n1",
                () -> cluster.node("n0")
                        .store()
                        .view()
                        .members()
                        .get(NodeId.of("n1"))
                        .suspected(),
                TIMEOUT);

        assertFalse(stop(TIMEOUT));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5})
    void shouldReturnFalseWhenThePeersAreDownAlreadyBecauseThisNodeIsCutOff(final int size) {
        start(nodes(size));
        cluster.partition("n0");
        cluster.run(Duration.ofSeconds(40));
        assertEquals(1, cluster.node("n0").store().view().up().size());
        cluster.write("n0", KEY, "last");

        assertFalse(stop(TIMEOUT));

        assertUsualTime();
    }

    @Test
    void shouldReturnTrueWhenTheOnlyPeerIsKnownToHaveCrashed() {
        start(nodes(2));
        cluster.crash("n1");
        cluster.run(TIMEOUT);

        assertTrue(stop(TIMEOUT));
    }

    @Test
    @Tag("long")
    void shouldNotWaitForTheTimeoutWhenAPeerFreezesAfterConfirmingTheWrites() {
        start(nodes(30));
        cluster.write("n0", KEY, "last");
        // The check of n2 keeps the leave in its first step until n1 has frozen too.
        cluster.pause("n2");
        cluster.node("n3").runAfter(Duration.ofMillis(100), () -> cluster.pause("n1"));

        assertTrue(stop(TIMEOUT));

        assertTrue(took.compareTo(USUAL_TIME.multipliedBy(2)) <= 0, took.toString());
    }

    @Test
    void shouldNotConfirmASpreadWhenAllMembersFailBecauseThisNodeIsCutOff() {
        start(nodes(2));
        cutOutgoing();
        cluster.write("n0", KEY, "last");
        final CompletableFuture<Boolean> reached =
                cluster.node("n0").messenger().spread(Duration.ofMinutes(1)).reached(1);

        cluster.await("the result", reached::isDone, Duration.ofMinutes(2));

        assertFalse(reached.join());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void shouldSucceedWhenAnOutageEndsWithinTheTimeout(final int size) {
        start(nodes(size));
        cutOutgoing();
        cluster.write("n0", KEY, "last");
        cluster.node("n1")
                .runAfter(
                        Duration.ofSeconds(1),
                        () -> peers().forEach(
                                        peer -> cluster.mend("n0", peer.id().value())));

        assertTrue(stop(TIMEOUT));

        assertTrue(cluster.views().allHold("n0", KEY, "last"));
    }

    @Test
    void shouldGetTheConfirmationThroughAnotherMemberWhenOneLinkIsCut() {
        start(nodes(4));
        cluster.cut("n0", "n1");
        cluster.write("n0", KEY, "last");

        assertTrue(stop(TIMEOUT));

        assertTrue(cluster.views().allHold("n0", KEY, "last"));
        assertAllSawALeave();
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 2_000})
    void shouldAnnounceTheLeaveWhenTheWritesTakeLongerThanTheTimeout(final int timeoutMs) {
        start(nodes(3).configure(config -> config.byteBudget(100_000)));
        for (int i = 0; i < 200; i++) {
            cluster.node("n0").store().updateSelf(StoreKey.bytes("key-" + i), new byte[50_000]);
        }

        assertFalse(stop(Duration.ofMillis(timeoutMs)));

        assertTrue(took.toMillis() <= timeoutMs + 10, took.toString());
        assertAllSawALeave();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 10, 40})
    @Tag("long")
    void shouldTakeTheUsualTimeWhenAllIsWell(final int size) {
        start(nodes(size));
        cluster.write("n0", KEY, "last");

        assertTrue(stop(TIMEOUT));

        assertUsualTime();
        assertAllSawALeave();
    }

    @ParameterizedTest
    @CsvSource({"2, false", "3, false", "20, false", "3, true", "20, true"})
    @Tag("long")
    void shouldTakeTheUsualTimeWhenAPeerHasJustCrashed(final int size, final boolean isSilent) {
        start(nodes(size));
        if (isSilent) {
            cluster.pause("n1");
        } else {
            cluster.crash("n1");
        }
        cluster.write("n0", KEY, "last");

        assertTrue(stop(TIMEOUT));

        assertUsualTime();
        assertAllSawALeave();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 30})
    void shouldTakeTheUsualTimeWhenAllLeaveTogether(final int spacingMs) {
        start(nodes(10));
        final List<GossipNode> nodes =
                cluster.nodes().stream().map(VirtualNode::node).toList();
        for (int i = 0; i < nodes.size(); i++) {
            cluster.write("n" + i, KEY, "last");
            cluster.leave("n" + i);
            cluster.run(Duration.ofMillis(spacingMs));
        }

        cluster.run(USUAL_TIME);

        assertTrue(nodes.stream().allMatch(GossipNode::isLeaveConfirmed));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5})
    void shouldReportALeaveWhenAProcessExitsAfterGivingNotice(final int size) {
        start(nodes(size));
        final VirtualNode node = cluster.node("n0");
        node.runAfter(Duration.ZERO, () -> node.node().giveNotice(node.nanoTime()));
        cluster.run(TIMEOUT);
        assertTrue(cluster.views().allSee("n0", NodeStatus.UP));

        cluster.crash("n0");
        cluster.run(TIMEOUT);

        assertAllSawALeave();
        assertEquals(NodeStatus.UP, cluster.node("n1").store().selfStatus());
    }

    @Test
    void shouldReportAFailureWhenAMemberThatGaveNoticeMayOnlyBeCutOff() {
        start(nodes(2));
        final VirtualNode node = cluster.node("n0");
        node.runAfter(Duration.ZERO, () -> node.node().giveNotice(node.nanoTime()));
        cluster.run(Duration.ofSeconds(1));

        cluster.partition("n0");
        cluster.run(Duration.ofSeconds(30));

        assertEquals(List.of(GossipEvent.MemberFailed.class), ends(cluster.node("n1")));
    }

    @Test
    void shouldReturnFalseWhenNoSeedWasEverReached() {
        start(nodes(3));
        cluster.crash("n2");
        cluster.partition("n2");
        cluster.restart("n2");
        cluster.run(TIMEOUT);

        assertFalse(cluster.node("n2").gossiper().stop(TIMEOUT));
    }

    @Test
    void shouldReturnTrueAtOnceWhenTheNodeIsItsOwnOnlySeed() {
        start(nodes(1));

        assertTrue(stop(TIMEOUT));
        assertUsualTime();
    }

    @ParameterizedTest
    @CsvSource({"5, 0, 0", "5, 2, 0", "5, 40, 0", "5, 40, 100", "4, 40, 0"})
    void shouldReturnFalseWhenTwoThatAreCutOffLeaveTogether(final int size, final int cutOffS, final int spacingMs) {
        start(nodes(size));
        cluster.partition("n0", "n1");
        cluster.run(Duration.ofSeconds(cutOffS));
        final GossipNode first = cluster.node("n1").node();
        cluster.write("n0", KEY, "last");
        cluster.leave("n1");
        cluster.run(Duration.ofMillis(spacingMs));

        assertFalse(stop(TIMEOUT));
        cluster.run(TIMEOUT);
        assertFalse(first.isLeaveConfirmed());
    }

    @Test
    void shouldReturnTrueWhenAllButAFrozenMemberLeaveTogether() {
        start(nodes(5));
        cluster.pause("n4");
        List.of("n1", "n2", "n3").forEach(cluster::leave);

        assertTrue(stop(TIMEOUT));
        assertUsualTime();
    }
}
