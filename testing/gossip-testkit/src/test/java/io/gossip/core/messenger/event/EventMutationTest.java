package io.gossip.core.messenger.event;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What is heard and missed adds up over random runs, and a rule that is switched off is noticed. */
@Tag("long")
class EventMutationTest {
    private static final int RUNS = 100;

    @Test
    void shouldHearOrMissEachEventOnceM1M2M4() {
        final long[] counts = new long[2];
        for (long seed = 0; seed < RUNS; seed++) {
            final String mistake = EventRun.run(seed, EventMutation.NONE, counts);
            final long failed = seed;
            assertNull(mistake, () -> "seed=" + failed);
        }
        assertTrue(counts[0] > RUNS && counts[1] > RUNS, () -> "heard=" + counts[0] + " missed=" + counts[1]);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void shouldBeNoticedWhenSwitchedOff(final EventMutation mutation) {
        String mistake = null;
        for (long seed = 0; seed < RUNS && mistake == null; seed++) {
            mistake = EventRun.run(seed, mutation, new long[2]);
        }
        assertNotNull(mistake, () -> "nobody noticed, mutation=" + mutation + " runs=" + RUNS);
    }
}
