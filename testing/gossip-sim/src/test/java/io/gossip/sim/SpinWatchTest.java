package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class SpinWatchTest {
    private final SpinWatch watch = new SpinWatch();
    private long nowNs = -5_000;

    private boolean spinsAfter(final int cycles, final long stepNs, final long restNs) {
        boolean spins = false;
        for (int i = 0; i < cycles; i++) {
            nowNs += stepNs;
            watch.onCycle(nowNs);
            spins |= watch.spins(nowNs + restNs);
        }
        return spins;
    }

    @Test
    void shouldFindANodeThatNeverRests() {
        assertFalse(spinsAfter(SpinWatch.MAX_CYCLES, 1_000, 1));
        assertTrue(spinsAfter(1, 1_000, 1));
    }

    @Test
    void shouldCountAnewAfterARest() {
        assertFalse(spinsAfter(SpinWatch.MAX_CYCLES, 1_000, 0));
        assertFalse(spinsAfter(1, 1_000, 1_000_000));
        assertFalse(spinsAfter(SpinWatch.MAX_CYCLES, 1_000, 0));
    }

    /** A test may write any number of keys without letting time pass. */
    @Test
    void shouldCountCyclesOfOneInstantOnce() {
        assertFalse(spinsAfter(2 * SpinWatch.MAX_CYCLES, 0, 0));
    }
}
