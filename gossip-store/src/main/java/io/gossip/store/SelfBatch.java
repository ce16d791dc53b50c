package io.gossip.store;

import io.gossip.Batch;
import io.gossip.InvalidValueException;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.Topic;
import io.gossip.ValueCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Collects the writes of one batch after another, the last of each key. Confined to one thread. A batch of a few keys
 * allocates nothing if its callback is one that ran recently.
 */
final class SelfBatch {
    /** Up to so many keys are found by scanning, and their buffers are reused. */
    private static final int MAX_SCANNED_KEYS = 32;

    private static final int MAX_HANDLES = 16;

    private final List<SelfWrite> writes = new ArrayList<>();
    private final List<SelfWrite> events = new ArrayList<>();
    private final List<SelfWrite> unused = new ArrayList<>();
    // Replaces the list of writes in a larger batch. Strings are comparable, so it stays fast if hash codes collide.
    private Map<String, SelfWrite> byName;

    private final Handle[] handles = new Handle[MAX_HANDLES];
    private int nextHandle;

    /** Runs a callback and returns its writes in order, the events after the values. They are valid until the next call. */
    List<SelfWrite> collect(final Consumer<Batch> callback, final StoreLimits limits) {
        clear();
        final Handle handle = handleOf(callback);
        handle.limits = limits;
        handle.isOver = false;
        try {
            callback.accept(handle);
        } finally {
            handle.isOver = true;
        }
        if (byName != null) {
            writes.addAll(byName.values());
        }
        if (!events.isEmpty()) {
            writes.addAll(events);
        }
        return writes;
    }

    /** A handle is reused only for the same callback, so one that has leaked cannot write to the batch of another. */
    @SuppressWarnings("ReferenceEquality")
    private Handle handleOf(final Consumer<Batch> callback) {
        for (int i = 0; i < MAX_HANDLES && handles[i] != null; i++) {
            if (handles[i].callback == callback) {
                return handles[i];
            }
        }
        final Handle handle = new Handle(callback);
        handles[nextHandle] = handle;
        nextHandle = (nextHandle + 1) % MAX_HANDLES;
        return handle;
    }

    private void clear() {
        while (!writes.isEmpty()) {
            recycle(writes.remove(writes.size() - 1));
        }
        events.clear();
        byName = null;
    }

    private void recycle(final SelfWrite write) {
        if (unused.size() < MAX_SCANNED_KEYS) {
            unused.add(write);
        }
    }

    /** Moves a repeated key to the end, so that versions follow the order of the last writes. */
    private void add(final SelfWrite write) {
        if (byName == null && writes.size() == MAX_SCANNED_KEYS) {
            final Map<String, SelfWrite> map = new LinkedHashMap<>();
            writes.forEach(earlier -> map.put(earlier.key().name(), earlier));
            byName = map;
            writes.clear();
        }
        if (byName != null) {
            byName.remove(write.key().name());
            byName.put(write.key().name(), write);
            return;
        }
        final int hash = write.key().hashCode();
        for (int i = 0; i < writes.size(); i++) {
            final StoreKey<?> earlier = writes.get(i).key();
            if (earlier.hashCode() == hash && earlier.equals(write.key())) {
                recycle(writes.remove(i));
                break;
            }
        }
        writes.add(write);
    }

    /** The view that a callback gets. Once the callback has returned, it touches nothing that the thread reuses. */
    private final class Handle implements Batch {
        final Consumer<Batch> callback;
        StoreLimits limits;
        boolean isOver;

        Handle(final Consumer<Batch> callback) {
            this.callback = callback;
        }

        @Override
        public <T> Batch put(final StoreKey<T> key, final T value) {
            return putFor(key, value, 0);
        }

        @Override
        public Batch putLong(final StoreKey<Long> key, final long value) {
            return key != null && ValueCodec.int64().equals(key.codec())
                    ? addIfOpen(next().putLong(key, value, limits))
                    : put(key, value);
        }

        @Override
        public Batch putDouble(final StoreKey<Double> key, final double value) {
            return key != null && ValueCodec.float64().equals(key.codec())
                    ? addIfOpen(next().putLong(key, Double.doubleToRawLongBits(value), limits))
                    : put(key, value);
        }

        @Override
        public <T> Batch put(final StoreKey<T> key, final T value, final Duration ttl) {
            return putFor(key, value, SelfWrite.ttlNs(ttl));
        }

        private <T> Batch putFor(final StoreKey<T> key, final T value, final long ttlNs) {
            return addIfOpen(next().put(key, value, ttlNs, limits));
        }

        @Override
        public Batch remove(final StoreKey<?> key) {
            return addIfOpen(next().remove(key, limits));
        }

        @Override
        public <T> Batch publish(final Topic<T> topic, final T value) {
            final SelfWrite event = new SelfWrite().event(topic, value, limits);
            if (isOver) {
                throw new InvalidValueException("the batch was used after its callback returned, topic=" + topic);
            }
            events.add(event);
            return this;
        }

        private SelfWrite next() {
            return isOver || unused.isEmpty() ? new SelfWrite() : unused.remove(unused.size() - 1);
        }

        private Batch addIfOpen(final SelfWrite write) {
            if (isOver) {
                throw new InvalidValueException("the batch was used after its callback returned, key=" + write.key());
            }
            add(write);
            return this;
        }
    }
}
