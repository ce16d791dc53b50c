package io.gossip.core.shell;

import io.gossip.GossipStore;
import io.gossip.KeyPrefix;
import io.gossip.NodeId;
import io.gossip.PrefixVisitor;
import io.gossip.StoreKey;
import io.gossip.ValueHandle;
import io.gossip.spi.StoreLayer;
import java.util.Map;
import org.agrona.DirectBuffer;

/**
 * A store decorator that forwards the garbage-free methods directly. {@link StoreLayer} routes them through the general ones, so
 * that a subclass which overrides those still sees every read and write.
 */
abstract class DirectStore extends StoreLayer {
    private final GossipStore store;

    DirectStore(final GossipStore store) {
        super(store);
        this.store = store;
    }

    @Override
    public void updateSelf(final StoreKey<Long> key, final long value) {
        store.updateSelf(key, value);
    }

    @Override
    public void updateSelf(final StoreKey<Double> key, final double value) {
        store.updateSelf(key, value);
    }

    @Override
    public void updateSelf(final StoreKey<?> key, final DirectBuffer buffer, final int offset, final int length) {
        store.updateSelf(key, buffer, offset, length);
    }

    @Override
    public <T> Map<NodeId, T> values(final StoreKey<T> key) {
        return store.values(key);
    }

    @Override
    public <T> Map<NodeId, Map<String, T>> entries(final KeyPrefix<T> prefix) {
        return store.entries(prefix);
    }

    @Override
    public int forEachEntry(final KeyPrefix<?> prefix, final PrefixVisitor visitor) {
        return store.forEachEntry(prefix, visitor);
    }

    @Override
    public <T> ValueHandle<T> handle(final NodeId node, final StoreKey<T> key) {
        return store.handle(node, key);
    }
}
