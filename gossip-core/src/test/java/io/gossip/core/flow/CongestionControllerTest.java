package io.gossip.core.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.counters.NodeCounters;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.membership.LinkTracker;
import org.junit.jupiter.api.Test;

class CongestionControllerTest {
    private static final long TICK_NS = 200 * Cluster.MS;
    private static final SendLimits BUDGETS = new SendLimits(1_000, 6_000, true, TICK_NS);

    private boolean mayGrow = true;
    private final CongestionController controller = new CongestionController(BUDGETS, () -> mayGrow);
    private long nowNs;

    private long afterATick(final int inTime, final int late, final int lost) {
        for (int i = 0; i < inTime; i++) {
            controller.onAck(Cluster.MS, i == 0 ? lost : 0);
        }
        for (int i = 0; i < late; i++) {
            controller.onAck(60 * Cluster.MS, 0);
        }
        for (int i = 0; i < lost; i++) {
            controller.onTimeout();
        }
        nowNs += TICK_NS;
        controller.tryUpdate(nowNs);
        return controller.rate();
    }

    private long whileSomethingWaits(final int inTime, final int late, final int lost) {
        controller.onBlocked();
        return afterATick(inTime, late, lost);
    }

    @Test
    void shouldGrowOnlyWhileSomethingWaits() {
        assertEquals(1_000, afterATick(10, 0, 0));
        assertEquals(2_000, whileSomethingWaits(10, 0, 0));
        assertEquals(4_000, whileSomethingWaits(10, 0, 0));
        assertEquals(6_000, whileSomethingWaits(10, 0, 0));
        assertEquals(5_940, afterATick(10, 0, 0));
    }

    @Test
    void shouldGrowToTwiceWhatASeriesHasSpent() {
        afterATick(10, 0, 0);
        controller.onSent(500);
        assertEquals(2_000, whileSomethingWaits(10, 0, 0), "a burst may be over");
        controller.onSent(500);
        controller.onDraining();
        assertEquals(5_000, afterATick(10, 0, 0));
        controller.onSent(5_000);
        controller.onDraining();
        assertEquals(2_344, afterATick(10, 2, 0), "but not when answers are late");
    }

    @Test
    void shouldGrowForASeriesOnlyAsFarAsAnswersAndOlderMembersAllow() {
        controller.onSent(5_000);
        controller.onDraining();
        assertEquals(2_000, afterATick(0, 0, 0), "no answer has come yet");
        mayGrow = false;
        controller.onDraining();
        afterATick(10, 0, 0);
        assertFalse(controller.isRecovering(), "what is saved up stays");
    }

    @Test
    void shouldSinkWhenAnswersAreLateOrMostlyLost() {
        whileSomethingWaits(10, 0, 0);
        assertEquals(4_000, whileSomethingWaits(10, 1, 0));
        assertEquals(1_875, whileSomethingWaits(10, 2, 0));
        assertEquals(2_000, whileSomethingWaits(10, 0, 5), "up to half of what was too much");
        assertEquals(2_062, whileSomethingWaits(10, 0, 5), "and on in small steps");
        assertEquals(1_000, whileSomethingWaits(10, 0, 9));
        assertEquals(1_000, whileSomethingWaits(0, 0, 9));
    }

    /** They are dead, as a rule, and half of a cluster may be. */
    @Test
    void shouldNotTakeThoseWhoNeverAnswerForAFullLink() {
        for (int i = 0; i < 90; i++) {
            controller.onTimeout();
        }
        assertEquals(2_000, whileSomethingWaits(10, 0, 0));
    }

    /** Also where the rate is fixed. */
    @Test
    void shouldKnowForASecondThatMostAnswersWereLate() {
        final CongestionController fixed = new CongestionController(new SendLimits(1_000, TICK_NS), () -> true);
        for (int i = 0; i < 5; i++) {
            fixed.onAck((i < 2 ? 1 : 60) * Cluster.MS, 0);
        }
        fixed.tryUpdate(0);
        assertEquals(1_000, fixed.rate());
        assertTrue(fixed.isSaturated());
        fixed.tryUpdate(900 * Cluster.MS);
        assertTrue(fixed.isSaturated());
        fixed.tryUpdate(1_100 * Cluster.MS);
        assertFalse(fixed.isSaturated());
        afterATick(5, 5, 90);
        assertFalse(controller.isSaturated(), "most were in time, and the dead say nothing of links");
    }

    private long capacityAfterATick(final int inTime, final int late) {
        afterATick(inTime, late, 0);
        return controller.capacity(1);
    }

    @Test
    void shouldSaveUpNothingAfterLateAnswersAndRegainItInIdleTicks() {
        assertEquals(4_000, capacityAfterATick(10, 0));
        assertEquals(200, capacityAfterATick(0, 10), "a tick's worth");
        assertEquals(200, capacityAfterATick(0, 0));
        assertEquals(400, capacityAfterATick(0, 0));
        controller.onSent(50);
        assertEquals(400, capacityAfterATick(10, 0), "not idle");
        assertEquals(600, capacityAfterATick(0, 0));
    }

    @Test
    void shouldNotGrowWhileNobodyAnswers() {
        assertEquals(1_000, whileSomethingWaits(0, 0, 9));
    }

    /** Those would be heard less while others take all there is. */
    @Test
    void shouldStayWhereOthersCannotFollow() {
        whileSomethingWaits(10, 0, 0);
        assertFalse(controller.isRecovering());
        mayGrow = false;
        assertEquals(1_000, whileSomethingWaits(10, 0, 0));
        assertTrue(controller.isRecovering(), "or ticks and repairs would have all that is saved up");
        afterATick(0, 0, 0);
        assertEquals(200, capacityAfterATick(0, 0));
    }

    /** After an upgrade under load all that waits would go on waiting for half a minute. */
    @Test
    void shouldGrowAsFastAsEverOnceTheLastOfThoseHasGone() {
        mayGrow = false;
        whileSomethingWaits(10, 0, 0);
        mayGrow = true;
        assertEquals(2_000, whileSomethingWaits(10, 0, 0));
        assertEquals(4_000, whileSomethingWaits(10, 0, 0));
        assertFalse(controller.isRecovering());
    }

    @Test
    void shouldAllowBroadcastsThroughoutTheRecoveryFromCongestion() {
        final SendLimits limits = new SendLimits(64_000, 1_000_000, false, TICK_NS);
        final FlowControl flow = new FlowControl(limits, 1_400, 100_000, () -> true, new NodeCounters());
        flow.advance(0);
        for (int i = 0; i < 4; i++) {
            flow.onBroadcastAck(new LinkTracker(), 60 * Cluster.MS, false, 0, 0);
        }
        flow.advance(TICK_NS);
        assertTrue(flow.available(TrafficClass.GOSSIP) <= 12_800, "the burst is one tick");

        for (int tick = 2; tick < 200; tick++) {
            flow.advance(tick * TICK_NS);
            assertTrue(flow.available(TrafficClass.BROADCAST) > 0, "tick=" + tick);
        }
        assertEquals(256_000, flow.available(TrafficClass.GOSSIP), "the burst has recovered");
    }

    private long afterASecondOfRoundTrips(final long roundTripMs) {
        for (int tick = 0; tick < 5; tick++) {

            nowNs += TICK_NS;
            controller.onLocalRoundTrip(roundTripMs * Cluster.MS, nowNs);
            controller.tryUpdate(nowNs);
        }
        return controller.rate();
    }

    @Test
    void shouldGoBelowTheByteBudgetWhileLocalRoundTripsAreLong() {
        controller.onLocalRoundTrip(Cluster.MS, nowNs);
        assertEquals(1_000, afterASecondOfRoundTrips(1));

        assertEquals(1_000, afterASecondOfRoundTrips(200));
        assertTrue(controller.isOverloaded());
        assertEquals(1_000, afterASecondOfRoundTrips(200));
        assertEquals(1_000, afterASecondOfRoundTrips(200), "a burst may take this long to drain");
        assertEquals(750, afterASecondOfRoundTrips(200));
        assertEquals(FlowControl.Bottleneck.CONGESTION, controller.bottleneck());
        for (int second = 0; second < 10; second++) {
            afterASecondOfRoundTrips(200);
        }
        assertEquals(250, controller.rate(), "a quarter is the minimum");

        assertEquals(312, afterASecondOfRoundTrips(1));
        for (int second = 0; second < 12; second++) {
            afterASecondOfRoundTrips(1);
        }
        assertEquals(1_000, controller.rate());
        assertFalse(controller.isOverloaded());
    }

    @Test
    void shouldNoLongerCountMachinesAsBusyWhenNoLocalPeerReplies() {
        final RoundTripEstimator roundTrips = new RoundTripEstimator();
        final LinkTracker local = new LinkTracker();
        local.onAnswered(Cluster.MS, 0);
        assertFalse(roundTrips.areMachinesBusy(0));

        roundTrips.onBroadcastSample(local, 80 * Cluster.MS, true, 0);

        assertTrue(roundTrips.areMachinesBusy(RoundTripEstimator.BUSY_NS - 1));
        assertFalse(roundTrips.areMachinesBusy(RoundTripEstimator.BUSY_NS));
    }
}
