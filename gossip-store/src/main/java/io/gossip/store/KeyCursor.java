package io.gossip.store;

import io.gossip.NodeId;
import io.gossip.store.memory.Memory;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * A {@link ValueCursor} that watches one number in the record's block instead of repeating the lookup. For a value that is
 * the retirement mark of its row, so writes of other keys leave the copy valid. For an absent key it is the commit word.
 * For this node's record it also checks the key's cell in the {@link OverwriteTable}.
 */
final class KeyCursor implements ValueCursor {
    private final OwnerTable owners;
    private final NodeId owner;
    private final KnownKey key;
    private final View view = new View();
    private final CopyBuffer copy = new CopyBuffer();
    // Null for a peer's record.
    private final OverwriteList overwrite;

    // The copy is current while this block is visible and the watched word in it has not changed. The buffer is null
    // while nothing is watched.
    private OwnerRecord record;
    private long publish;
    private ByteBuffer watched;
    private int watchedIndex;
    private long watchedWord;

    private boolean hasValue;
    private long counter;
    private long nonce;
    private int offset;
    private int length;
    private long bits;

    KeyCursor(final OwnerTable owners, final NodeId owner, final KnownKey key) {
        this.owners = owners;
        this.owner = owner;
        this.key = key;
        this.record = owners.byId(owner);
        this.overwrite = record instanceof SelfRecord ? new OverwriteList() : null;
    }

    @Override
    public boolean refresh() {
        return overwrite == null ? refreshFromLog() : refreshOwn();
    }

    /** An overwrite above the folded version is the current value, because any other write folds first. */
    private boolean refreshOwn() {
        while (true) {
            final OverwriteTable table = record.overwriteTable();
            if (table == null) {
                return refreshFromLog();
            }
            final long foldedVersion = table.foldedVersion();
            final boolean isInLog = refreshFromLog();
            final boolean isOverwritten = table.read(key.key(), foldedVersion, overwrite.clear());
            if (table.foldedVersion() == foldedVersion) {
                if (isOverwritten) {
                    copyOverwrite();
                }
                return isOverwritten || isInLog;
            }
        }
    }

    /** Replaces the copy of the log's value. The fold of this overwrite, or of a later one, will cause a new lookup. */
    private void copyOverwrite() {
        length = overwrite.firstLength();
        bits = length == Long.BYTES ? overwrite.firstBits() : 0;
        offset = copy.copyValue(overwrite);
    }

    private boolean refreshFromLog() {
        VarHandle.acquireFence(); // so that a caller that polls reads the word anew each time
        // The block is checked last: only then is the word known to have been read from it.
        final boolean isCurrent =
                watched != null && watched.getLong(watchedIndex) == watchedWord && record.isStill(publish);
        return isCurrent ? hasValue : lookUp();
    }

    private boolean lookUp() {
        watched = null;
        // A released record stays empty, and its owner gets a new one if it returns.
        if (record == null || OwnerRecord.address(record.lastPublish()) == Memory.NONE) {
            record = owners.byId(owner);
        }
        while (record != null) {
            publish = record.lastPublish();
            if (OwnerRecord.address(publish) == Memory.NONE) {
                break;
            }
            if (record.tryShow(publish, view) && tryCopy()) {
                watched = view.bytes();
                bits = hasValue && length == Long.BYTES ? buffer().getLong(offset, ByteOrder.LITTLE_ENDIAN) : 0;
                return hasValue;
            }
        }
        return false;
    }

    private boolean tryCopy() {
        final int row = key.findIn(view);
        hasValue = row != View.ABSENT && view.isValue(row);
        watchedIndex = view.base() + ViewDescriptor.COMMIT_OFFSET;
        watchedWord = ViewDescriptor.commit(view.rows(), view.liveCount());
        counter = view.counter();
        nonce = view.nonce();
        if (hasValue) {
            final ByteBuffer bytes = view.bytes();
            final int entry = view.entry(row);
            final int end = view.endOf(entry);
            length = Math.max(0, end - EntryDescriptor.valueIndex(entry, key.length()));
            offset = copy.copyValue(bytes, end - length, length);
            watchRow(bytes, row);
        }
        return record.isStill(publish);
    }

    /** A row that is marked already will not change again when the write that marked it is committed. */
    private void watchRow(final ByteBuffer bytes, final int row) {
        final int links = view.base() + ViewDescriptor.rowOffset(row) + ViewDescriptor.ROW_PREVIOUS_OFFSET;
        final long word = bytes.getLong(links);
        VarHandle.acquireFence();
        if (bytes.getInt(view.retiredIndex(row)) == 0) {
            watchedIndex = links;
            watchedWord = word;
        }
    }

    @Override
    public long counter() {
        return counter;
    }

    @Override
    public long nonce() {
        return nonce;
    }

    @Override
    public DirectBuffer buffer() {
        return copy.buffer();
    }

    @Override
    public int offset() {
        return offset;
    }

    @Override
    public int length() {
        return length;
    }

    @Override
    public long bits() {
        return bits;
    }
}
