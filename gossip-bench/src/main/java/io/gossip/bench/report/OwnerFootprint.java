package io.gossip.bench.report;

import io.gossip.GossipStore;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import java.lang.ref.Reference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Prints the memory that an owner needs for each {@code long}, beside that of a map. Names have 16 bytes, and nothing else retains them. */
public final class OwnerFootprint {
    /** Stores are measured together up to so many keys, so that the noise of the heap does not count. */
    private static final int TOTAL_KEYS = 100_000;

    private OwnerFootprint() {}

    /**
     * Runs the measurement.
     *
     * @param arguments none
     */
    public static void main(final String[] arguments) {
        measure(TOTAL_KEYS / 2, () -> store(1_000, 2)); // loads the classes
        for (final int keys : new int[] {1_000, 10_000, TOTAL_KEYS}) {
            System.out.printf(
                    "%d keys, heap + direct bytes for each: map %s, written once %s, overwritten %s%n",
                    keys,
                    measure(keys, () -> map(keys)),
                    measure(keys, () -> store(keys, 1)),
                    measure(keys, () -> store(keys, 2)));
        }
    }

    private static String measure(final int keys, final Supplier<Object> factory) {
        final Object[] kept = new Object[TOTAL_KEYS / keys];
        collect();
        final long heapBefore = Footprint.heap();
        final long directBefore = Footprint.direct();
        try {
            for (int i = 0; i < kept.length; i++) {
                kept[i] = factory.get();
            }
            collect();
            final long heap = Footprint.heap() - heapBefore;
            return heap / TOTAL_KEYS + " + " + (Footprint.direct() - directBefore) / TOTAL_KEYS;
        } finally {
            Reference.reachabilityFence(kept);
        }
    }

    /** Direct memory is freed by another thread after a collection. */
    private static void collect() {
        Footprint.heap();
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
    }

    private static String name(final int index) {
        return "partition-" + (TOTAL_KEYS + index);
    }

    private static Map<String, Long> map(final int keys) {
        final Map<String, Long> map = new ConcurrentHashMap<>();
        for (int i = 0; i < keys; i++) {
            map.put(name(i), 1_000L + i);
        }
        return map;
    }

    private static GossipStore store(final int keys, final int writesPerKey) {
        final GossipStore store = GossipStore.builder()
                .nodeId("owner")
                .limits(StoreLimits.defaults().withMaxKeysPerOwner(keys))
                .build();
        for (int i = 0; i < writesPerKey * keys; i++) {
            store.updateSelf(StoreKey.int64(name(i % keys)), i);
        }
        return store;
    }
}
