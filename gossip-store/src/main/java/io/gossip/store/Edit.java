package io.gossip.store;

import static io.gossip.store.ViewDescriptor.BUILT_VERSION_OFFSET;
import static io.gossip.store.ViewDescriptor.COMMIT_OFFSET;
import static io.gossip.store.ViewDescriptor.ENTRY_BYTES_OFFSET;

import io.gossip.store.memory.Segment;
import java.nio.ByteBuffer;

/**
 * A delta that overwrites values of a replica in place, so that steady overwrites never cause a compaction. This is a sequence lock with a
 * redo record: {@link EditPlanner} fills in this object, and the merging thread then {@linkplain OwnerRecord#beginEdit marks the record},
 * {@linkplain #apply applies} the edit and removes the mark. A reader that finds the mark combines the block with this object, through
 * {@link EditReader}. One instance serves all replicas of a store.
 *
 * <p><b>Assumptions</b>, in addition to those of {@link OwnerRecord}
 *
 * <ol>
 *   <li>This object does not change while a record is marked, so at most one record is. A merge calls {@link #recover} first.
 *   <li>The block has no appended rows. Each entry replaces the value of a different row, and fits in that row's place.
 *   <li>Readers terminate and stay inside the arrays, whatever mixture of edits they find in this object.
 * </ol>
 *
 * <b>Guarantees</b>
 *
 * <ol>
 *   <li>The whole delta becomes visible with the mark, which is one store.
 *   <li>An edit changes only the versions and values of its entries, the {@linkplain RowRing links} to and from their rows, the link between
 *       the newest and the oldest row, and three fields of the header. Keys, places and the index stay, so lookups are not disturbed.
 *   <li>This object holds the new entries and fields, and the old links. The new version therefore follows from it and from the unchanged
 *       bytes, however far the edit has come. No reader waits, and an interrupted edit can be repeated.
 *   <li>Setting and removing the mark each change the record's word, and a store-store fence follows. A reader whose word is unchanged has
 *       therefore seen no write of a later edit, neither in the block nor in this object.
 *   <li>A reader that edits have forced to start again {@linkplain OwnerRecord#requestAppends requests appends}. After the edit in
 *       progress, only a compaction can then disturb it.
 * </ol>
 */
final class Edit {
    /** Searches among the entries are linear. */
    static final int MAX_ENTRIES = 16;

    /** The most bytes of all entries together. */
    static final int MAX_LENGTH = 1536;

    /** Bounds the work that a reader loses to an edit. */
    static final int MAX_BLOCK_LENGTH = 256 << 10;

    /** The JVM picks a copy routine by alignment, and an odd start keeps that branch predictable. */
    static final int FIRST_START = 1;

    /** The encoded entries. The extra room lets a reader skip a key of any length at any start (assumption 3). */
    final Segment entries = Segment.onHeap(MAX_LENGTH + 512);

    final byte[] array = entries.bytes().array();
    final Target[] targets = new Target[MAX_ENTRIES];
    int count;

    // The block before the edit. The commit word names the newest row.
    long commit;
    int oldestRow;

    // The header after the edit.
    long version;
    int entryBytes;

    /** The record whose edit an error has interrupted, or null. */
    OwnerRecord interrupted;

    /** One entry of an edit, and the row that it overwrites. */
    static final class Target {
        // Where the entry is in the edit.
        int start;
        int end;

        int row;
        /** Where the row's entry is in the block. */
        int entryOffset;

        // The row's neighbours before the edit.
        int older;
        int newer;
    }

    Edit() {
        for (int i = 0; i < MAX_ENTRIES; i++) {
            targets[i] = new Target();
        }
    }

    /** Returns whether a block is small enough to be edited. */
    static boolean suits(final int rows, final long blockLength) {
        return rows <= ViewDescriptor.MAX_RING_ROWS && blockLength <= MAX_BLOCK_LENGTH;
    }

    /** Returns the target whose entry is at that offset in the block, or null. */
    Target targetAt(final int entryOffset) {
        for (int i = 0; i < count; i++) {
            if (targets[i].entryOffset == entryOffset) {
                return targets[i];
            }
        }
        return null;
    }

    /** Saves the links that the edit will change. A block gets its ring here, before its first edit. */
    void saveRing(final ByteBuffer bytes, final int base, final long blockCommit) {
        commit = ViewDescriptor.newestRow(blockCommit) != View.ABSENT
                ? blockCommit
                : ViewDescriptor.withNewestRow(
                        blockCommit, RowRing.create(bytes, base, ViewDescriptor.committedRows(blockCommit)));
        oldestRow = RowRing.newer(bytes, base, ViewDescriptor.newestRow(commit));
        int i = 0;
        do {
            final Target target = targets[i];
            target.newer = RowRing.newer(bytes, base, target.row);
            target.older = RowRing.older(bytes, base, target.row);
        } while (++i < count);
    }

    /** Writes the edit into the block of the marked record. */
    void apply(final ByteBuffer bytes, final int base) {
        int newest = ViewDescriptor.newestRow(commit);
        int i = 0;
        do {
            final Target target = targets[i];
            bytes.put(base + target.entryOffset, array, target.start, target.end - target.start);
            if (target.row != newest) {
                RowRing.moveAfter(bytes, base, target.row, newest);
                newest = target.row;
            }
        } while (++i < count);
        bytes.putInt(base + ENTRY_BYTES_OFFSET, entryBytes);
        bytes.putLong(base + COMMIT_OFFSET, ViewDescriptor.withNewestRow(commit, newest));
        bytes.putLong(base + BUILT_VERSION_OFFSET, version);
    }

    /** Completes an interrupted edit, unless its record has been discarded. Readers see the same version before and after. */
    void recover() {
        if (interrupted == null) {
            return;
        }
        if (OwnerRecord.isMarked(interrupted.lastPublish())) {
            final Segment segment = interrupted.memory().segment(interrupted.address());
            final int base = segment.offset(interrupted.address());
            restoreRing(segment.bytes(), base);
            apply(segment.bytes(), base);
        }
        interrupted.endEdit();
        interrupted = null;
    }

    private void restoreRing(final ByteBuffer bytes, final int base) {
        RowRing.link(bytes, base, ViewDescriptor.newestRow(commit), oldestRow);
        for (int i = 0; i < count; i++) {
            RowRing.link(bytes, base, targets[i].older, targets[i].row);
            RowRing.link(bytes, base, targets[i].row, targets[i].newer);
        }
    }
}
