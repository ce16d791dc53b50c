package io.gossip.core.messenger.unicast.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.wire.Letter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SenderTableTest {
    private static final long UNTIL_NS = 1_000;

    private final SenderTable table = new SenderTable();

    private static Letter.Way way(final long number, final int session) {
        return new Letter.Way(number, 1, 2, 0, session, 0);
    }

    private boolean accepts(final long member, final long number, final int session, final long nowNs) {
        final Asker asker = table.of(member, nowNs);
        return !asker.sessions.isReused(way(number, session)) && asker.asked.tryAdd(number);
    }

    private void askAndRemove(final long member, final int session) {
        assertTrue(accepts(member, 50, session, 0));
        table.onRemoved(member, UNTIL_NS);
    }

    /** Releases up to 7 have the session 0. */
    @ParameterizedTest(name = "session {0}")
    @ValueSource(ints = {0, 7})
    void shouldRefuseOnlyTheEarlierNumbersOfARemovedMember(final int session) {
        askAndRemove(1, session);

        assertFalse(table.of(1, 0).sessions.isReused(way(50, session)), "its query would be renumbered");
        assertFalse(accepts(1, 50, session, 0));
        assertTrue(accepts(1, 51, session, 0));
    }

    @Test
    void shouldTellANewProcessOfARemovedMemberToSkipAhead() {
        askAndRemove(1, 7);

        assertTrue(table.of(1, 0).sessions.isReused(way(20, 9)));
    }

    @Test
    void shouldForgetRemovedMembersByAgeAndNumber() {
        for (int member = 0; member <= SenderTable.MAX_REMOVED; member++) {
            askAndRemove(member, 0);
        }

        assertTrue(accepts(0, 50, 0, 0));
        assertFalse(accepts(1, 50, 0, UNTIL_NS - 1));
        assertTrue(accepts(2, 50, 0, UNTIL_NS));
    }
}
