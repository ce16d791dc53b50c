package io.gossip.store;

import io.gossip.StoreKey;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Maps keys to the cells of an {@link OverwriteTable}. Lookups and insertions are lock-free. Nothing is ever removed, so
 * threads that insert the same key follow the same probe sequence and agree on one cell.
 */
final class CellIndex {
    /** No key has this cell. */
    static final int ABSENT = 0;

    private static final VarHandle SLOTS = MethodHandles.arrayElementVarHandle(int[].class);

    private static final int MAX_PROBES = 64;
    private static final int GOLDEN_RATIO = 0x9E3779B9;

    private final int cellMask;
    private final int tagShift;
    // A key is stored before the slot or the overflow entry that publishes its cell.
    private final StoreKey<?>[] keys;
    // Linear probing without wrapping. A slot holds a cell in its low bits and part of the hash above them, or 0.
    private final int[] slots;
    // Keys that found no slot. This map stays fast if many names have the same hash code, and it takes no lock.
    private final Map<String, Integer> overflow = new ConcurrentSkipListMap<>();

    CellIndex(final int capacity) {
        tagShift = Integer.SIZE - Integer.numberOfLeadingZeros(capacity);
        cellMask = (1 << tagShift) - 1;
        keys = new StoreKey<?>[capacity];
        slots = new int[2 * capacity + MAX_PROBES];
    }

    /** Returns the cell of a key, or {@link #ABSENT}. */
    int find(final StoreKey<?> key) {
        final int hash = key.hashCode() * GOLDEN_RATIO;
        final int first = firstSlot(hash);
        final int slot = (int) SLOTS.getVolatile(slots, first);
        return slot == 0 || holds(slot, hash, key) ? slot & cellMask : findAfter(first, hash, key);
    }

    /** Most keys are in their first slot, and entering a loop costs more than checking it. */
    private int findAfter(final int first, final int hash, final StoreKey<?> key) {
        for (int i = first + 1; i < first + MAX_PROBES; i++) {
            final int slot = (int) SLOTS.getVolatile(slots, i);
            if (slot == 0 || holds(slot, hash, key)) {
                return slot & cellMask;
            }
        }
        return overflow.getOrDefault(key.name(), ABSENT);
    }

    /** Gives a key an unused cell of the caller, unless it has one already. Returns the cell that the key has now. */
    int add(final StoreKey<?> key, final int cell) {
        keys[cell] = key;
        final int hash = key.hashCode() * GOLDEN_RATIO;
        final int first = firstSlot(hash);
        for (int i = first; i < first + MAX_PROBES; i++) {
            if ((int) SLOTS.getVolatile(slots, i) == 0 && SLOTS.compareAndSet(slots, i, 0, hash << tagShift | cell)) {
                return cell;
            }
            final int slot = (int) SLOTS.getVolatile(slots, i);
            if (holds(slot, hash, key)) {
                return slot & cellMask;
            }
        }
        return overflow.computeIfAbsent(key.name(), name -> cell);
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean holds(final int slot, final int hash, final StoreKey<?> key) {
        if ((slot & ~cellMask) != hash << tagShift) {
            return false;
        }
        final StoreKey<?> held = keys[slot & cellMask];
        return held == key || key.equals(held);
    }

    private int firstSlot(final int hash) {
        return ViewDescriptor.firstIndexSlot(hash, slots.length - MAX_PROBES);
    }

    /** Returns the key of a cell that has been written. */
    StoreKey<?> key(final int cell) {
        return keys[cell];
    }
}
