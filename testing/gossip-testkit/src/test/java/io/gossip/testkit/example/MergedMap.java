package io.gossip.testkit.example;

import io.gossip.Gossiper;
import io.gossip.KeyPrefix;
import io.gossip.NodeId;
import io.gossip.PrefixListener;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/** A map that any node may change. Each node keeps the merge of all values that it has seen in its own record. Thread-safe. */
final class MergedMap<T> implements PrefixListener<T> {
    private final Gossiper node;
    private final KeyPrefix<T> prefix;
    private final BinaryOperator<T> merge;

    MergedMap(final Gossiper node, final KeyPrefix<T> prefix, final BinaryOperator<T> merge) {
        this.node = node;
        this.prefix = prefix;
        this.merge = merge;
        if (!node.moduleSupport().isOnlooker()) {
            node.subscribeToPrefix(prefix, this);
        }
    }

    /** Merges all copies, because the listener may not have been called yet for values that have arrived. */
    Optional<T> get(final String name) {
        return Stream.concat(own(name).stream(), node.values(prefix.key(name)).values().stream())
                .reduce(merge);
    }

    /** Unlike {@code values}, this also works after the node has left. */
    private Optional<T> own(final String name) {
        return node.value(node.nodeId(), prefix.key(name));
    }

    /** Returns a copy of the map. It scans the records of all members. */
    Map<String, T> getAll() {
        final Map<String, T> all = new HashMap<>();
        for (final String key : node.storeKeys()) {
            if (key.startsWith(prefix.text())) {
                final String name = key.substring(prefix.text().length());
                get(name).ifPresent(value -> all.put(name, value));
            }
        }
        return all;
    }

    /** Merges in the result of a function of the current value. */
    synchronized void update(final String name, final Function<Optional<T>, T> change) {
        final Optional<T> current = get(name);
        final T changed = change.apply(current);
        mergeIn(name, current.map(value -> merge.apply(value, changed)).orElse(changed));
    }

    /** Waits until another member has republished all values, and returns whether one has. Call this before {@code stop}. */
    boolean handOver(final Duration timeout) {
        final Map<String, T> own = getAll();
        return own.isEmpty()
                || node.await(
                        store -> store.entries(prefix).entrySet().stream()
                                .anyMatch(
                                        copy -> !copy.getKey().equals(node.nodeId()) && includes(copy.getValue(), own)),
                        timeout);
    }

    private boolean includes(final Map<String, T> copy, final Map<String, T> values) {
        final Map<String, T> merged = new HashMap<>(copy);
        values.forEach((name, value) -> merged.merge(name, value, merge));
        return merged.equals(copy);
    }

    private synchronized void mergeIn(final String name, final T value) {
        final T own = own(name).orElse(null);
        final T merged = own == null ? value : merge.apply(own, value);
        if (!merged.equals(own)) {
            node.updateSelf(prefix.key(name), merged);
        }
    }

    @Override
    public void onPut(final NodeId owner, final String name, final T value) {
        mergeIn(name, value);
    }

    @Override
    public void onRemove(final NodeId owner, final String name) {
        // The value outlives its owner.
    }
}
