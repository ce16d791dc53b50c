package io.gossip.core.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class StandingQueueTest {
    private static final long MS = 1_000_000;

    private final StandingQueue queue = new StandingQueue();
    private long nowNs;

    /** Adds a sample every 100 ms, and returns the share in milliseconds for a delay target of 20 ms. */
    private long shareAfter(final int samples, final int queueMillis) {
        for (int i = 0; i < samples; i++) {
            queue.add(queueMillis * MS, nowNs);
            nowNs += 100 * MS;
        }
        return queue.shareNs(20 * MS) / MS;
    }

    @Test
    void shouldGiveAShareWhenTheQueueHasPersistedForASecond() {
        assertEquals(0, shareAfter(10, 200));
        assertEquals(60, shareAfter(1, 200));
    }

    @Test
    void shouldGiveNoShareWhenTheQueueHasFallenToTheTarget() {
        shareAfter(11, 200);
        assertEquals(0, shareAfter(1, 20));
        assertEquals(0, shareAfter(10, 200));
    }

    @Test
    void shouldReduceTheShareWhenTwoSamplesShowGrowth() {
        shareAfter(11, 200);
        assertEquals(60, shareAfter(1, 230));
        assertEquals(50, shareAfter(1, 230));
        assertEquals(50, shareAfter(100, 230));
    }

    @Test
    void shouldYieldForASecondBeforeItAcceptsALongerQueue() {
        shareAfter(11, 200);
        assertEquals(0, shareAfter(20, 290));
        assertEquals(0, shareAfter(9, 290));
        assertEquals(90, shareAfter(1, 290));
    }
}
