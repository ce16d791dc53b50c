package io.gossip.store;

import io.gossip.StoreKey;
import io.gossip.spi.NioBuffer;
import java.nio.ByteBuffer;

/** The bytes of a key, and what one store takes it by, so that a key that is read again is not read itself. One thread. */
final class KnownKey {
    // As an entry of a view that sets it.
    private final NioBuffer entry = NioBuffer.allocate(EntryDescriptor.OVERHEAD + StoreKey.MAX_LENGTH + 1);
    private StoreKey<?> key;
    private SlotHash hash;
    private long slot;
    private int length;
    // Of the entry: its kind, the length of the key and the begin of that in one word, and the last word of the key.
    private long head;
    private long headMask;
    private int lastOffset;
    private long last;
    // Where it was found last: owners mostly write the same keys in the same order.
    private int row;
    private int rowsEntry;

    /** Becomes that of a key in a store with that hash. */
    KnownKey of(final StoreKey<?> wanted, final SlotHash ofStore) {
        if (key != wanted || hash != ofStore) {
            length = wanted.length();
            EntryDescriptor.putHead(entry, 0, 0, EntryKind.SET, length);
            wanted.putUtf8(entry, EntryDescriptor.KEY_OFFSET);
            slot = ViewDescriptor.slot(ofStore.of(entry, EntryDescriptor.KEY_OFFSET, length), EntryKind.SET, length);
            lastOffset = EntryDescriptor.KEY_OFFSET + length - Long.BYTES;
            last = entry.getLong(lastOffset);
            headMask = lastOffset >= EntryDescriptor.KIND_OFFSET
                    ? -1
                    : -1L >>> (EntryDescriptor.KIND_OFFSET - lastOffset) * Byte.SIZE;
            head = entry.getLong(EntryDescriptor.KIND_OFFSET, EntryDescriptor.ORDER) & headMask;
            key = wanted;
            hash = ofStore;
            row = 0;
        }
        return this;
    }

    /**
     * Tries the row in which the key was found last. Safe on a block that may have been reused.
     *
     * @param bytes the segment of the block
     * @param base where the block starts
     * @param rows its committed rows
     * @return the offset in the block of the entry that sets the key, or {@link View#ABSENT}
     */
    int findAgain(final ByteBuffer bytes, final int base, final int rows) {
        final int limit = bytes.capacity() - base;
        final int rowOffset = ViewDescriptor.rowOffset(row);
        if (rowOffset > limit - ViewDescriptor.ROW_LENGTH
                || row >= rows
                || !ViewDescriptor.isCurrent(
                        bytes.getInt(base + rowOffset + ViewDescriptor.ROW_RETIRED_OFFSET), rows)) {
            return View.ABSENT;
        }
        final int entryOffset = ViewDescriptor.entryOffset(bytes.getLong(base + rowOffset));
        if (entryOffset == rowsEntry && rowsEntry <= limit - EntryDescriptor.OVERHEAD - length) {
            // Not the number just read: so the processor has the entry fetched before it knows that number.
            return isAt(bytes, base + rowsEntry) ? rowsEntry : View.ABSENT;
        }
        if (entryOffset < 0 || entryOffset > limit - EntryDescriptor.OVERHEAD - length) {
            return View.ABSENT;
        }
        rowsEntry = entryOffset;
        return isAt(bytes, base + entryOffset) ? entryOffset : View.ABSENT;
    }

    private boolean isAt(final ByteBuffer bytes, final int held) {
        return (EntryDescriptor.head(bytes, held) & headMask) == head
                && (lastOffset <= EntryDescriptor.KIND_OFFSET
                        || bytes.getLong(held + lastOffset) == last
                                && (lastOffset <= 2 * Long.BYTES || isBetweenAt(bytes, held)));
    }

    private boolean isBetweenAt(final ByteBuffer bytes, final int held) {
        for (int i = 2 * Long.BYTES; i < lastOffset; i += Long.BYTES) {
            if (bytes.getLong(held + i) != entry.getLong(i)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the current row of the key, whatever the kind of its entry, or {@link View#ABSENT}. */
    int findIn(final View view) {
        final int found = view.find(slot, entry, EntryDescriptor.KEY_OFFSET, row);
        if (found != View.ABSENT) {
            row = found;
        }
        return found;
    }

    StoreKey<?> key() {
        return key;
    }

    int length() {
        return length;
    }
}
