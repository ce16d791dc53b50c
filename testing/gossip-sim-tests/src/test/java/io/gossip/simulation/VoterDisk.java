package io.gossip.simulation;

import io.gossip.GossipStore;
import io.gossip.StoreKey;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/** The keys that a voter's durable directory would hold. The simulator has no disks, so tests carry them from one process to the next. */
record VoterDisk(Map<String, byte[]> values) {
    /** Reads the store of a process, which may have ended. */
    static VoterDisk of(final GossipStore store) {
        final Map<String, byte[]> values = new TreeMap<>();
        for (final String key : store.storeKeys()) {
            if (key.startsWith("gossip.duties")) {
                store.value(store.nodeId(), StoreKey.bytes(key)).ifPresent(value -> values.put(key, value));
            }
        }
        return new VoterDisk(values);
    }

    boolean hasReservation(final long token) {
        final String field = " " + Long.toString(token, Character.MAX_RADIX) + " ";
        return values.values().stream().anyMatch(page -> new String(page, StandardCharsets.UTF_8).contains(field));
    }

    void loadInto(final GossipStore store) {
        values.forEach((key, value) -> store.updateSelf(StoreKey.bytes(key), value));
    }
}
