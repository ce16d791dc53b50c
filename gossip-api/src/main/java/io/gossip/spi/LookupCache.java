package io.gossip.spi;

import io.gossip.ClusterView;
import io.gossip.CodecException;
import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.NodeValueVisitor;
import io.gossip.StoreKey;
import io.gossip.ValueCodec;
import io.gossip.ValueVisitor;
import io.gossip.spi.annotation.Internal;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a result that is derived from the view and all members' values of one key, until either changes. Thread-safe and lock-free.
 *
 * <p>Each call validates the result, so it reflects everything that the store has shown to the caller. That takes the node's {@linkplain
 * ModuleSupport#changeCount change count} and one read of the own value. If the count has changed or is unknown, the call compares the bytes
 * of all values, and decodes only those that differ. The node has no reference to the cache, which therefore needs no close.
 *
 * @param <T> the type of the values
 * @param <R> the type of the result
 * @hidden
 */
@Internal
@NullMarked
@SuppressWarnings({"InvalidBlockTag", "exports"}) // Error Prone does not know @hidden, and JSpecify is optional
public final class LookupCache<T, R> {
    private static final long UNKNOWN = -1;

    private final StoreKey<T> key;
    private final BiFunction<Map<NodeId, T>, ClusterView, R> derive;
    private volatile @Nullable Snapshot<T, R> last;

    /** The values and the view are at least as new as the count. The view is held weakly, because a cache may be idle for long. */
    private record Snapshot<T, R>(
            GossipStore store, long count, WeakReference<ClusterView> view, Map<NodeId, Value<T>> values, R result) {}

    private static final class Value<T> {
        final byte[] bytes;
        /** Null if the bytes are malformed or come from a later release. */
        final @Nullable T decoded;

        Value(final byte[] bytes, final @Nullable T decoded) {
            this.bytes = bytes;
            this.decoded = decoded;
        }

        boolean hasBytes(final DirectBuffer buffer, final int offset, final int length) {
            final byte[] array = buffer.byteArray();
            final int start = buffer.wrapAdjustment() + offset;
            return array == null
                    ? Arrays.equals(bytes, ValueCodec.bytes().decode(buffer, offset, length))
                    : Arrays.equals(bytes, 0, bytes.length, array, start, start + length);
        }
    }

    /**
     * Creates an empty cache.
     *
     * @param derive computes a thread-safe result from the values that decode, in the order of their owners' ids. The result must not
     *     depend on the members' links or reported statuses
     */
    public LookupCache(final StoreKey<T> key, final BiFunction<Map<NodeId, T>, ClusterView, R> derive) {
        this.key = Arguments.notNull(key, "key");
        this.derive = Arguments.notNull(derive, "derive");
    }

    /** Returns the current result for a node. A restarted simulated node passes its new store. */
    @SuppressWarnings("ReferenceEquality")
    public R get(final GossipStore store, final ModuleSupport support) {
        Arguments.notNull(store, "store");
        Arguments.notNull(support, "support");
        final Snapshot<T, R> cached = last;
        final long count = support.changeCount(key.name());
        if (cached != null
                && cached.store == store
                && count >= 0
                && cached.count == count
                && new Comparison(cached.values).hasSameOwnValue(store)) {
            return cached.result;
        }
        final ClusterView view = store.view();
        final Snapshot<T, R> next =
                cached != null && cached.view.refersTo(view) && new Comparison(cached.values).hasSameValues(store)
                        ? new Snapshot<>(store, count, cached.view, cached.values, cached.result)
                        : new Decoder(cached == null ? Map.of() : cached.values).read(store, count, view);
        last = next;
        return next.result;
    }

    /** Compares the store with the cached values, without allocating. */
    private final class Comparison implements ValueVisitor, NodeValueVisitor {
        private final Map<NodeId, Value<T>> values;
        private @Nullable Value<T> expected;
        private boolean isSame = true;

        Comparison(final Map<NodeId, Value<T>> values) {
            this.values = values;
        }

        boolean hasSameOwnValue(final GossipStore store) {
            expected = values.get(store.nodeId());
            return store.read(store.nodeId(), key, this) ? isSame : expected == null;
        }

        boolean hasSameValues(final GossipStore store) {
            return store.forEachValue(key, this) == values.size() && isSame;
        }

        @Override
        public void onValue(
                final long counter,
                final long nonce,
                final long version,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            isSame &= expected != null && expected.hasBytes(buffer, offset, length);
        }

        @Override
        public void onValue(
                final NodeId owner,
                final long counter,
                final long nonce,
                final long version,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            expected = values.get(owner);
            onValue(counter, nonce, version, buffer, offset, length);
        }
    }

    /** Reads all values, and decodes those that have changed. */
    private final class Decoder implements NodeValueVisitor {
        private final Map<NodeId, Value<T>> previous;
        private final Map<NodeId, Value<T>> values = new HashMap<>();
        private final Map<NodeId, T> decoded = new TreeMap<>();
        private boolean isComplete = true;

        Decoder(final Map<NodeId, Value<T>> previous) {
            this.previous = previous;
        }

        Snapshot<T, R> read(final GossipStore store, final long count, final ClusterView view) {
            store.forEachValue(key, this);
            return new Snapshot<>(
                    store,
                    isComplete ? count : UNKNOWN,
                    new WeakReference<>(view),
                    values,
                    derive.apply(decoded, view));
        }

        @Override
        public void onValue(
                final NodeId owner,
                final long counter,
                final long nonce,
                final long version,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            final Value<T> known = previous.get(owner);
            if (known != null && known.hasBytes(buffer, offset, length)) {
                add(owner, known);
                return;
            }
            final byte[] bytes = ValueCodec.bytes().decode(buffer, offset, length);
            try {
                add(owner, new Value<>(bytes, key.decode(owner, buffer, offset, length)));
            } catch (final CodecException e) {
                if (e.getCause() instanceof VirtualMachineError) {
                    // The value may be sound, so the next call tries again.
                    isComplete = false;
                } else {
                    add(owner, new Value<>(bytes, null));
                }
            }
        }

        private void add(final NodeId owner, final Value<T> value) {
            values.put(owner, value);
            if (value.decoded != null) {
                decoded.put(owner, value.decoded);
            }
        }
    }
}
