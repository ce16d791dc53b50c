package io.gossip.store;

import static io.gossip.store.ViewDescriptor.APPENDING;
import static io.gossip.store.ViewDescriptor.COMMIT_OFFSET;
import static io.gossip.store.ViewDescriptor.ENTRY_BYTES_OFFSET;
import static io.gossip.store.ViewDescriptor.ENTRY_COUNT_OFFSET;
import static io.gossip.store.ViewDescriptor.INDEX_ROOM_OFFSET;
import static io.gossip.store.ViewDescriptor.INDEX_SLOTS_OFFSET;
import static io.gossip.store.ViewDescriptor.INDEX_SLOT_LENGTH;
import static io.gossip.store.ViewDescriptor.LOWEST_ENTRY_OFFSET;
import static io.gossip.store.ViewDescriptor.PURGE_LINK_OFFSET;
import static io.gossip.store.ViewDescriptor.ROW_PREVIOUS_OFFSET;
import static io.gossip.store.ViewDescriptor.ROW_RETIRED_OFFSET;
import static io.gossip.store.ViewDescriptor.rowOffset;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Carries out a change inside the block of its base, while other threads read that block. For the one thread that
 * publishes the record.
 *
 * <p><b>Guarantees</b>
 *
 * <ol>
 *   <li>Nothing that an append writes changes what a reader sees. Entries and rows go into free space. Index slots
 *       and retirement marks refer to rows beyond the commit word, which readers resolve to the committed state.
 *   <li>{@link #commit} makes the whole change visible by one store.
 *   <li>If an error interrupts either, the block stays marked as {@link ViewDescriptor#APPENDING}. It still shows a whole
 *       version but takes no further append, so the next change compacts it and leaves the uncommitted rows behind.
 * </ol>
 */
final class ViewAppender {
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

    /** Up to this length a loop over words is faster than the JVM's routine for copying. */
    private static final int MAX_LOOPED_LENGTH = 64;

    private final ViewChange change;
    private final Writes writes;
    private final View view;

    // What the commit stores.
    private long commitWord;
    private int lowestEntry;

    ViewAppender(final ViewChange change) {
        this.change = change;
        this.writes = change.writes();
        this.view = writes.base();
    }

    /** Returns whether the planned change can be appended, and leads to that version. Otherwise it takes a new block. */
    boolean canAppend(final long version, final int minSpareLength) {
        final int last = writes.end() - 1;
        return writes.hasBase()
                && last >= writes.first()
                && hasRoom(CompactionPolicy.appendedLength(change), change.newKeyCount())
                && writes.version(last) == version
                && change.isAdded(last)
                && !CompactionPolicy.isOversized(view.length(), change, minSpareLength);
    }

    /** Returns whether the base has that many free bytes, and its index takes that many new keys. */
    boolean hasRoom(final long length, final int newKeys) {
        return length <= view.header(LOWEST_ENTRY_OFFSET) - rowOffset(view.rows())
                && newKeys <= view.header(INDEX_ROOM_OFFSET);
    }

    /** Writes the change without making it visible. */
    void append() {
        final ByteBuffer out = view.bytes();
        final int base = view.base();
        lowestEntry = view.header(LOWEST_ENTRY_OFFSET) - (int) change.addedBytes();
        out.putInt(base + LOWEST_ENTRY_OFFSET, APPENDING);
        int row = view.rows();
        int entryOffset = lowestEntry;
        for (int i = writes.first(); i < writes.end(); i++) {
            if (change.isAdded(i)) {
                if (writes.startsArray(i)) {
                    copy(writes.buffer(i).byteArray(), writes.length(i), out, base + entryOffset);
                } else {
                    writes.copy(i, view.buffer(), base + entryOffset);
                }
                addRow(row++, ViewDescriptor.hash(writes.slot(i)), entryOffset, writes.replacedRow(i));
                entryOffset += writes.length(i);
            }
            if (i == writes.purge()) {
                out.putInt(base + PURGE_LINK_OFFSET, row);
            }
        }
        for (int i = 0; i < change.retiredCount(); i++) {
            out.putInt(view.retiredIndex(change.retiredRow(i)), row);
        }
        out.putInt(base + ENTRY_COUNT_OFFSET, change.entryCount());
        out.putInt(base + ENTRY_BYTES_OFFSET, (int) change.entryBytes());
        out.putInt(base + INDEX_ROOM_OFFSET, view.header(INDEX_ROOM_OFFSET) - change.newKeyCount());
        commitWord = ViewDescriptor.commit(row, change.liveCount());
    }

    /**
     * Writes an entry that replaces one of the same kind and length, without making it visible. Such a write changes no
     * count and can exceed no limit, so it needs no plan.
     *
     * @param entry holds the encoded entry at index 0
     * @return false if the block has no room; nothing has happened then
     */
    boolean tryOverwrite(final int replacedRow, final int hash, final byte[] entry, final int length) {
        final ByteBuffer out = view.bytes();
        final int base = view.base();
        final int row = view.rows();
        lowestEntry = out.getInt(base + LOWEST_ENTRY_OFFSET) - length;
        if (lowestEntry < rowOffset(row + 1)) {
            return false;
        }
        out.putInt(base + LOWEST_ENTRY_OFFSET, APPENDING);
        copy(entry, length, out, base + lowestEntry);
        addRow(row, hash, lowestEntry, replacedRow);
        out.putInt(view.retiredIndex(replacedRow), row + 1);
        commitWord = ViewDescriptor.commit(row + 1, view.liveCount());
        return true;
    }

    /** An entry is longer than a word, so the last word can overlap the one before it. */
    private static void copy(final byte[] entry, final int length, final ByteBuffer out, final int index) {
        if (length > MAX_LOOPED_LENGTH) {
            out.put(index, entry, 0, length);
            return;
        }
        final int last = length - Long.BYTES;
        for (int i = 0; i < last; i += Long.BYTES) {
            out.putLong(index + i, (long) WORDS.get(entry, i));
        }
        out.putLong(index + last, (long) WORDS.get(entry, last));
    }

    private void addRow(final int row, final int hash, final int entryOffset, final int replacedRow) {
        final ByteBuffer out = view.bytes();
        final int at = view.base() + rowOffset(row);
        final int indexSlots = view.header(INDEX_SLOTS_OFFSET);
        final int slot = indexSlots == 0 ? 0 : findIndexSlot(hash, replacedRow, indexSlots);
        out.putLong(at, ViewDescriptor.row(hash, entryOffset));
        out.putInt(
                at + ROW_PREVIOUS_OFFSET,
                indexSlots == 0 || replacedRow != View.ABSENT ? replacedRow + 1 : out.getInt(slot));
        out.putInt(at + ROW_RETIRED_OFFSET, 0);
        VarHandle.storeStoreFence(); // a reader that sees a link to the row must see the row
        if (indexSlots != 0) {
            out.putInt(slot, row + 1);
        }
    }

    /**
     * Returns where in the segment the index slot of a write is. A new key takes a free slot or that of a purged key, so a
     * key that is purged and written again many times does not lengthen its probe sequence. No slot is of a purged key
     * before the first purge is committed, so the links from the purge entry lead only to earlier purge entries.
     */
    private int findIndexSlot(final int hash, final int replacedRow, final int indexSlots) {
        final int index = view.base() + view.length() - indexSlots * INDEX_SLOT_LENGTH;
        int slot = ViewDescriptor.firstIndexSlot(hash, indexSlots);
        while (true) {
            final int row = view.bytes().getInt(index + slot * INDEX_SLOT_LENGTH) - 1;
            if (row == replacedRow || (replacedRow == View.ABSENT && row < view.rows() && !view.isCurrent(row))) {
                return index + slot * INDEX_SLOT_LENGTH;
            }
            slot = ViewDescriptor.nextIndexSlot(slot, indexSlots);
        }
    }

    /** Makes the appended change visible. */
    void commit() {
        VarHandle.releaseFence();
        view.bytes().putLong(view.base() + COMMIT_OFFSET, commitWord);
        view.bytes().putInt(view.base() + LOWEST_ENTRY_OFFSET, lowestEntry);
    }
}
