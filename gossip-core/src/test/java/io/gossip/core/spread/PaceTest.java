package io.gossip.core.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.fixture.Cluster;
import io.gossip.core.membership.LinkTracker;
import org.junit.jupiter.api.Test;

class PaceTest {
    private static final long TICK_NS = 200 * Cluster.MS;
    private static final Budgets BUDGETS = new Budgets(1_000, 6_000, TICK_NS);

    private final LinkTracker link = new LinkTracker();
    private boolean mayGrow = true;
    private final Pace pace = new Pace(BUDGETS, () -> mayGrow);
    private long nowNs;

    private long afterATick(final int inTime, final int late, final int lost) {
        for (int i = 0; i < inTime; i++) {
            pace.onAnswered(link, Cluster.MS, i == 0 ? lost : 0);
        }
        for (int i = 0; i < late; i++) {
            pace.onAnswered(link, 60 * Cluster.MS, 0);
        }
        for (int i = 0; i < lost; i++) {
            pace.onSilent();
        }
        nowNs += TICK_NS;
        pace.tryChange(nowNs);
        return pace.rate();
    }

    private long whileSomethingWaits(final int inTime, final int late, final int lost) {
        pace.onWithheld();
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
        pace.onSent(500);
        assertEquals(2_000, whileSomethingWaits(10, 0, 0), "a burst may be over");
        pace.onSent(500);
        pace.onDraining();
        assertEquals(5_000, afterATick(10, 0, 0));
        pace.onSent(5_000);
        pace.onDraining();
        assertEquals(2_344, afterATick(10, 2, 0), "but not when answers are late");
    }

    @Test
    void shouldGrowForASeriesOnlyAsFarAsAnswersAndOlderMembersAllow() {
        pace.onSent(5_000);
        pace.onDraining();
        assertEquals(2_000, afterATick(0, 0, 0), "no answer has come yet");
        mayGrow = false;
        pace.onDraining();
        afterATick(10, 0, 0);
        assertFalse(pace.isCareful(), "what is saved up stays");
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
            pace.onSilent();
        }
        assertEquals(2_000, whileSomethingWaits(10, 0, 0));
    }

    /** Also where the rate is fixed. */
    @Test
    void shouldKnowForASecondThatMostAnswersWereLate() {
        final Pace fixed = new Pace(new Budgets(1_000, TICK_NS), () -> true);
        for (int i = 0; i < 5; i++) {
            fixed.onAnswered(link, (i < 2 ? 1 : 60) * Cluster.MS, 0);
        }
        assertFalse(fixed.tryChange(0));
        assertTrue(fixed.isCrowded());
        fixed.tryChange(900 * Cluster.MS);
        assertTrue(fixed.isCrowded());
        fixed.tryChange(1_100 * Cluster.MS);
        assertFalse(fixed.isCrowded());
        afterATick(5, 5, 90);
        assertFalse(pace.isCrowded(), "most were in time, and the dead say nothing of links");
    }

    private long capacityAfterATick(final int inTime, final int late) {
        afterATick(inTime, late, 0);
        return pace.capacity(1);
    }

    @Test
    void shouldSaveUpNothingAfterLateAnswersAndRegainItInIdleTicks() {
        assertEquals(4_000, capacityAfterATick(10, 0));
        assertEquals(200, capacityAfterATick(0, 10), "a tick's worth");
        assertEquals(200, capacityAfterATick(0, 0));
        assertEquals(400, capacityAfterATick(0, 0));
        pace.onSent(50);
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
        assertFalse(pace.isCareful());
        mayGrow = false;
        assertEquals(1_000, whileSomethingWaits(10, 0, 0));
        assertTrue(pace.isCareful(), "or ticks and repairs would have all that is saved up");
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
        assertFalse(pace.isCareful());
    }
}
