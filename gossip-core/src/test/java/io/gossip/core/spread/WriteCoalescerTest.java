package io.gossip.core.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class WriteCoalescerTest {
    private static final long MILLISECOND_NS = 1_000_000;
    private static final int PEERS = 2;
    private static final long SPACING_NS = 800_000;

    private final WriteCoalescer coalescer = new WriteCoalescer();

    private void send(final long nowNs) {
        coalescer.close();
        coalescer.onSent(PEERS, 0, false, nowNs);
    }

    @Test
    void shouldSendWritesAtOnceAgainWhenASteadySeriesWasDelayedAndTheThreadWakesUpLate() {
        send(MILLISECOND_NS / 2);
        long lastDelayedNs = 0;
        for (long writeNs = MILLISECOND_NS; writeNs < 100 * MILLISECOND_NS; writeNs += MILLISECOND_NS) {
            if (coalescer.isEarly(writeNs)) {
                coalescer.open();
                lastDelayedNs = writeNs;
                send(coalescer.deadlineNs() + MILLISECOND_NS / 4);
            } else {
                send(writeNs);
            }
        }
        assertEquals(2 * MILLISECOND_NS, lastDelayedNs);
    }

    @Test
    void shouldKeepTheWholeSpacingAfterAWriteThatDidNotWait() {
        send(0);
        send(MILLISECOND_NS);

        assertTrue(coalescer.isEarly(MILLISECOND_NS + SPACING_NS - 1));
        assertFalse(coalescer.isEarly(MILLISECOND_NS + SPACING_NS));
    }

    @Test
    void shouldNotCatchUpOnTheBatchesOfALongPause() {
        send(0);
        coalescer.open();
        final long resumedNs = 1_000 * MILLISECOND_NS;
        send(resumedNs);
        coalescer.open();
        assertEquals(resumedNs - MILLISECOND_NS + SPACING_NS, coalescer.deadlineNs());
        coalescer.close();
        send(resumedNs);

        assertTrue(coalescer.isEarly(resumedNs + SPACING_NS - 1));
    }
}
