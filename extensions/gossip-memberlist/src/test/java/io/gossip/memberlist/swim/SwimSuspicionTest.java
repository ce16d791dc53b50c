package io.gossip.memberlist.swim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwimSuspicionTest {
    @ParameterizedTest
    @CsvSource({"0, 2, 24000", "1, 2, 11381", "2, 2, 4000", "3, 2, 4000", "0, 0, 4000"})
    void shouldLastShorterTheMoreConfirmIt(final int confirmations, final int expected, final long milliseconds) {
        assertEquals(milliseconds, SwimSuspicion.durationNs(confirmations, expected, 4_000_000_000L) / 1_000_000);
    }

    @Test
    void shouldCountEachAccuserOnceAndNoMoreThanNeeded() {
        final SwimSuspicion suspicion = new SwimSuspicion("a", 2, 4, 100);
        assertEquals(124, suspicion.deadlineNs());
        assertFalse(suspicion.confirm("a"));
        assertTrue(suspicion.confirm("b"));
        assertTrue(suspicion.confirm("c"));
        assertFalse(suspicion.confirm("d"));
        assertEquals(104, suspicion.deadlineNs());
    }
}
