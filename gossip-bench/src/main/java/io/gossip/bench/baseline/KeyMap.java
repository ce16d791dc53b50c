package io.gossip.bench.baseline;

import io.gossip.NodeId;
import io.gossip.bench.baseline.RecordMap.Entry;
import io.gossip.bench.workload.ReadOrder;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** The baseline for reads and local writes: a concurrent map from "owner/key" to an entry, so that a read is a single lookup. Thread-safe. */
public final class KeyMap {
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    /** Creates an empty map. */
    public KeyMap() {}

    /** {@return the name of an owner's key in this map} Benchmarks build the names before they measure. */
    public static String name(final NodeId owner, final String key) {
        return owner + "/" + key;
    }

    /** {@return the name of each read} Reads of the same key share one string, as reads of the store share one key object. */
    public static String[] names(final ReadOrder order) {
        final Map<String, String> distinct = new HashMap<>();
        return IntStream.range(0, ReadOrder.LENGTH)
                .mapToObj(i ->
                        distinct.computeIfAbsent(name(order.id(i), order.key(i).name()), name -> name))
                .toArray(String[]::new);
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
