package io.gossip.store;

import static io.gossip.store.ViewDescriptor.HEADER_LENGTH;
import static io.gossip.store.ViewDescriptor.INDEX_SLOT_LENGTH;
import static io.gossip.store.ViewDescriptor.ROW_LENGTH;

import io.gossip.StoreKey;
import io.gossip.store.memory.Segment;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;

/**
 * Finds a value in a record's log by the key object itself. Unlike {@link View#find} it needs no copy of the key and no
 * flyweight, so it serves callers that have no {@link ThreadScratch}. Any thread.
 */
final class KeyLocator {
    private KeyLocator() {}

    /**
     * Returns where the value of a key starts in the segment, or {@link View#ABSENT}. The length of the value precedes it. The
     * result is meaningful only if the publish {@linkplain OwnerRecord#isStill is still visible} afterwards.
     *
     * @param segment the segment of the publish's block
     * @param hash the {@link SlotHash} of the key
     */
    static int findValue(
            final OwnerRecord record,
            final long publish,
            final Segment segment,
            final StoreKey<?> key,
            final int hash) {
        final ByteBuffer bytes = segment.bytes();
        final int base = segment.offset(OwnerRecord.address(publish));
        final int rows = ViewDescriptor.committedRows(View.commitAt(bytes, base));
        final int length = bytes.getInt(base + ViewDescriptor.LENGTH_OFFSET);
        final int slots = bytes.getInt(base + ViewDescriptor.INDEX_SLOTS_OFFSET);
        if (!record.isStill(publish)) {
            return View.ABSENT; // the sizes may be those of another block
        }
        final int index = base + length - slots * INDEX_SLOT_LENGTH;
        int slot = ViewDescriptor.firstIndexSlot(hash, slots);
        for (int probe = 0; probe < (slots == 0 ? rows : slots); probe++) {
            final int link = slots == 0 ? probe + 1 : bytes.getInt(index + slot * INDEX_SLOT_LENGTH);
            if (link <= 0) {
                break;
            }
            final int row = link <= rows ? link - 1 : committed(bytes, base, length, rows, link - 1);
            if (row != View.ABSENT) {
                final int at = base + ViewDescriptor.rowOffset(row);
                final long word = bytes.getLong(at);
                final int entry = ViewDescriptor.entryOffset(word);
                if (ViewDescriptor.hash(word) == hash
                        && ViewDescriptor.isCurrent(bytes.getInt(at + ViewDescriptor.ROW_RETIRED_OFFSET), rows)
                        && entry >= 0
                        && entry <= length - EntryDescriptor.OVERHEAD - key.length()
                        && isValueOf(key, bytes, base + entry)) {
                    return EntryDescriptor.valueIndex(base + entry, key.length());
                }
            }
            slot = ViewDescriptor.nextIndexSlot(slot, slots);
        }
        return View.ABSENT;
    }

    /** Follows the links from a row that may be newer than a version with that many rows back to one that is not. */
    static int committed(final ByteBuffer bytes, final int base, final int length, final int rows, final int newest) {
        int row = newest;
        while (row >= rows) {
            VarHandle.acquireFence(); // a row is written before the link to it
            final int previous = row < (length - HEADER_LENGTH) / ROW_LENGTH
                    ? bytes.getInt(base + ViewDescriptor.rowOffset(row) + ViewDescriptor.ROW_PREVIOUS_OFFSET) - 1
                    : View.ABSENT;
            row = previous < row ? previous : View.ABSENT;
        }
        return Math.max(row, View.ABSENT);
    }

    private static boolean isValueOf(final StoreKey<?> key, final ByteBuffer bytes, final int entry) {
        if (EntryDescriptor.kind(bytes, entry) != EntryKind.SET
                || EntryDescriptor.keyLength(bytes, entry) != key.length()) {
            return false;
        }
        final int name = EntryDescriptor.keyIndex(entry);
        final int last = key.length() - Long.BYTES;
        long difference = last >= 0 ? bytes.getLong(name + last) ^ key.longAt(last) : 0;
        for (int i = 0; i < last; i += Long.BYTES) {
            difference |= bytes.getLong(name + i) ^ key.longAt(i);
        }
        for (int i = 0; last < 0 && i < key.length(); i++) {
            difference |= bytes.get(name + i) ^ key.byteAt(i);
        }
        return difference == 0;
    }

    /** Returns the length of the value that {@link #findValue} has found. */
    static int valueLength(final Segment segment, final int value, final StoreKey<?> key) {
        return EntryDescriptor.valueLength(
                segment.bytes(), value - EntryDescriptor.OVERHEAD - key.length(), key.length());
    }
}
