package io.gossip;

import io.gossip.spi.Arguments;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Reads the values of a key after each event, and calls a listener if they have changed.
 *
 * @param <T> the value type
 */
final class ValueWatch<T> implements GossipListener {
    private final GossipStore store;
    private final StoreKey<T> key;
    private final Consumer<? super Map<NodeId, T>> listener;
    /** Events are delivered serially, but possibly on different threads. */
    private final AtomicReference<Map<NodeId, T>> last = new AtomicReference<>();

    ValueWatch(final GossipStore store, final StoreKey<T> key, final Consumer<? super Map<NodeId, T>> listener) {
        this.store = store;
        this.key = Arguments.notNull(key, "key");
        this.listener = Arguments.notNull(listener, "listener");
    }

    @Override
    public void onEvent(final GossipEvent event) {
        final Map<NodeId, T> now = store.values(key);
        if (!now.equals(last.getAndSet(now))) {
            listener.accept(now);
        }
    }
}
