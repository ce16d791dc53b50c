package io.gossip.store;

import static io.gossip.store.ViewDescriptor.BUILT_ROWS_OFFSET;
import static io.gossip.store.ViewDescriptor.INDEX_SLOTS_OFFSET;
import static io.gossip.store.ViewDescriptor.INDEX_SLOT_LENGTH;
import static io.gossip.store.ViewDescriptor.LENGTH_OFFSET;
import static io.gossip.store.ViewDescriptor.ROW_PREVIOUS_OFFSET;
import static io.gossip.store.ViewDescriptor.rowIndex;

import java.nio.ByteBuffer;

/**
 * Moves free space behind the entries when an edited block is compacted, so that values of varying length soon fit in their places. An
 * entry keeps the length of its place, and gets more if it has outgrown it. The block does not become larger. Not thread-safe.
 */
final class Slack {
    /** An entry that has outgrown its place gets this fraction of its length as slack. */
    private static final int GROWTH_DIVISOR = 16;

    /** This fraction of the free space remains for appends. */
    private static final int RESERVE_DIVISOR = 5;

    private final ViewChange change;
    private final Writes writes;
    private final View base;
    private int left;

    Slack(final ViewChange change) {
        this.change = change;
        this.writes = change.writes();
        this.base = writes.base();
    }

    /** Returns the bytes from the entry of a built row to the next entry, or to the index. */
    static int placeLength(final ByteBuffer bytes, final int base, final int row) {
        final int end = row + 1 < bytes.getInt(base + BUILT_ROWS_OFFSET)
                ? ViewDescriptor.entryOffset(bytes.getLong(rowIndex(base, row + 1)))
                : bytes.getInt(base + LENGTH_OFFSET) - bytes.getInt(base + INDEX_SLOTS_OFFSET) * INDEX_SLOT_LENGTH;
        return end - ViewDescriptor.entryOffset(bytes.getLong(rowIndex(base, row)));
    }

    /** Returns the slack of the planned change, which {@link #take} then hands out for the same entries. */
    int plan(final int spareLength) {
        left = spareLength - spareLength / RESERVE_DIVISOR;
        final int budget = left;
        for (int row = base.firstAfter(0); row < base.rows(); row = base.next(row)) {
            if (!change.isRetired(row)) {
                take(row, base.endOf(base.entry(row)) - base.entry(row));
            }
        }
        for (int i = writes.first(); i < writes.end(); i++) {
            if (change.isAdded(i)) {
                take(writes.replacedRow(i), writes.length(i));
            }
        }
        left = budget - left;
        return left;
    }

    /** Returns the slack behind an entry of that length, which is or replaces that row of the base. */
    int take(final int rowOrAbsent, final int length) {
        int row = rowOrAbsent;
        while (row >= base.header(BUILT_ROWS_OFFSET)) {
            row = base.bytes().getInt(rowIndex(base.base(), row) + ROW_PREVIOUS_OFFSET) - 1;
        }
        final int place = row == View.ABSENT ? length : placeLength(base.bytes(), base.base(), row);
        final int slack = Math.min(left, place < length ? length / GROWTH_DIVISOR : place - length);
        left -= slack;
        return slack;
    }
}
