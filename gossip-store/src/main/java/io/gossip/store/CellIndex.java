package io.gossip.store;

import io.gossip.StoreKey;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Assigns the cells of an {@link OverwriteTable} to keys, and recycles them without allocating. One thread at a time changes
 * the index, and any thread reads it without locking. A lookup may miss its key while another one is being removed.
 */
final class CellIndex {
    static final int ABSENT = -1;

    private static final int MAX_PROBES = 64;
    private static final int GOLDEN_RATIO = 0x9E3779B9;

    private final AtomicReferenceArray<StoreKey<?>> keys;
    // Linear probing without wrapping: the hash code of a key in the upper half and its cell plus 1 in the lower, or 0.
    private final AtomicLongArray slots;
    // Keys that found no slot. This map stays fast if many names have the same hash code.
    private final Map<String, Integer> overflow = new ConcurrentHashMap<>();
    // The elements from the size on are the free cells.
    private final int[] freeCells;
    private int size;

    CellIndex(final int capacity) {
        keys = new AtomicReferenceArray<>(capacity);
        slots = new AtomicLongArray(2 * capacity + MAX_PROBES);
        freeCells = new int[capacity];
        for (int cell = 0; cell < capacity; cell++) {
            freeCells[cell] = cell;
        }
    }

    /** Returns the cell of a key, or {@link #ABSENT}. */
    int find(final StoreKey<?> key) {
        final int hash = key.hashCode();
        final int first = firstSlot(hash);
        for (int i = first; i < first + MAX_PROBES; i++) {
            final long slot = slots.get(i);
            if (slot == 0) {
                break;
            }
            if (hash(slot) == hash && holds(cell(slot), key)) {
                return cell(slot);
            }
        }
        return overflow.getOrDefault(key.name(), ABSENT);
    }

    @SuppressWarnings("ReferenceEquality")
    boolean holds(final int cell, final StoreKey<?> key) {
        final StoreKey<?> held = keys.get(cell);
        return held == key || key.equals(held);
    }

    /** Gives a cell to a key that has none. A cell must be free. */
    int add(final StoreKey<?> key) {
        final int cell = freeCells[size++];
        keys.setRelease(cell, key);
        final int first = firstSlot(key.hashCode());
        for (int i = first; i < first + MAX_PROBES; i++) {
            if (slots.get(i) == 0) {
                slots.setRelease(i, (long) key.hashCode() << Integer.SIZE | (cell + 1));
                return cell;
            }
        }
        overflow.put(key.name(), cell);
        return cell;
    }

    /** Frees the cell of a key, and returns whether it had one. */
    boolean remove(final StoreKey<?> key) {
        final int cell = find(key);
        if (cell == ABSENT) {
            return false;
        }
        if (overflow.remove(key.name()) == null) {
            int at = firstSlot(key.hashCode());
            while (cell(slots.get(at)) != cell) {
                at++;
            }
            clearSlot(at);
        }
        keys.setRelease(cell, null);
        freeCells[--size] = cell;
        return true;
    }

    /** Moves later keys back, so that no probe sequence has a gap. */
    private void clearSlot(final int at) {
        int gap = at;
        for (int i = at + 1; i < gap + MAX_PROBES && slots.get(i) != 0; i++) {
            if (firstSlot(hash(slots.get(i))) <= gap) {
                slots.setRelease(gap, slots.get(i));
                gap = i;
            }
        }
        slots.setRelease(gap, 0);
    }

    private int firstSlot(final int hash) {
        return ViewDescriptor.firstIndexSlot(hash * GOLDEN_RATIO, 2 * freeCells.length);
    }

    private static int hash(final long slot) {
        return (int) (slot >>> Integer.SIZE);
    }

    private static int cell(final long slot) {
        return (int) slot - 1;
    }

    /** Returns the key of a cell, or null if it is free. */
    StoreKey<?> key(final int cell) {
        return keys.get(cell);
    }

    int size() {
        return size;
    }
}
