package io.gossip.core.node;

import io.gossip.Generation;
import io.gossip.InvalidValueException;
import io.gossip.NodeId;
import io.gossip.NodeInfo;
import io.gossip.StoreKey;
import io.gossip.core.store.EntryCollector;
import io.gossip.spi.Arguments;
import io.gossip.store.OwnerReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Live values of some keys of one owner at one version: all there are of these keys. Immutable.
 *
 * @param node whose
 * @param generation its life, {@link Generation#NONE} when nothing is visible
 * @param version its version
 * @param values by key, in order
 */
public record OwnerValues(NodeId node, Generation generation, long version, Map<String, NodeInfo.Entry> values) {
    /** @throws InvalidValueException when a component is null */
    public OwnerValues {
        Arguments.notNull(node, "node");
        Arguments.notNull(generation, "generation");
        values = Collections.unmodifiableMap(new TreeMap<>(Arguments.notNull(values, "values")));
    }

    /**
     * @param node whose
     * @return what there is of a node that is not shown, or was forgotten
     */
    static OwnerValues none(final NodeId node) {
        return new OwnerValues(node, Generation.NONE, 0, Map.of());
    }

    /** {@return whether nothing is visible of the owner, whatever was before} */
    public boolean isGone() {
        return generation.equals(Generation.NONE);
    }

    /**
     * Any thread.
     *
     * @param reader of the store
     * @param node whose
     * @param keys which
     * @return their values at one version
     */
    public static OwnerValues read(final OwnerReader reader, final NodeId node, final Set<String> keys) {
        Arguments.notNull(reader, "reader");
        Arguments.notNull(node, "node");
        Arguments.notNull(keys, "keys");
        final List<StoreKey<?>> wanted = new ArrayList<>(keys.size());
        for (final String key : keys) {
            try {
                wanted.add(StoreKey.bytes(key));
            } catch (final InvalidValueException e) {
                // No record holds a value under an invalid key.
            }
        }
        final EntryCollector collector = new EntryCollector(keys);
        reader.readAll(node, wanted, collector, collector);
        return of(node, collector);
    }

    static OwnerValues of(final NodeId node, final EntryCollector collected) {
        return new OwnerValues(node, collected.generation(), collected.version(), collected.entries());
    }
}
