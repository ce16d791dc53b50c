package io.gossip.store;

import io.gossip.StoreKey;
import io.gossip.spi.NioBuffer;
import io.gossip.store.memory.Memory;
import java.util.Arrays;

/**
 * Numbered writes of one owner by rising version, at most one per slot, and the version of the record that they are
 * based on. Keys and values stay in their source. Offsets and lengths are validated once and kept here, so a source that
 * would answer differently the second time is never asked again.
 *
 * <p>Reused and not thread-safe. Grows to the largest number of writes it ever held.
 */
final class Writes {
    private static final int FIRST_CAPACITY = 32;

    private final SlotHash slotHash;
    private final RepeatedSlot repeated = new RepeatedSlot();
    private final View base = new View();
    private boolean hasBase;

    private long[] versions = new long[FIRST_CAPACITY];
    private long[] slots = new long[FIRST_CAPACITY];
    private int[] keyOffsets = new int[FIRST_CAPACITY];
    private int[] valueOffsets = new int[FIRST_CAPACITY];
    private int[] valueLengths = new int[FIRST_CAPACITY];
    private int[] replacedRows = new int[FIRST_CAPACITY];
    private NioBuffer[] buffers = new NioBuffer[FIRST_CAPACITY];

    private int first;
    private int count;
    private int purge;
    // The row after the one that the last write replaces. Owners often write their keys in the same order.
    private int nextRow;
    // The writes before this one replace rising rows, and therefore have different slots.
    private int risingEnd;
    // The writes before this one are values.
    private int valuesEnd;
    // The writes before this one are encoded entries that lie next to each other in one buffer.
    private int runEnd;
    // The writes before this one are encoded entries at the start of an array each.
    private int arraysEnd;
    // Null while the chunk is within all limits.
    private ExceededLimit exceeded;

    Writes(final SlotHash slotHash) {
        this.slotHash = slotHash;
        clear();
    }

    /** Removes all writes and the base. */
    void clear() {
        exceeded = null;
        hasBase = false;
        first = 0;
        count = 0;
        purge = -1;
        nextRow = 0;
        risingEnd = 0;
        valuesEnd = 0;
        runEnd = 0;
        arraysEnd = 0;
    }

    /** Clears this and drops the references to the sources, which may be large. */
    void letGo() {
        Arrays.fill(buffers, 0, count, null);
        clear();
    }

    /** Clears this and bases the following writes on the block at an address, or on nothing for {@link Memory#NONE}. */
    void begin(final Memory memory, final long address) {
        clear();
        hasBase = address != Memory.NONE && base.wrap(memory, address);
    }

    /** Bases the writes that are not skipped on another block, or on nothing for {@link Memory#NONE}. */
    void rebase(final Memory memory, final long address) {
        hasBase = address != Memory.NONE && base.wrap(memory, address);
        for (int i = first; i < count; i++) {
            replacedRows[i] = hasBase ? base.find(slots[i], buffers[i], keyOffsets[i], 0) : View.ABSENT;
        }
    }

    SlotHash slotHash() {
        return slotHash;
    }

    boolean hasBase() {
        return hasBase;
    }

    /** Returns the flyweight that shows the base while there is one. It is always the same object. */
    View base() {
        return base;
    }

    /** Records the limit that the chunk exceeds, or null if something else is wrong with it. */
    void exceeded(final ExceededLimit limit) {
        exceeded = limit;
    }

    ExceededLimit exceeded() {
        return exceeded;
    }

    /** Returns {@link View#keyLengthIfSame} for the row after the one that the last write replaces. */
    int keyLengthIfNext(final NioBuffer buffer, final int entry) {
        return hasBase && nextRow < base.rows() ? base.keyLengthIfSame(nextRow, buffer, entry) : View.ABSENT;
    }

    /** Adds an encoded value for which {@link #keyLengthIfNext} has just returned that length. */
    void addNext(
            final long version, final NioBuffer buffer, final int entry, final int keyLength, final int valueLength) {
        final long slot = ViewDescriptor.slot(ViewDescriptor.hash(base.row(nextRow)), EntryKind.SET, keyLength);
        final int value = EntryDescriptor.valueIndex(entry, keyLength);
        store(version, slot, buffer, EntryDescriptor.keyIndex(entry), value, valueLength, nextRow);
        extendRun(buffer, entry);
    }

    /** Adds a write whose key and value lie in one buffer. */
    void add(
            final long version,
            final int kind,
            final NioBuffer buffer,
            final int keyOffset,
            final int keyLength,
            final int valueOffset,
            final int valueLength) {
        final long slot = ViewDescriptor.slot(slotHash.of(kind, buffer, keyOffset, keyLength), kind, keyLength);
        final int row = hasBase ? base.find(slot, buffer, keyOffset, nextRow) : View.ABSENT;
        store(version, slot, buffer, keyOffset, valueOffset, valueLength, row);
        if (kind == EntryKind.PURGE) {
            purge = count - 1;
        }
    }

    /** Adds a write that lies wholly inside its buffer in the form of {@link EntryDescriptor}. */
    void addEncoded(final long version, final int kind, final NioBuffer buffer, final int entry, final int keyLength) {
        final int length = EntryDescriptor.valueLength(buffer, entry, keyLength);
        final int value = EntryDescriptor.valueIndex(entry, keyLength);
        add(version, kind, buffer, EntryDescriptor.keyIndex(entry), keyLength, value, length);
        extendRun(buffer, entry);
    }

    /** Adds a value or tombstone of this node, which is encoded at the start of a buffer that wraps a whole array. */
    void addOwn(
            final long version, final int kind, final StoreKey<?> key, final NioBuffer entry, final int valueLength) {
        final long slot = ViewDescriptor.slot(slotHash.of(key), kind, key.length());
        final int row = base.find(slot, entry, EntryDescriptor.KEY_OFFSET, nextRow);
        store(
                version,
                slot,
                entry,
                EntryDescriptor.KEY_OFFSET,
                EntryDescriptor.valueIndex(0, key.length()),
                valueLength,
                row);
        extendRun(entry, 0);
        if (arraysEnd == count - 1) {
            arraysEnd = count;
        }
    }

    /** Returns whether a write is known to be an encoded entry at the start of its buffer's array. */
    boolean startsArray(final int i) {
        return i < arraysEnd;
    }

    /** Adds a row of a view under its own version or another one. */
    void add(final View view, final int row, final long version) {
        final int entry = view.entry(row);
        final int keyLength = view.keyLength(row);
        if (version == view.rowVersion(row)) {
            addEncoded(version, view.kind(row), view.buffer(), entry, keyLength);
        } else {
            final int key = EntryDescriptor.keyIndex(entry);
            add(version, view.kind(row), view.buffer(), key, keyLength, view.valueIndex(row), view.valueLength(row));
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private void store(
            final long version,
            final long slot,
            final NioBuffer buffer,
            final int keyOffset,
            final int valueOffset,
            final int valueLength,
            final int row) {
        if (count == versions.length) {
            grow();
        }
        versions[count] = version;
        slots[count] = slot;
        replacedRows[count] = row;
        if (row >= nextRow && risingEnd == count) {
            risingEnd++;
        }
        if (valuesEnd == count && ViewDescriptor.kind(slot) == EntryKind.SET) {
            valuesEnd++;
        }
        nextRow = row + 1;
        // The collector's write barrier makes storing a reference more expensive than comparing it.
        if (buffers[count] != buffer) {
            buffers[count] = buffer;
        }
        keyOffsets[count] = keyOffset;
        valueOffsets[count] = valueOffset;
        valueLengths[count] = valueLength;
        count++;
    }

    @SuppressWarnings("ReferenceEquality")
    private void extendRun(final NioBuffer buffer, final int entry) {
        final int i = count - 1;
        if (runEnd == i
                && (i == 0 || (buffers[i - 1] == buffer && valueOffsets[i - 1] + valueLengths[i - 1] == entry))) {
            runEnd = count;
        }
    }

    /** The array of versions is replaced last, so an {@link OutOfMemoryError} leaves no array shorter than it. */
    private void grow() {
        final int capacity = 2 * versions.length;
        slots = Arrays.copyOf(slots, capacity);
        keyOffsets = Arrays.copyOf(keyOffsets, capacity);
        valueOffsets = Arrays.copyOf(valueOffsets, capacity);
        valueLengths = Arrays.copyOf(valueLengths, capacity);
        buffers = Arrays.copyOf(buffers, capacity);
        replacedRows = Arrays.copyOf(replacedRows, capacity);
        versions = Arrays.copyOf(versions, capacity);
    }

    void removeLast() {
        count--;
        buffers[count] = null;
        runEnd = Math.min(runEnd, count);
        arraysEnd = Math.min(arraysEnd, count);
        risingEnd = Math.min(risingEnd, count);
        valuesEnd = Math.min(valuesEnd, count);
    }

    /** Skips the writes up to a version, which are known already. */
    void skipTo(final long versionInclusive) {
        while (first < count && versions[first] <= versionInclusive) {
            first++;
        }
    }

    /** Returns the first write that is not skipped. */
    int first() {
        return first;
    }

    /** Returns the number of writes, including the skipped ones. */
    int end() {
        return count;
    }

    long version(final int i) {
        return versions[i];
    }

    int kind(final int i) {
        return ViewDescriptor.kind(slots[i]);
    }

    boolean isTombstone(final int i) {
        return kind(i) == EntryKind.TOMBSTONE;
    }

    /** Returns the {@link ViewDescriptor#slot} of a write. */
    long slot(final int i) {
        return slots[i];
    }

    /** Returns the row of the base that a write replaces, or {@link View#ABSENT}. */
    int replacedRow(final int i) {
        return replacedRows[i];
    }

    NioBuffer buffer(final int i) {
        return buffers[i];
    }

    int keyOffset(final int i) {
        return keyOffsets[i];
    }

    int keyLength(final int i) {
        return ViewDescriptor.keyLength(slots[i]);
    }

    int valueOffset(final int i) {
        return valueOffsets[i];
    }

    int valueLength(final int i) {
        return valueLengths[i];
    }

    /** Returns the length of a write as an entry. */
    int length(final int i) {
        return EntryDescriptor.OVERHEAD + keyLength(i) + valueLengths[i];
    }

    /** Writes one of them as an entry. */
    void copy(final int i, final NioBuffer out, final int entry) {
        if (i < runEnd) {
            out.putBytes(entry, buffers[i], entry(i), length(i));
        } else {
            EntryDescriptor.put(
                    out,
                    entry,
                    versions[i],
                    kind(i),
                    buffers[i],
                    keyOffsets[i],
                    keyLength(i),
                    valueOffsets[i],
                    valueLengths[i]);
        }
    }

    /** Returns whether the writes that are not skipped are adjacent encoded entries, from {@link #entry} of the first on. */
    boolean isRun() {
        return runEnd == count && first < count;
    }

    boolean areValues() {
        return valuesEnd == count;
    }

    boolean isRunOfValues() {
        return isRun() && areValues();
    }

    /** Returns where a write of a run starts in its buffer. */
    int entry(final int i) {
        return keyOffsets[i] - EntryDescriptor.KEY_OFFSET;
    }

    int runLength() {
        final int last = count - 1;
        return valueOffsets[last] + valueLengths[last] - entry(first);
    }

    /** Returns the purge among the writes that are not skipped, or -1. */
    int purge() {
        return purge >= first ? purge : -1;
    }

    /** Returns whether two writes have the same slot, which no valid chunk does. */
    boolean hasSlotTwice() {
        return risingEnd < count && repeated.isIn(this);
    }
}
