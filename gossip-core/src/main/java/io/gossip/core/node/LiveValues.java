package io.gossip.core.node;

import io.gossip.KeyPrefix;
import io.gossip.NodeId;
import io.gossip.PrefixVisitor;
import io.gossip.StoreKey;
import io.gossip.core.callback.Encoding;
import io.gossip.spi.Arguments;
import io.gossip.store.LifePredicate;
import java.util.Map;
import java.util.TreeMap;

/** Reads the values of the members that are up, without composing a view. Thread-safe. */
final class LiveValues implements LifePredicate {
    private final NodeMemory memory;

    LiveValues(final NodeMemory memory) {
        this.memory = memory;
    }

    /** Returns whether the owner is up in this generation. */
    @Override
    public boolean test(final NodeId owner, final long counter, final long nonce) {
        return memory.status(owner).countsAsUp() && memory.isCurrentGeneration(owner, counter, nonce);
    }

    /** See {@link io.gossip.GossipStore#values}. */
    <T> Map<NodeId, T> values(final StoreKey<T> key) {
        final Map<NodeId, T> values = new TreeMap<>();
        memory.reader().forEachValue(key, this, (owner, counter, nonce, version, buffer, offset, length) -> {
            final T value = Encoding.decodeOrNull(key.codec(), buffer, offset, length, memory.counters);
            if (value != null) {
                values.put(owner, value);
            }
        });
        return values;
    }

    /** See {@link io.gossip.GossipStore#entries}. */
    <T> Map<NodeId, Map<String, T>> entries(final KeyPrefix<T> prefix) {
        final Map<NodeId, Map<String, T>> entries = new TreeMap<>();
        forEachEntry(prefix, (owner, buffer, keyOffset, keyLength, valueOffset, valueLength) -> {
            final T value = Encoding.decodeOrNull(prefix.codec(), buffer, valueOffset, valueLength, memory.counters);
            if (value != null) {
                final String name = buffer.getStringWithoutLengthUtf8(keyOffset, keyLength);
                entries.computeIfAbsent(owner, absent -> new TreeMap<>())
                        .put(name.substring(prefix.text().length()), value);
            }
        });
        return entries;
    }

    /** See {@link io.gossip.GossipStore#forEachEntry}. */
    int forEachEntry(final KeyPrefix<?> prefix, final PrefixVisitor visitor) {
        return PrefixScan.run(
                memory.reader(), this, Arguments.notNull(prefix, "prefix"), Arguments.notNull(visitor, "visitor"));
    }
}
