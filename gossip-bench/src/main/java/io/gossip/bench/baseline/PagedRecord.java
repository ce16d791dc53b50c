package io.gossip.bench.baseline;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A record with lock-free writes: a copy-on-write tree of index pages whose root is replaced by compare-and-set. It is a
 * lower bound for that design, because its keys are fixed, it encodes nothing, and it leaves memory to the garbage
 * collector. Thread-safe.
 */
public final class PagedRecord {
    private static final int PAGE_BITS = 4;
    private static final int PAGE_LENGTH = 1 << PAGE_BITS;

    private final Map<String, Integer> slots = new HashMap<>();
    private final int rootShift;
    private final AtomicReference<Root> root = new AtomicReference<>(new Root(0, new Object[PAGE_LENGTH]));

    /** One published version. */
    private static final class Root {
        final long version;
        final Object[] page;

        Root(final long version, final Object[] page) {
            this.version = version;
            this.page = page;
        }
    }

    private record Entry(long version, long value) {}

    /**
     * Creates a record with the value 1 under each key.
     *
     * @param keys all keys that will be written
     */
    public PagedRecord(final List<String> keys) {
        rootShift = (Integer.SIZE - 1 - Integer.numberOfLeadingZeros(keys.size())) / PAGE_BITS * PAGE_BITS;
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
        Root before;
        Root after;
        do {
            before = root.get();
            final long version = before.version + 1;
            after = new Root(version, copyWith(before.page, rootShift, slot, new Entry(version, value)));
        } while (!root.compareAndSet(before, after));
    }

    private static Object[] copyWith(final Object[] page, final int shift, final int slot, final Entry entry) {
        final Object[] copy = page == null ? new Object[PAGE_LENGTH] : page.clone();
        final int index = (slot >>> shift) & (PAGE_LENGTH - 1);
        copy[index] = shift == 0 ? entry : copyWith((Object[]) copy[index], shift - PAGE_BITS, slot, entry);
        return copy;
    }

    /**
     * Reads a value.
     *
     * @param key one of the keys
     * @return its value
     */
    public long get(final String key) {
        final int slot = slots.get(key);
        Object node = root.get().page;
        for (int shift = rootShift; shift >= 0; shift -= PAGE_BITS) {
            node = ((Object[]) node)[(slot >>> shift) & (PAGE_LENGTH - 1)];
        }
        return ((Entry) node).value();
    }
}
