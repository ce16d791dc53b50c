package io.gossip.bench.workload;

import io.gossip.Gossiper;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Two running nodes on the loopback interface. The reader holds a copy of the owner's record. */
public final class NodePair implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Gossiper owner;
    private final Gossiper reader;

    /**
     * Starts both nodes and waits until the record is replicated.
     *
     * @param transport name of the transport
     * @param shape the owner's record
     */
    public NodePair(final String transport, final RecordShape shape) {
        owner = shape.newOwner(transport);
        reader = shape.newNode("reader", transport);
        owner.start();
        reader.start(owner.address());
        final StoreKey<Long> key = shape.keys().get(0);
        if (!reader.await(store -> store.value(owner.nodeId(), key).isPresent(), TIMEOUT)
                || !owner.awaitStatus(NodeStatus.UP, TIMEOUT)) {
            close();
            throw new IllegalStateException("the record was not replicated, timeout=" + TIMEOUT);
        }
    }

    /** Writes a value under all keys in one batch, and waits until the reader has the batch. */
    public void writeAndAwait(final List<StoreKey<Long>> keys, final long value) {
        owner.updateSelf(batch -> keys.forEach(key -> batch.put(key, value)));
        awaitReplicated(keys.get(0));
    }

    /** Waits until the reader has the owner's current value of a key. */
    public void awaitReplicated(final StoreKey<Long> key) {
        final Optional<Long> expected = owner.value(owner.nodeId(), key);
        if (!reader.await(store -> store.value(owner.nodeId(), key).equals(expected), TIMEOUT)) {
            throw new IllegalStateException("a write was not replicated, key=" + key.name() + " timeout=" + TIMEOUT);
        }
    }

    /** {@return the node that has written the record} */
    public Gossiper owner() {
        return owner;
    }

    /** {@return the other node} */
    public Gossiper reader() {
        return reader;
    }

    @Override
    public void close() {
        reader.close();
        owner.close();
    }
}
