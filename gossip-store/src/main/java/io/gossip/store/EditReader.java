package io.gossip.store;

import io.gossip.spi.NioBuffer;
import java.nio.ByteBuffer;

/**
 * The reader's part of an {@link Edit}: reads a marked record, whose block may be half written. An edited entry comes from the edit, and any
 * other from the block. Nothing waits for the merging thread, and nothing is copied but the result.
 *
 * <p>The edit may end and be reused at any time, so a result is meaningful only if the publish {@linkplain OwnerRecord#isStill is still
 * visible} afterwards. An instance iterates over the entries, and is not thread-safe.
 */
final class EditReader {
    private final View view;

    private OwnerRecord record;
    private long publish;
    private int row;
    private int rowsLeft;
    private int nextTarget;

    // The current entry.
    private NioBuffer buffer;
    private int start;
    private int end;

    /** The view shows the marked block whenever this is used. */
    EditReader(final View view) {
        this.view = view;
    }

    /** Returns the version of a publish, given the one that its block states. */
    static long version(final OwnerRecord record, final long publish, final long blockVersion) {
        return OwnerRecord.isMarked(publish) ? record.edit().version : blockVersion;
    }

    /** Returns where in {@link #bytes} the replacement of the block's entry at that offset starts, or {@link View#ABSENT} if it has none. */
    static int replacement(final OwnerRecord record, final long publish, final int entryOffset) {
        final Edit.Target target = OwnerRecord.isMarked(publish) ? record.edit().targetAt(entryOffset) : null;
        return target == null ? View.ABSENT : target.start;
    }

    /** Returns the memory that holds the replacements. */
    static ByteBuffer bytes(final OwnerRecord record) {
        return record.edit().entries.bytes();
    }

    /** Returns where a replacement with a key of that length ends, which is always inside {@link #bytes}. */
    static int endOf(final OwnerRecord record, final int replacement, final int keyLength) {
        final ByteBuffer bytes = bytes(record);
        final int value = EntryDescriptor.valueIndex(replacement, keyLength);
        return value
                + Math.min(
                        EntryDescriptor.valueLength(bytes, replacement, keyLength) & Integer.MAX_VALUE,
                        bytes.capacity() - value);
    }

    /** Copies the entries above a version, by rising version. */
    void addEntriesAfter(
            final OwnerRecord owner, final long marked, final long versionExclusive, final CopyBuffer copy) {
        begin(owner, marked);
        while (next()) {
            if (EntryDescriptor.version(buffer, start) > versionExclusive) {
                copy.add(buffer.memory(), start, end - start);
            }
        }
    }

    /** Copies the selected entries by rising version, without the purge entry. */
    void addSelected(final OwnerRecord owner, final long marked, final EntrySelector selector, final CopyBuffer copy) {
        begin(owner, marked);
        int range = 0;
        while (next()) {
            if (EntryDescriptor.kind(buffer, start) != EntryKind.PURGE) {
                range = copy.addIfInRange(buffer, start, end, selector, range);
            }
        }
    }

    private void begin(final OwnerRecord owner, final long marked) {
        record = owner;
        publish = marked;
        row = owner.edit().oldestRow;
        rowsLeft = view.rows();
        nextTarget = 0;
    }

    /** Steps through the unedited rows in their old order, and then through the edit. Gives up as soon as the mark is gone. */
    private boolean next() {
        final Edit edit = record.edit();
        while (rowsLeft > 0 && record.isStill(publish)) {
            rowsLeft--;
            start = view.entry(row);
            row = newerBeforeEdit(edit);
            if (edit.targetAt(start - view.base()) == null) {
                buffer = view.buffer();
                end = view.endOf(start);
                return record.isStill(publish);
            }
        }
        if (nextTarget >= edit.count) {
            return false;
        }
        final Edit.Target target = edit.targets[nextTarget++];
        buffer = edit.entries.buffer();
        start = target.start;
        end = target.end;
        return record.isStill(publish);
    }

    /** The newest row's link changes too, but the walk ends there. */
    private int newerBeforeEdit(final Edit edit) {
        for (int i = 0; i < edit.count; i++) {
            final Edit.Target target = edit.targets[i];
            if (target.row == row) {
                return target.newer;
            }
            if (target.older == row) {
                return target.row;
            }
        }
        return RowRing.newer(view.bytes(), view.base(), row);
    }
}
