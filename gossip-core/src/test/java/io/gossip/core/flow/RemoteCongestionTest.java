package io.gossip.core.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.counters.NodeCounters;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.membership.LinkTracker;
import io.gossip.core.membership.Member;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Time is below 0: monotonic clocks begin anywhere. */
class RemoteCongestionTest {
    private static final long BEGIN_NS = -1_000_000 * Cluster.MS;
    private static final long RATE = 64_000;
    private static final int LENGTH = 320;

    private final FlowControl flow =
            new FlowControl(new SendLimits(RATE, 200 * Cluster.MS), 1_400, 1_400, () -> true, new NodeCounters());
    private final LinkTracker near = new LinkTracker();
    private final LinkTracker far = new LinkTracker();
    private final LinkTracker alsoFar = new LinkTracker();
    private long nowNs = BEGIN_NS;

    private void answer(final LinkTracker link, final long roundTripMs) {
        flow.onPingAck(link, roundTripMs * Cluster.MS, nowNs);
    }

    private void beginFar() {
        for (int i = 0; i < 3; i++) {
            answer(near, 1);
            answer(far, 80);
            answer(alsoFar, 80);
            nowNs += 1_000 * Cluster.MS;
        }
    }

    private long waitMs(final LinkTracker link, final long usualMs) {
        return flow.roundTrips().timeoutNs(link, usualMs * Cluster.MS, nowNs) / Cluster.MS;
    }

    @Test
    void shouldWaitForAsLongAsAnswersTake() {
        beginFar();
        nowNs += 60_000 * Cluster.MS;
        assertEquals(5, waitMs(near, 5));
        assertEquals(100, waitMs(far, 5));
        assertEquals(250, waitMs(far, 250));
    }

    /** One queue holds up the packets to all. */
    @Test
    void shouldWaitLongerForAllFarMembersWhileOneAnswersLate() {
        beginFar();
        answer(far, 880);
        assertEquals(900, waitMs(alsoFar, 250));
        assertEquals(5, waitMs(near, 5));
        assertEquals(800, waitMs(new LinkTracker(), 250), "of one that is not known there is nothing better to go by");
        nowNs += 4_000 * Cluster.MS;
        assertEquals(300, waitMs(alsoFar, 250));
        nowNs += 60_000 * Cluster.MS;
        assertEquals(100, waitMs(alsoFar, 5));
    }

    /** When all join at once over a narrow link, nobody has been heard often enough to be known as far. */
    @Test
    void shouldWaitLongerForTheUnknownWhenOneOfThemAnswersLate() {
        assertEquals(5, waitMs(alsoFar, 5));
        answer(far, 400);
        assertEquals(400, waitMs(alsoFar, 5));
        answer(near, 1);
        assertEquals(5, waitMs(near, 5));
    }

    @Test
    void shouldForgetALateAnswerOfOneThatTurnsOutToBeNear() {
        answer(far, 2_000);
        assertTrue(flow.roundTrips().isRemote(alsoFar, nowNs));
        answer(far, 1);
        assertFalse(flow.roundTrips().isRemote(alsoFar, nowNs));
    }

    /** The processes of a busy machine answer late each time, and its system answers at once. */
    @Test
    void shouldTakeNobodyForFarWhoseSystemAnswersAtOnce() {
        final Member busy = new Parts().withMembers(1).member(1);
        for (int i = 0; i < 3; i++) {
            answer(busy.link(), 120);
            nowNs += 1_000 * Cluster.MS;
        }
        assertTrue(flow.roundTrips().isRemote(busy.link(), nowNs));
        busy.onPortOpen(80 * Cluster.MS);
        assertTrue(flow.roundTrips().isRemote(busy.link(), nowNs));
        busy.onPortOpen(Cluster.MS);
        assertFalse(flow.roundTrips().isRemote(busy.link(), nowNs));
        assertFalse(flow.roundTrips().isRemote(alsoFar, nowNs), "nothing is held up");
    }

    /** A proxy beside this node takes connections for members that are far away. */
    @Test
    void shouldBelieveTenLateAnswersMoreThanTheSystem() {
        final Member far = new Parts().withMembers(1).member(1);
        far.onPortOpen(Cluster.MS);
        for (int i = 0; i < 10; i++) {
            assertFalse(flow.roundTrips().isRemote(far.link(), nowNs), "after " + i);
            answer(far.link(), 80);
            nowNs += 1_000 * Cluster.MS;
        }
        assertTrue(flow.roundTrips().isRemote(far.link(), nowNs));
    }

    @Test
    void shouldKnowFromTheFirstAnswerWhetherTheSystemWasNear() {
        final Member busy = new Parts().withMembers(1).member(1);
        busy.onPortOpen(Cluster.MS);
        answer(busy.link(), 2_000);
        assertFalse(flow.roundTrips().isRemote(busy.link(), nowNs));
        assertFalse(flow.roundTrips().isRemote(alsoFar, nowNs));
    }

    /** A process that has just started answers late once or twice. */
    @Test
    void shouldForgetOneLateAnswerSoon() {
        answer(far, 1_000);
        assertTrue(flow.roundTrips().isRemote(alsoFar, nowNs));
        nowNs += 14_000 * Cluster.MS;
        assertFalse(flow.roundTrips().isRemote(alsoFar, nowNs));
    }

    /** For a while, and for all that are not near. */
    @Test
    void shouldTakeALinkForFullWhenAnAnswerIsLate() {
        beginFar();
        answer(far, 329);
        assertFalse(flow.roundTrips().isCongested(far, nowNs));
        answer(far, 330);
        assertTrue(flow.roundTrips().isCongested(far, nowNs));
        assertTrue(flow.roundTrips().isCongested(alsoFar, nowNs));
        assertTrue(flow.roundTrips().isCongested(new LinkTracker(), nowNs));
        assertFalse(flow.roundTrips().isCongested(near, nowNs));
        nowNs += 2_000 * Cluster.MS;
        assertFalse(flow.roundTrips().isCongested(far, nowNs));
    }

    private int sentInASecond(final LinkTracker link) {
        int sent = 0;
        for (int ms = 0; ms < 1_000; ms++) {
            nowNs += Cluster.MS;
            sent += flow.tryPace(link, LENGTH, false, nowNs) ? 1 : 0;
        }
        return sent;
    }

    private void beLate() {
        beLate(4);
    }

    private void beLate(final int answers) {
        for (int i = 0; i < answers; i++) {
            answer(far, 880);
            nowNs += 500 * Cluster.MS;
        }
    }

    /** A ping or two get lost at rest, and the next write shall not wait for that. */
    @Test
    void shouldNotTakeTwoLateAnswersForAFullLink() {
        beginFar();
        nowNs += 60_000 * Cluster.MS;
        answer(far, 80);
        beLate(2);
        nowNs += 2_000 * Cluster.MS;
        assertFalse(flow.isPacingRemotePeers());
        beLate(1);
        assertTrue(flow.isPacingRemotePeers());
    }

    @Test
    void shouldSendFarMembersLessAndLessWhileAnswersAreLate() {
        beginFar();
        assertEquals(1_000, sentInASecond(far));
        beLate();
        assertTrue(flow.isPacingRemotePeers());
        final int first = sentInASecond(far);
        answer(far, 880);
        final int second = sentInASecond(far);
        flow.onBroadcastTimeout(far, nowNs);
        final int third = sentInASecond(far);
        assertTrue(
                first < 200 && second <= first / 2 + 1 && third <= second / 2 + 1, first + " " + second + " " + third);
        assertEquals(1_000, sentInASecond(near));

        for (int i = 0; i < 12; i++) {
            assertTrue(sentInASecond(far) > 0);
            answer(far, 80);
        }
        assertFalse(flow.isPacingRemotePeers());
        assertEquals(1_000, sentInASecond(far));
    }

    @Test
    void shouldNotHoldWritesUpBehindOtherPackets() {
        beginFar();
        beLate();
        assertTrue(flow.tryPace(far, LENGTH, false, nowNs));
        assertFalse(flow.tryPace(far, LENGTH, false, nowNs));
        assertTrue(flow.tryPace(far, LENGTH, true, nowNs));
        assertFalse(flow.tryPace(far, LENGTH, true, nowNs));
    }

    @Test
    void shouldTakeALostAnswerForNothingAmongThoseInTime() {
        beginFar();
        for (int i = 0; i < 100; i++) {
            nowNs += 100 * Cluster.MS;
            if (i % 10 == 0) {
                flow.onBroadcastTimeout(far, nowNs);
            } else {
                answer(far, 80);
            }
            assertFalse(flow.isPacingRemotePeers());
        }
    }

    /** The successor on the ring gets every other probe, so its late acks are as many as all the timely ones. */
    @Test
    void shouldNotPaceAllRemotePeersWhenOnlyOneStaysLate() {
        beginFar();
        for (int second = 0; second < 60; second++) {
            beLate(second == 0 ? 1 : 3);
            flow.onBroadcastTimeout(far, nowNs);
            answer(alsoFar, 80);
            assertFalse(flow.isPacingRemotePeers(), "second " + second);
        }
    }

    @Test
    void shouldPaceRemotePeersWhenTheOthersBecomeLateToo() {
        shouldNotPaceAllRemotePeersWhenOnlyOneStaysLate();
        for (int second = 0; second < 4; second++) {
            beLate(2);
            answer(alsoFar, 880);
        }
        assertTrue(flow.isPacingRemotePeers());
    }

    @Test
    void shouldEndThePacingWhenOnlyOnePeerStaysLate() {
        beginFar();
        beLate(12);
        assertTrue(flow.isPacingRemotePeers());
        for (int second = 0; second < 10; second++) {
            answer(alsoFar, 80);
            beLate(2);
        }
        assertFalse(flow.isPacingRemotePeers());
    }

    /** Half of the remote peers are a region behind a narrow link. The sample of peers holds 32. */
    @ParameterizedTest
    @CsvSource({"20, 4, false", "20, 10, true", "200, 20, false", "200, 100, true"})
    void shouldPaceRemotePeersOnlyWhenManyOfThemAreLate(final int peers, final int late, final boolean isPaced) {
        final List<LinkTracker> links =
                Stream.generate(LinkTracker::new).limit(peers).toList();
        for (int round = 0; round < 3; round++) {
            links.forEach(link -> answer(link, 80));
            nowNs += 1_000 * Cluster.MS;
        }
        for (int i = 0; i < 10 * peers; i++) {
            final boolean isLate = i % (peers / late) == 0;
            // Retransmissions make a late peer contribute many samples.
            for (int sample = 0; sample < (isLate ? 20 : 1); sample++) {
                answer(links.get(i % peers), isLate ? 880 : 80);
            }
            nowNs += 100 * Cluster.MS;
        }
        assertEquals(isPaced, flow.isPacingRemotePeers());
    }

    /** A cable has broken, and packets go round the other half of the world. */
    @Test
    void shouldGetUsedToALongerWay() {
        beginFar();
        for (int second = 0; second < 60; second++) {
            answer(far, 480);
            nowNs += 1_000 * Cluster.MS;
        }
        assertTrue(flow.isPacingRemotePeers());
        for (int second = 0; second < 600; second++) {
            answer(far, 480);
            nowNs += 1_000 * Cluster.MS;
        }
        assertFalse(flow.isPacingRemotePeers());
    }
}
