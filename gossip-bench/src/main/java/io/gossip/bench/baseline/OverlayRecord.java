package io.gossip.bench.baseline;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A record with lock-free writes: an immutable base and a short list of later writes, whose head is replaced by
 * compare-and-set. A read scans the list, so it is folded into a new base after {@value #MAX_OVERLAY} writes. Like {@link
 * PagedRecord} it is a lower bound for its design. Thread-safe.
 */
public final class OverlayRecord {
    private static final int MAX_OVERLAY = 32;

    private final Map<String, Integer> slots = new HashMap<>();
    private final AtomicReference<Write> newest = new AtomicReference<>();

    /** A write and thereby a version: the writes from this one back to the oldest, on top of the base. */
    private static final class Write {
        final long version;
        final int slot;
        final long value;
        final Write previous;
        // The version and the value of each slot.
        final long[] base;

        Write(final long version, final int slot, final long value, final Write previous, final long[] base) {
            this.version = version;
            this.slot = slot;
            this.value = value;
            this.previous = previous;
            this.base = base;
        }
    }

    /**
     * Creates a record with the value 1 under each key.
     *
     * @param keys all keys that will be written
     */
    public OverlayRecord(final List<String> keys) {
        newest.set(new Write(0, 0, 0, null, new long[2 * keys.size()]));
        for (final String key : keys) {
            slots.put(key, slots.size());
            put(key, 1);
        }
    }

    /**
     * Publishes the next version.
     *
     * @param key one of the keys
     * @param value its new value
     */
    public void put(final String key, final long value) {
        final int slot = slots.get(key);
        Write before;
        Write after;
        do {
            before = newest.get();
            final long version = before.version + 1;
            after = version % MAX_OVERLAY == 0
                    ? new Write(version, slot, value, null, fold(before))
                    : new Write(version, slot, value, before, before.base);
        } while (!newest.compareAndSet(before, after));
    }

    private static long[] fold(final Write write) {
        final long[] base = write.previous == null ? write.base.clone() : fold(write.previous);
        base[2 * write.slot] = write.version;
        base[2 * write.slot + 1] = write.value;
        return base;
    }

    /**
     * Reads a value.
     *
     * @param key one of the keys
     * @return its value
     */
    public long get(final String key) {
        final int slot = slots.get(key);
        final Write head = newest.get();
        for (Write write = head; write != null; write = write.previous) {
            if (write.slot == slot) {
                return write.value;
            }
        }
        return head.base[2 * slot + 1];
    }
}
