package io.gossip.memberlist.serf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.memberlist.serf.SerfMessage.LeaveIntent;
import io.gossip.memberlist.serf.SerfMessage.State;
import io.gossip.memberlist.swim.MemberStatus;
import io.gossip.memberlist.swim.SwimCluster;
import io.gossip.memberlist.swim.SwimCluster.Node;
import io.gossip.memberlist.swim.SwimMember;
import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.SwimKeyRing;
import io.gossip.memberlist.wire.SwimMessage.PushPull;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which events a joining member skips, and which members are contacted after {@code serf force-leave}. */
class SerfJoinSimulation {
    private static final long LEAVE_TIME = 100;

    private final SwimCluster cluster = new SwimCluster(1);
    private final Member a = new Member("a");
    private final Member b = new Member("b");
    private final Member late = new Member("late");

    private final class Member implements SerfHandler {
        private final List<String> events = new ArrayList<>();
        private final SerfLayer layer = new SerfLayer(Map.of(), this, cluster.random());
        private final Node node;

        private Member(final String name) {
            node = cluster.add(name, SwimKeyRing.NONE, layer);
        }

        @Override
        public void onJoin(final SwimMember member) {}

        @Override
        public void onUpdate(final SwimMember member) {}

        @Override
        public void onLeave(final SwimMember member, final boolean left) {}

        @Override
        public void onEvent(final String name, final Bytes payload) {
            events.add(name);
        }

        @Override
        public void onKeys(final SwimKeyRing keys) {}

        @Override
        public Bytes onQuery(final String name, final Bytes payload) {
            return payload;
        }
    }

    @BeforeEach
    void formClusterWithHistory() {
        b.node.join(a.node);
        send("old");
    }

    private void send(final String event) {
        a.layer.sendEvent(event, Bytes.EMPTY, false);
        cluster.runFor(Duration.ofMinutes(1));
    }

    private void assertReceivesOnlyNewEvents() {
        send("new");
        assertEquals(List.of("new"), late.events);
    }

    @Test
    void shouldSkipHistoryWhenTheSeedsIncludeTheMemberItself() {
        late.node.join(late.node, a.node);
        assertReceivesOnlyNewEvents();
    }

    @Test
    void shouldSkipHistoryWhenAnotherNewMemberRespondsFirst() {
        late.node.join(new Member("fresh").node, a.node);
        assertReceivesOnlyNewEvents();
    }

    @Test
    void shouldSkipHistoryWhenEarlierJoinsReachedOnlyTheMemberItself() {
        late.node.join(late.node);
        late.node.join(a.node);
        assertReceivesOnlyNewEvents();
    }

    @Test
    void shouldSkipHistoryWhenTheClusterMakesTheFirstContact() {
        late.node.join(late.node);
        a.node.join(late.node);
        assertReceivesOnlyNewEvents();
    }

    @Test
    void shouldDeliverMissedEventsWhenJoiningAgain() {
        partition();
        send("missed");
        cluster.setWay((from, to, connection) -> true);
        b.node.join(a.node);
        assertEquals(List.of("old", "missed"), b.events);
    }

    @Test
    void shouldDeliverMissedEventsWhenTheFounderJoinsForTheFirstTime() {
        partition();
        b.layer.sendEvent("missed", Bytes.EMPTY, false);
        cluster.runFor(Duration.ofMinutes(1));
        cluster.setWay((from, to, connection) -> true);
        a.node.join(b.node);
        assertEquals(List.of("old", "missed"), a.events);
    }

    @Test
    void shouldDeliverTheEventsOfItsPeersWhenTheFounderHasJoinedAnotherCluster() {
        final Member peer = new Member("peer");
        peer.node.join(late.node);
        late.node.join(a.node);
        peer.layer.sendEvent("new", Bytes.EMPTY, false);
        cluster.runFor(Duration.ofMinutes(1));
        assertEquals(List.of("old", "new"), late.events);
    }

    @Test
    void shouldDeliverAnEventWhenASlowSeedSentItAfterTheJoin() {
        a.node.standStill();
        late.node.join(b.node, a.node);
        a.layer.sendEvent("new", Bytes.EMPTY, false);
        a.node.goOn();
        cluster.runFor(Duration.ofMinutes(1));
        assertEquals(List.of("new"), late.events);
    }

    private void partition() {
        cluster.setWay((from, to, connection) -> false);
        cluster.runFor(Duration.ofSeconds(15));
        assertEquals(MemberStatus.DEAD, a.node.statusOf(b.node));
    }

    private void forceLeave() {
        a.layer.onMessage(SerfCodec.encode(new LeaveIntent(LEAVE_TIME, "b", false)), cluster.nowNs());
    }

    private void receiveState(final long statusTime, final List<String> left) {
        final State state = new State(statusTime + 1, Map.of("b", statusTime), left, 1, List.of(), 1);
        a.layer.onRemoteState(new PushPull(false, List.of(), SerfCodec.encode(state)));
    }

    /** Returns whether anything is sent to b in the next five minutes. */
    private boolean isContacted() {
        final List<String> targets = new ArrayList<>();
        cluster.setWay((from, to, connection) -> {
            targets.add(to);
            return false;
        });
        cluster.runFor(Duration.ofMinutes(5));
        return targets.contains("b");
    }

    @Test
    void shouldNotContactAMemberWhenItWasForcedToLeave() {
        partition();
        forceLeave();
        assertFalse(isContacted());
    }

    @Test
    void shouldKeepAMemberRemovedWhenAPeerListsItAsFailed() {
        partition();
        forceLeave();
        receiveState(LEAVE_TIME + 1, List.of());
        assertFalse(isContacted());
    }

    @Test
    void shouldRemoveAMemberWhenOnlyStateExchangesReportItsLeave() {
        receiveState(LEAVE_TIME, List.of());
        partition();
        assertTrue(isContacted());
        receiveState(LEAVE_TIME, List.of("b"));
        assertFalse(isContacted());
    }

    @Test
    void shouldReconnectWhenAMemberRejoinedAfterAForcedLeaveAndThenFailed() {
        partition();
        forceLeave();
        cluster.runFor(Duration.ofMinutes(1));
        // Without gossip, the member's join intent is lost.
        cluster.setWay((from, to, connection) -> connection);
        b.node.join(a.node);
        assertEquals(MemberStatus.ALIVE, a.node.statusOf(b.node));
        partition();
        assertTrue(isContacted());
    }

    @Test
    void shouldAdmitARemovedMemberWhenItReconnectsByItself() {
        partition();
        forceLeave();
        cluster.setWay((from, to, connection) -> true);
        cluster.runFor(Duration.ofMinutes(2));
        assertEquals(MemberStatus.ALIVE, a.node.statusOf(b.node));
        assertEquals(MemberStatus.ALIVE, b.node.statusOf(a.node));
        assertFalse(a.layer.hasLeft(a.node.swim().member("b")));
    }
}
