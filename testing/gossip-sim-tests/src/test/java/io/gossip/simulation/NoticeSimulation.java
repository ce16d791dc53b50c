package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ClusterDomainState;
import io.gossip.GossipEvent;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.Question;
import io.gossip.QuorumProvider;
import io.gossip.Retention;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualClusterBuilder;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node gives notice of its leave, and then stays a member for as long as its application needs to shut down. */
class NoticeSimulation {
    private static final NodeId CLOSING = NodeId.of("n0");
    private static final StoreKey<String> KEY = StoreKey.utf8("key");
    private static final Question<String, String> QUESTION = Question.utf8("question");
    private static final Duration SETTLE = ofSeconds(10);

    private VirtualCluster cluster;

    private static VirtualClusterBuilder nodes(final int count) {
        return VirtualCluster.builder().nodes(count).expectedMembers(1);
    }

    private void start(final VirtualClusterBuilder builder) {
        cluster = builder.start();
        awaitAllUp();
        cluster.run(SETTLE);
    }

    private void awaitAllUp() {
        cluster.await("all see all", cluster.views()::allSeeTheLive, ofMinutes(2));
    }

    private static List<String> ids(final int from, final int toExclusive) {
        return IntStream.range(from, toExclusive).mapToObj(index -> "n" + index).toList();
    }

    private void giveNotice(final List<String> ids) {
        ids.forEach(id -> cluster.node(id).giveNotice());
    }

    private void assertKillIsALeaveFor(final String observer) {
        cluster.crash("n0");
        cluster.run(SETTLE);
        assertTrue(cluster.node(observer).hasLeft(CLOSING));
    }

    private boolean isUp(final String id) {
        return cluster.node(id).store().selfStatus() == NodeStatus.UP;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 25})
    void shouldKeepTheQuorumOfTheNewMembersWhenTheyJoinAfterTheNotice(final int delayS) {
        start(nodes(3).expectedMembers(3));
        giveNotice(ids(0, 3));
        cluster.run(ofSeconds(delayS));
        ids(3, 6).forEach(cluster::add);
        awaitAllUp();
        cluster.run(ofMillis(100));

        ids(0, 3).forEach(cluster::crash);
        cluster.run(SETTLE);

        for (final String id : ids(3, 6)) {
            assertTrue(isUp(id), id);
            assertTrue(cluster.events(id).stream().noneMatch(seen -> seen.event() instanceof GossipEvent.MemberFailed));
        }
    }

    @Test
    void shouldRepeatTheNoticeWhenAMemberRestarts() {
        start(nodes(2));
        giveNotice(ids(0, 1));
        cluster.run(SETTLE);
        cluster.crash("n1");
        cluster.restart("n1");
        cluster.run(SETTLE);

        assertKillIsALeaveFor("n1");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 30})
    void shouldRepeatTheNoticeWhenAMemberWasUnreachableAtFirst(final int outageS) {
        start(nodes(2));
        cluster.partition("n0");
        giveNotice(ids(0, 1));
        cluster.run(ofSeconds(outageS));
        cluster.heal();
        cluster.run(SETTLE);
        awaitAllUp();

        assertKillIsALeaveFor("n1");
    }

    @Test
    void shouldRepeatTheNoticeWhenTheNodeReturnsInANewGeneration() {
        start(nodes(3));
        giveNotice(ids(0, 1));
        cluster.run(SETTLE);
        cluster.pause("n0");
        cluster.await("n0 seems to have left", () -> cluster.node("n1").hasLeft(CLOSING), ofMinutes(1));
        cluster.resume("n0");
        awaitAllUp();
        cluster.run(SETTLE);

        assertKillIsALeaveFor("n1");
    }

    /** The member admits the new generation only when that has answered its ping. The record and the notice need no ping. */
    @Test
    void shouldKeepTheNoticeWhenItPrecedesTheAdmissionOfItsGeneration() {
        start(nodes(3).seedNodes(3));
        assertTrue(cluster.node("n0").gossiper().stop(SETTLE));
        cluster.cut("n1", "n0");
        cluster.restart("n0");
        cluster.write("n0", KEY, "again");
        giveNotice(ids(0, 1));
        cluster.run(ofSeconds(2));
        cluster.mend("n1", "n0");
        awaitAllUp();
        cluster.run(SETTLE);

        // The other member would report the leave too.
        cluster.crash("n2");
        cluster.run(SETTLE);

        assertKillIsALeaveFor("n1");
    }

    @Test
    void shouldRepeatTheNoticeWhenTheEarlierGenerationIsRemovedBeforeTheAdmission() {
        final Retention retention = new Retention(ofSeconds(20), ofMinutes(1), ofSeconds(5));
        start(nodes(3).seedNodes(1).configure(config -> config.retention(retention)));
        assertTrue(cluster.node("n2").gossiper().stop(SETTLE));
        cluster.run(ofSeconds(13));
        // The backoff of the validation outlasts the retention.
        restartAndFailTheValidationByN1();
        giveNotice(ids(2, 3));
        cluster.run(SETTLE);
        awaitAllUp();
        cluster.run(SETTLE);
        // The other member would report the leave too.
        cluster.crash("n0");
        cluster.run(SETTLE);

        cluster.crash("n2");
        cluster.run(SETTLE);

        assertTrue(cluster.node("n1").hasLeft(NodeId.of("n2")));
    }

    /** A member must hold the writes of a leaving node, but need not have admitted its generation. */
    @Test
    void shouldNotWaitInALeaveForAMemberThatHasNotAdmittedTheNodeYet() {
        start(nodes(3).seedNodes(1));
        assertTrue(cluster.node("n2").gossiper().stop(SETTLE));
        restartAndFailTheValidationByN1();
        cluster.run(ofSeconds(1));
        final Duration before = cluster.elapsed();

        assertTrue(cluster.node("n2").gossiper().stop(ofSeconds(30)));

        assertTrue(cluster.elapsed().minus(before).compareTo(ofSeconds(2)) < 0);
    }

    private void restartAndFailTheValidationByN1() {
        cluster.cut("n1", "n2");
        cluster.restart("n2");
        cluster.write("n2", KEY, "again");
        cluster.run(ofMillis(100));
        cluster.pause("n2");
        cluster.run(ofMillis(2_500));
        cluster.resume("n2");
        cluster.mend("n1", "n2");
    }

    /** Packets of the remote members still arrive, so their checks last longer than the suspicion of the local one. */
    @Test
    void shouldReportAFailureWhenALocalMemberWithANoticeAndARemoteMajorityCannotHearThisNode() {
        cluster = nodes(7).start();
        ids(3, 7).forEach(id -> cluster.link(id, LinkModel.fixed(ofMillis(20))));
        awaitAllUp();
        giveNotice(ids(0, 1));
        cluster.run(ofMinutes(1));

        for (final String id : List.of("n0", "n3", "n4", "n5", "n6")) {
            cluster.cut("n1", id);
            cluster.cut("n2", id);
        }
        cluster.run(ofSeconds(30));

        assertFalse(cluster.node("n1").hasLeft(CLOSING));
        assertFalse(cluster.node("n2").hasLeft(CLOSING));
    }

    /** A node holds connections to only three members, and finds the ports of the others closed after it has declared them DOWN. */
    @Test
    void shouldRegainTheQuorumWhenAllOtherMembersAreKilledAfterTheirNotice() {
        start(nodes(8));
        giveNotice(ids(0, 7));
        cluster.run(SETTLE);

        ids(0, 7).forEach(cluster::crash);

        cluster.await(
                "all have left",
                () -> ids(0, 7).stream().allMatch(id -> cluster.node("n7").hasLeft(NodeId.of(id))),
                ofMinutes(3));
        cluster.await("n7 is UP", () -> isUp("n7"), SETTLE);
    }

    @Test
    void shouldSendTheNoticeWhenTheNodeGoesOnlineAfterIt() {
        cluster = nodes(2).configure(config -> config.quorumProvider(QuorumProvider.failureDomains()))
                .beforeStart((all, node) -> {
                    node.updateSelfClusterDomain("site");
                    node.updateClusterDomainsActiveMap(Map.of("site", ClusterDomainState.INACTIVE));
                })
                .start();
        giveNotice(ids(0, 1));
        cluster.run(SETTLE);
        assertFalse(cluster.node("n0").node().takesPart());
        for (final VirtualNode node : cluster.nodes()) {
            node.gossiper().updateClusterDomainsActiveMap(Map.of("site", ClusterDomainState.ACTIVE));
        }
        awaitAllUp();
        cluster.run(SETTLE);

        assertKillIsALeaveFor("n1");
    }

    @Test
    void shouldReportAFailureWhenOnlyAnEarlierProcessGaveNotice() {
        start(nodes(2));
        giveNotice(ids(0, 1));
        cluster.run(SETTLE);
        cluster.crash("n0");
        cluster.restart("n0");
        cluster.run(SETTLE);
        awaitAllUp();

        cluster.crash("n0");
        cluster.run(SETTLE);

        assertEquals(NodeStatus.DOWN, cluster.node("n1").node().status(CLOSING));
        assertFalse(cluster.node("n1").hasLeft(CLOSING));
    }

    @Test
    void shouldCountWriteAndAnswerAsBeforeWhenItHasGivenNotice() {
        start(nodes(2));
        cluster.node("n0").messenger().answer(QUESTION, asked -> asked.answer("served"));
        giveNotice(ids(0, 1));
        cluster.run(SETTLE);

        cluster.write("n0", KEY, "late");
        final CompletableFuture<String> answer = cluster.node("n1").messenger().ask(CLOSING, QUESTION, "", SETTLE);
        cluster.run(ofMillis(100));

        assertEquals("served", answer.getNow("none"));
        assertTrue(cluster.views().allHold("n0", KEY, "late"));
        assertTrue(isUp("n0") && isUp("n1"));
        assertEquals(2, cluster.node("n1").store().view().quorum().up());
        assertTrue(cluster.node("n0").gossiper().stop(SETTLE));
    }

    @Test
    void shouldSendNothingMoreWhenAllMembersHaveTheNotice() {
        start(nodes(3));
        final long before = packetsInAMinute();
        giveNotice(ids(0, 1));
        cluster.run(ofSeconds(1));

        final long after = packetsInAMinute();

        // A notice that is repeated to one member at each tick would add 300 requests and their replies.
        assertTrue(after < before + 100, "before=" + before + " after=" + after);
    }

    @Test
    void shouldLetWritesLingerAsBeforeWhenItHasGivenNotice() {
        start(nodes(8).writeLinger(ofMillis(50)));
        final long before = packetsForASecondOfWrites();
        giveNotice(ids(0, 8));
        cluster.run(ofSeconds(1));

        final long after = packetsForASecondOfWrites();

        assertTrue(after < before * 5 / 4, "before=" + before + " after=" + after);
    }

    private long packetsForASecondOfWrites() {
        final long before = cluster.totalTraffic(Lane.BEST_EFFORT).packetsSent();
        for (int i = 0; i < 400; i++) {
            cluster.write("n" + i % 8, KEY, "value " + cluster.elapsed());
            cluster.run(Duration.ofNanos(2_500_000));
        }
        return cluster.totalTraffic(Lane.BEST_EFFORT).packetsSent() - before;
    }

    private long packetsInAMinute() {
        final long before = cluster.totalTraffic(Lane.BEST_EFFORT).packetsSent();
        cluster.run(ofMinutes(1));
        return cluster.totalTraffic(Lane.BEST_EFFORT).packetsSent() - before;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 40})
    void shouldNotConfirmALeaveWhenTheMajorityGaveNoticeAndIsUnreachable(final int cutOffS) {
        start(nodes(5));
        giveNotice(ids(2, 5));
        cluster.run(SETTLE);
        cluster.partition("n0", "n1");
        cluster.run(ofSeconds(cutOffS));
        cluster.write("n0", KEY, "last");
        cluster.leave("n1");

        assertFalse(cluster.node("n0").gossiper().stop(SETTLE));
    }

    static Stream<Arguments> partitions() {
        return LongStream.of(Seeds.dear(2, 12))
                .boxed()
                .flatMap(seed -> Stream.of(
                                List.of(3, 1),
                                List.of(4, 2),
                                List.of(5, 2),
                                List.of(6, 3),
                                List.of(9, 4),
                                List.of(16, 7))
                        .map(sizes -> Arguments.of(sizes.get(0), sizes.get(1), seed)));
    }

    /** All members have given notice, and {@code expectedMembers} is 1, so each false leave shrinks the quorum. */
    @ParameterizedTest
    @MethodSource("partitions")
    @Tag("long")
    void shouldNeverHaveTwoQuorumsWhenAPartitionDropsPackets(final int size, final int minority, final long seed) {
        start(nodes(size).seed(seed));
        giveNotice(ids(0, size));
        cluster.run(ofMillis(1_000 + 137 * seed % 1_000));

        cluster.partition(ids(0, minority).toArray(String[]::new));
        // The time within which quorum.md promises that a minority is no longer UP.
        cluster.run(ofSeconds(30));

        assertTrue(cluster.runUntil(() -> ids(0, minority).stream().anyMatch(this::isUp), ofSeconds(30))
                .isEmpty());
        for (final String id : ids(minority, size)) {
            assertEquals(2 * minority < size, isUp(id), id);
        }
    }
}
