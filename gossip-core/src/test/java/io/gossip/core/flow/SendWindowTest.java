package io.gossip.core.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.fixture.Cluster;
import io.gossip.core.membership.LinkTracker;
import org.junit.jupiter.api.Test;

/** The path has a round trip of 80 ms, so a queueing delay of 105 ms is the target and one of 210 ms is late. */
class SendWindowTest {
    private static final int LENGTH = 200;

    private final LinkTracker link = new LinkTracker();
    private final SendWindow window = new SendWindow();
    private long nowNs = -1_000_000 * Cluster.MS;

    SendWindowTest() {
        for (int i = 0; i < 3; i++) {
            nowNs += 1_000 * Cluster.MS;
            link.onAnswered(80 * Cluster.MS, nowNs);
        }
    }

    private void sample(final long roundTripMs) {
        nowNs += roundTripMs * Cluster.MS;
        window.onSample(link, roundTripMs * Cluster.MS, nowNs);
    }

    /** Fills the window as soon as it opens, acknowledges all after the round trip, and returns the number of broadcasts. */
    private int round(final long roundTripMs) {
        nowNs = Math.max(nowNs, window.opensAtNs());
        int sent = 0;
        while (window.isLimited(nowNs) && window.opensAtNs() <= nowNs) {
            window.onSent(LENGTH);
            sent++;
        }
        nowNs += roundTripMs * Cluster.MS;
        for (int i = 0; i < sent; i++) {
            window.onSample(link, roundTripMs * Cluster.MS, nowNs);
            window.onAck(LENGTH, nowNs);
        }
        return sent;
    }

    @Test
    void shouldLimitOnlyWhenTwoAcknowledgementsInARowAreLate() {
        sample(500);
        sample(280);
        sample(500);
        assertFalse(window.isLimited(nowNs));

        sample(300);

        assertTrue(window.isLimited(nowNs));
    }

    @Test
    void shouldPauseButKeepSendingWhileTheDelayLasts() {
        assertPausesDuringALongDelay();
    }

    private void assertPausesDuringALongDelay() {
        sample(600);
        sample(600);
        assertTrue(round(600) > 1);

        for (int i = 0; i < 20; i++) {
            round(600);
        }

        assertEquals(1, round(600));
        assertTrue(window.opensAtNs() > nowNs);
        assertTrue(window.opensAtNs() <= nowNs + SendWindow.MAX_PAUSE_NS);
    }

    @Test
    void shouldGrowUntilItIsUnlimitedWhenTheQueueHasDrained() {
        assertPausesDuringALongDelay();
        final long drainedNs = nowNs;

        while (window.isLimited(nowNs)) {
            round(80);
        }

        assertTrue(nowNs - drainedNs < 2_000 * Cluster.MS, "took=" + (nowNs - drainedNs));
    }

    @Test
    void shouldEndTheLimitWhenThePathOnlyTimesOut() {
        sample(600);
        sample(600);
        final long limitedNs = nowNs;
        for (int i = 0; i < 4; i++) {
            window.onSent(LENGTH);
            nowNs += 1_000 * Cluster.MS;
            window.onTimeout(LENGTH, nowNs - 1_000 * Cluster.MS, nowNs);
        }

        assertTrue(window.opensAtNs() <= nowNs);
        assertFalse(window.isLimited(limitedNs + SendWindow.EXPIRY_NS));
    }
}
