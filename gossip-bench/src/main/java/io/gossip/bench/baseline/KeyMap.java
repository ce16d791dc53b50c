package io.gossip.bench.baseline;

import io.gossip.NodeId;
import io.gossip.bench.baseline.RecordMap.Entry;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The baseline for reads and local writes: a concurrent map from "owner/key" to an entry, so that a read is a single lookup. Thread-safe. */
public final class KeyMap {
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    /** Creates an empty map. */
    public KeyMap() {}

    /** {@return the name of an owner's key in this map} Benchmarks build the names before they measure. */
    public static String name(final NodeId owner, final String key) {
        return owner + "/" + key;
    }

    /** Stores a copy of a value. */
    public void put(final String key, final long version, final byte[] value) {
        entries.put(key, new Entry(version, value.clone()));
    }

    /** {@return the entry, or null if there is none} */
    public Entry find(final String key) {
        return entries.get(key);
    }

    /** {@return the sum of the first bytes of all values} */
    public long visit() {
        long sum = 0;
        for (final Entry entry : entries.values()) {
            sum += entry.value()[0];
        }
        return sum;
    }
}
