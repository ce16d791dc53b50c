package io.gossip.core.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.counters.NodeCounters;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.membership.LinkTracker;
import io.gossip.core.membership.Member;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Time is below 0: monotonic clocks begin anywhere. */
class RemoteCongestionTest {
    private static final long BEGIN_NS = -1_000_000 * Cluster.MS;
    private static final long RATE = 64_000;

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

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldThrottleAPeerForUnexpectedAcksOnlyWhenItHasBeenMeasured(final boolean isMeasured) {
        beginFar();
        final LinkTracker link = isMeasured ? far : new LinkTracker();
        while (!link.isSilent()) {
            link.onSilent(nowNs);
        }
        nowNs += 300 * Cluster.MS;
        answer(near, 1);

        flow.onUnexpectedAck(link, nowNs);
        flow.onUnexpectedAck(link, nowNs);

        assertEquals(isMeasured, flow.peers().isThrottled(link, nowNs));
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

    private void beLate(final int answers) {
        for (int i = 0; i < answers; i++) {
            answer(far, 880);
            nowNs += 500 * Cluster.MS;
        }
    }

    @Test
    void shouldThrottleOnlyTheRemotePeerThatStaysLate() {
        beginFar();
        for (int second = 0; second < 60; second++) {
            beLate(2);
            answer(alsoFar, 80);

            assertTrue(flow.isCongested(far, nowNs));
            assertFalse(flow.isCongested(alsoFar, nowNs));
            assertFalse(flow.isCongested(near, nowNs));
            assertEquals(100 * Cluster.MS, flow.roundTrips().repeatAfterNs(alsoFar, 0, nowNs));
            assertEquals(RATE, flow.rate());
        }
    }

    /** In a cluster of dozens, most members have answered fewer probes than it takes to be known as remote. */
    @Test
    void shouldThrottleAPeerBehindTheQueueThatHasRarelyAnswered() {
        beginFar();
        final LinkTracker rare = new LinkTracker();
        answer(rare, 80);
        answer(far, 880);

        flow.onBroadcastTimeout(rare, nowNs);
        flow.onBroadcastTimeout(rare, nowNs);

        assertFalse(rare.isFar());
        assertTrue(flow.peers().isThrottled(rare, nowNs));
    }

    @Test
    void shouldLearnOfAQueueFromTheLateAcknowledgementOfARetransmittedBroadcast() {
        beginFar();

        flow.onBroadcastAck(far, 580 * Cluster.MS, false, 0, nowNs);

        assertTrue(flow.isCongested(alsoFar, nowNs));
        assertFalse(flow.isCongested(near, nowNs));
    }

    @Test
    void shouldNotThrottleWhenALostAnswerIsAmongTimelyOnes() {
        beginFar();
        for (int i = 0; i < 100; i++) {
            nowNs += 100 * Cluster.MS;
            if (i % 10 == 0) {
                flow.onBroadcastTimeout(far, nowNs);
            } else {
                answer(far, 80);
            }
            assertFalse(flow.isCongested(far, nowNs));
        }
    }

    /** A cable has broken, and packets go round the other half of the world. */
    @Test
    void shouldGetUsedToALongerWay() {
        beginFar();
        for (int second = 0; second < 60; second++) {
            answer(far, 480);
            nowNs += 1_000 * Cluster.MS;
        }
        assertTrue(flow.isCongested(far, nowNs));
        for (int second = 0; second < 600; second++) {
            answer(far, 480);
            nowNs += 1_000 * Cluster.MS;
        }
        assertFalse(flow.isCongested(far, nowNs));
    }
}
