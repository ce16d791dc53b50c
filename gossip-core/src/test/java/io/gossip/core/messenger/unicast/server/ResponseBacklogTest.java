package io.gossip.core.messenger.unicast.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResponseBacklogTest {
    private static final long MS = 1_000_000;

    private final ResponseBacklog backlog = new ResponseBacklog();

    private void add(final int count, final int responseLength, final long atMs) {
        for (int i = 0; i < count; i++) {
            backlog.onAdded(1_000, responseLength, atMs * MS);
        }
    }

    @ParameterizedTest
    @CsvSource({"32, 4000, 1000, true", "31, 4000, 1000, false", "32, 4001, 1000, false", "32, 4000, 999, false"})
    void shouldWarnOnlyOfALongAndLastingBacklogInBothDirections(
            final int count, final int responseLength, final long nowMs, final boolean needsWarning) {
        add(1, responseLength, 0);
        add(count - 1, responseLength, 900);

        assertEquals(needsWarning, backlog.needsWarning(nowMs * MS));
    }

    @Test
    void shouldTakeABacklogForANewOneWhenTheLastHasDrained() {
        add(1, 1_000, 0);
        backlog.onRemoved();
        add(100, 1_000, 900);

        assertFalse(backlog.needsWarning(1_000 * MS));
    }
}
