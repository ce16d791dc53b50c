package io.gossip.core.spread;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class DuplicateFilterTest {
    private static final long OWNER = 7;
    private static final int LIFE_TAG = 1;
    private static final int RANGES = 4;

    private final DuplicateFilter filter = new DuplicateFilter();

    /** The detours of one write return together. If they evicted each other, each would be forwarded whenever it returns. */
    @Test
    void shouldRecognizeAllOfAFewBroadcastsThatAlternate() {
        for (long version = 1; version <= 10_000; version++) {
            for (int range = 0; range < RANGES; range++) {
                assertTrue(filter.tryAdd(OWNER, LIFE_TAG, version, range, range + 1));
            }
            for (int range = 0; range < RANGES; range++) {
                assertFalse(filter.tryAdd(OWNER, LIFE_TAG, version, range, range + 1), "version=" + version);
            }
        }
    }
}
