package io.gossip.memberlist.golib;

import io.gossip.Batch;
import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.spi.StoreLayer;
import java.time.Duration;
import java.util.function.Consumer;

/** A store layer that records the type of each written value, and reports newly declared nodes. */
public final class GoStore extends StoreLayer {
    private final GoValueTypes valueTypes;
    private final Consumer<NodeId> onDeclared;

    public GoStore(final GossipStore store, final GoValueTypes valueTypes, final Consumer<NodeId> onDeclared) {
        super(store);
        this.valueTypes = valueTypes;
        this.onDeclared = onDeclared;
    }

    private <T> StoreKey<T> noted(final StoreKey<T> key) {
        if (key != null) {
            valueTypes.note(key);
        }
        return key;
    }

    @Override
    public <T> void updateSelf(final StoreKey<T> key, final T value) {
        super.updateSelf(noted(key), value);
    }

    @Override
    public <T> void updateSelf(final StoreKey<T> key, final T value, final Duration ttl) {
        super.updateSelf(noted(key), value, ttl);
    }

    @Override
    public void updateSelf(final Consumer<Batch> writes) {
        super.updateSelf(writes == null ? null : batch -> writes.accept(new NotedBatch(batch)));
    }

    private final class NotedBatch implements Batch {
        private final Batch batch;

        private NotedBatch(final Batch batch) {
            this.batch = batch;
        }

        @Override
        public <T> Batch put(final StoreKey<T> key, final T value) {
            batch.put(noted(key), value);
            return this;
        }

        @Override
        public <T> Batch put(final StoreKey<T> key, final T value, final Duration ttl) {
            batch.put(noted(key), value, ttl);
            return this;
        }

        @Override
        public Batch remove(final StoreKey<?> key) {
            batch.remove(key);
            return this;
        }
    }

    @Override
    public void addNode(
            final NodeId node, final NodeStatus status, final boolean quorumMember, final String clusterDomain) {
        super.addNode(node, status, quorumMember, clusterDomain);
        onDeclared.accept(node);
    }
}
