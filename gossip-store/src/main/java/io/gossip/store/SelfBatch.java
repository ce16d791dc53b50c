package io.gossip.store;

import io.gossip.Batch;
import io.gossip.InvalidValueException;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the writes of one batch, the last of each key. Confined to the thread that runs the batch. */
final class SelfBatch implements Batch {
    private final StoreLimits limits;
    // By name: strings are comparable, which keeps the map fast if their hash codes collide.
    private final Map<String, SelfWrite> writes = new LinkedHashMap<>();
    private final List<SelfWrite> events = new ArrayList<>();
    private boolean isOver;

    SelfBatch(final StoreLimits limits) {
        this.limits = limits;
    }

    @Override
    public <T> Batch put(final StoreKey<T> key, final T value) {
        return add(new SelfWrite().put(key, value, 0, limits));
    }

    @Override
    public <T> Batch put(final StoreKey<T> key, final T value, final Duration ttl) {
        return add(new SelfWrite().put(key, value, SelfWrite.ttlNs(ttl), limits));
    }

    @Override
    public Batch remove(final StoreKey<?> key) {
        return add(new SelfWrite().remove(key, limits));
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

    private Batch add(final SelfWrite write) {
        if (isOver) {
            throw new InvalidValueException("the batch was used after its callback returned, key=" + write.key());
        }
        writes.remove(write.key().name()); // so that versions follow the order of the last writes
        writes.put(write.key().name(), write);
        return this;
    }

    /** Refuses further writes. */
    void end() {
        isOver = true;
    }

    /** Returns the writes in order, the events after the values. */
    List<SelfWrite> writes() {
        final List<SelfWrite> all = new ArrayList<>(writes.values());
        all.addAll(events);
        return all;
    }
}
