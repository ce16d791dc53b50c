package io.gossip.store.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.Test;

final class SystemMemoryTest {
    private int asked;
    private boolean isFull = true;

    private Segment source() {
        asked++;
        if (isFull) {
            throw new OutOfMemoryError("on purpose");
        }
        return Segment.direct(64, false);
    }

    @Test
    void shouldAskAFullJvmLessAndLessOftenWhenNobodyMayWait() {
        final SystemMemory memory = new SystemMemory(false);
        for (int i = 0; i < 100_000; i++) {
            assertNull(memory.tryGet(64, this::source));
        }
        assertEquals(10 + (100_000 - 1_023) / 1_024, asked, "1, 2, 4 and so on apart, then 1,024");

        isFull = false;
        Segment found = null;
        for (int i = 0; i <= SystemMemory.MAX_PASSED_OVER && found == null; i++) {
            found = memory.tryGet(64, this::source);
        }
        assertNotNull(found);
        assertNotNull(memory.tryGet(64, this::source), "there is enough again");
    }

    @Test
    void shouldAskAgainAfterSomeRoundsWhenRequestsAreRare() {
        final SystemMemory memory = new SystemMemory(false);
        while (asked < 10) {
            assertNull(memory.tryGet(64, this::source));
        }
        isFull = false;
        for (int round = 1; round < SystemMemory.MAX_ROUNDS; round++) {
            memory.onRound();
            assertNull(memory.tryGet(64, this::source));
        }

        memory.onRound();

        assertNotNull(memory.tryGet(64, this::source));
    }

    @Test
    void shouldAskEachTimeWhenTheCallerMayWait() {
        final SystemMemory memory = new SystemMemory(true);
        for (int i = 0; i < 10; i++) {
            assertNull(memory.tryGet(64, this::source));
        }
        assertEquals(10, asked);
    }

    /** A record of many megabytes that finds no room must not lock out all others. */
    @Test
    void shouldAskForLessThanWasRefused() {
        final SystemMemory memory = new SystemMemory(false);
        for (int i = 0; i < 10_000; i++) {
            isFull = true;
            assertNull(memory.tryGet(1_000, this::source));
            isFull = false;
            assertNotNull(memory.tryGet(64, this::source));
        }
        assertEquals(10_000 + 10 + (10_000 - 1_023) / 1_024, asked);
    }

    /** Of those who share a record's memory, writers may wait and the protocol thread may not. */
    @Test
    void shouldRememberWhatWasRefusedToWhoMayWait() {
        final SystemMemory memory = new SystemMemory(true);
        assertNull(memory.tryGet(64, this::source));
        memory.mayWait(false);
        assertNull(memory.tryGet(64, this::source));
        assertEquals(1, asked);
        memory.mayWait(true);
        isFull = false;
        assertNotNull(memory.tryGet(64, this::source));
    }
}
