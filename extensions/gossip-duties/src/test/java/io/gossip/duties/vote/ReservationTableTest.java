package io.gossip.duties.vote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.spi.duty.DutyPart;
import org.junit.jupiter.api.Test;

class ReservationTableTest {
    private static final long TOKEN = 1_700_000_000_000L;
    private static final long OWNER = 7;
    private static final long HOUR_MS = 3_600_000;
    private static final DutyPart NAME = new DutyPart("job", 0);

    private final ReservationTable table = new ReservationTable(0);

    @Test
    void shouldSaveOneSmallPageForEachChangeHoweverManyNamesItHas() {
        for (int i = 0; i < ReservationTable.LIMIT; i++) {
            table.update(new DutyPart("name" + i, 0), TOKEN, OWNER, new LockFields(HOUR_MS, 0, 1, 0), false, 0);
            assertEquals(1, table.unsavedPages().length);
            table.onSaved(table.unsavedPages()[0]);
        }
        assertTrue(table.pageText(table.pageCount() - 1).length() < 5_000);
        assertFalse(table.tryMakeRoomFor(NAME, 0));

        final ReservationTable peer = new ReservationTable(0);
        peer.update(NAME, TOKEN, OWNER, new LockFields(HOUR_MS, 0, 1, 0), false, 0);
        table.copyFrom(peer.pageText(0), 0, false, 0);
        assertEquals(TOKEN, table.get(NAME).token(), "a name that other voters have admitted is still copied");
        assertTrue(table.tryMakeRoomFor(new DutyPart("next", 0), 2 * HOUR_MS * 1_000_000), "expired entries make room");
    }

    private static String pageWith(final long reserveMs) {
        final ReservationTable peer = new ReservationTable(0);
        peer.update(NAME, TOKEN, OWNER, new LockFields(0, reserveMs, 1, 0), false, 0);
        return peer.pageText(0);
    }

    private long remainingHours() {
        return table.status(NAME, 0).remainingMs() / HOUR_MS;
    }

    @Test
    void shouldLetNoCopyShortenADeadlineFromItsOwnDisk() {
        table.restore(0, pageWith(5 * HOUR_MS));
        table.copyFrom(pageWith(HOUR_MS), 0, true, 0);
        table.extendFrom(pageWith(HOUR_MS), 0, 0);
        table.copyFrom(pageWith(9 * HOUR_MS), 0, true, 0);
        assertEquals(5, remainingHours());
    }

    @Test
    void shouldPreferTheEarliestOldCopyButNotBelowACurrentOne() {
        table.copyFrom(pageWith(9 * HOUR_MS), 0, true, 0);
        table.extendFrom(pageWith(5 * HOUR_MS), 0, 0);
        table.copyFrom(pageWith(7 * HOUR_MS), 0, true, 0);
        assertEquals(7, remainingHours());
        table.copyFrom(pageWith(HOUR_MS), 0, true, 0);
        assertEquals(5, remainingHours());
    }

    @Test
    void shouldTakeTheDeadlineOfTheOwnerOverAllOthers() {
        table.restore(0, pageWith(HOUR_MS));
        table.update(NAME, TOKEN, OWNER, new LockFields(0, 5 * HOUR_MS, 1, 0), false, 0);
        table.extendFrom(pageWith(9 * HOUR_MS), 0, 0);
        table.copyFrom(pageWith(HOUR_MS), 0, true, 0);
        assertEquals(5, remainingHours());
    }

    @Test
    void shouldNotReviveAReleasedNameFromAnOldCopy() {
        table.update(NAME, TOKEN, OWNER, new LockFields(0, HOUR_MS, 1, 0), false, 0);
        final String oldPage = table.pageText(0);
        table.update(NAME, TOKEN, OWNER, new LockFields(0, HOUR_MS, 2, 0), true, 0);
        final long laterNs = HOUR_MS / 2 * 1_000_000;
        table.purge(laterNs);
        table.copyFrom(oldPage, table.clockMs(laterNs), false, laterNs);
        assertFalse(table.hasActive(table.clockMs(laterNs)));
    }
}
