package io.gossip.store;

import io.gossip.StoreKey;
import io.gossip.spi.NioBuffer;
import java.util.Arrays;

/**
 * Overwrites that were copied from an {@link OverwriteTable}, for a fold or a read. Reused and not thread-safe. Allocates
 * only when it holds more than ever before.
 */
final class OverwriteList {
    private static final int DIGIT_BITS = 6;
    private static final int DIGITS = 1 << DIGIT_BITS;

    private static final int MAX_WORDS = OverwriteTable.MAX_VALUE_LENGTH / Long.BYTES;

    private final NioBuffer entries = NioBuffer.allocate(0);
    private final int[] digitStarts = new int[DIGITS + 1];

    private StoreKey<?>[] keys = new StoreKey<?>[1];
    private long[] versions = new long[1];
    // The values lie next to each other, each in whole words.
    private long[] words = new long[MAX_WORDS];
    private int[] starts = new int[1];
    private byte[] lengths = new byte[1];
    private int[] order = new int[1];
    private int[] nextOrder = new int[1];
    private int size;
    private int wordCount;
    private long minVersion;
    private long maxVersion;

    OverwriteList clear() {
        size = 0;
        wordCount = 0;
        minVersion = Long.MAX_VALUE;
        maxVersion = 0;
        return this;
    }

    /** Copies the value of a node for the next {@link #add}, and returns its length. */
    int copyValue(final CellPages pages, final int node) {
        if (wordCount > words.length - MAX_WORDS) {
            words = Arrays.copyOf(words, 2 * words.length);
        }
        return pages.copy(node, words, wordCount);
    }

    /** Adds an overwrite whose value has just been copied. */
    void add(final StoreKey<?> key, final long version, final int length) {
        if (size == keys.length) {
            grow();
        }
        keys[size] = key;
        versions[size] = version;
        lengths[size] = (byte) length;
        starts[size] = wordCount;
        wordCount += (length + Long.BYTES - 1) / Long.BYTES;
        order[size] = size;
        size++;
        minVersion = Math.min(minVersion, version);
        maxVersion = Math.max(maxVersion, version);
    }

    /** The keys are replaced last, so an {@link OutOfMemoryError} leaves no array shorter than theirs. */
    private void grow() {
        versions = Arrays.copyOf(versions, 2 * size);
        starts = Arrays.copyOf(starts, 2 * size);
        lengths = Arrays.copyOf(lengths, 2 * size);
        order = Arrays.copyOf(order, 2 * size);
        nextOrder = new int[2 * size];
        keys = Arrays.copyOf(keys, 2 * size);
    }

    int size() {
        return size;
    }

    long maxVersion() {
        return maxVersion;
    }

    /** Returns the first word of the value that was added first, little endian. */
    long firstBits() {
        return words[0];
    }

    int firstLength() {
        return lengths[0];
    }

    /** Writes a value, and up to 7 bytes more to complete its last word. */
    void putValue(final int i, final NioBuffer out, final int index) {
        for (int offset = 0; offset < lengths[i]; offset += Long.BYTES) {
            out.putLong(index + offset, words[starts[i] + offset / Long.BYTES], EntryDescriptor.ORDER);
        }
    }

    /** Returns the buffer that {@link #encode} fills. */
    NioBuffer entries() {
        return entries;
    }

    /** Encodes the overwrites as adjacent entries by rising version, and returns their total length. */
    int encode() {
        sort();
        int capacity = wordCount * Long.BYTES;
        for (int i = 0; i < size; i++) {
            capacity += EntryDescriptor.OVERHEAD + keys[i].length();
        }
        if (capacity > entries.capacity()) {
            entries.wrap(new byte[Math.max(capacity, 2 * entries.capacity())]);
        }
        int entry = 0;
        for (int rank = 0; rank < size; rank++) {
            final int i = order[rank];
            final int value = EntryDescriptor.valueIndex(entry, keys[i].length());
            EntryDescriptor.putHead(entries, entry, versions[i], EntryKind.SET, keys[i].length());
            keys[i].putUtf8(entries, EntryDescriptor.keyIndex(entry));
            entries.putInt(value - Integer.BYTES, lengths[i], EntryDescriptor.ORDER);
            putValue(i, entries, value); // the next entry overwrites the unused bytes
            entry = value + lengths[i];
        }
        return entry;
    }

    /** Adds the {@linkplain #encode encoded} overwrites to empty writes. */
    void addTo(final Writes writes) {
        for (int entry = 0; writes.end() < size; entry += writes.length(writes.end() - 1)) {
            final long version = EntryDescriptor.version(entries, entry);
            writes.addEncoded(version, EntryKind.SET, entries, entry, EntryDescriptor.keyLength(entries, entry));
        }
    }

    StoreKey<?> key(final int index) {
        return keys[index];
    }

    /** A radix sort: the versions lie close together, and {@link Arrays#sort} may allocate. */
    private void sort() {
        final int bits = size < 2 ? 0 : Long.SIZE - Long.numberOfLeadingZeros(maxVersion - minVersion);
        for (int shift = 0; shift < bits; shift += DIGIT_BITS) {
            Arrays.fill(digitStarts, 0);
            for (int i = 0; i < size; i++) {
                digitStarts[digit(i, shift) + 1]++;
            }
            for (int digit = 1; digit < DIGITS; digit++) {
                digitStarts[digit] += digitStarts[digit - 1];
            }
            final int[] sorted = nextOrder;
            for (int rank = 0; rank < size; rank++) {
                sorted[digitStarts[digit(order[rank], shift)]++] = order[rank];
            }
            nextOrder = order;
            order = sorted;
        }
    }

    private int digit(final int i, final int shift) {
        return (int) ((versions[i] - minVersion) >>> shift) & (DIGITS - 1);
    }
}
