package io.gossip.sim.swarm;

import io.gossip.Batch;
import io.gossip.NodeInfo;
import io.gossip.StoreKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;

/**
 * The states that one owner has published in all its runs, computed independently of the store. Each state holds its own index under
 * {@link #SEQUENCE}, and is remembered as a checksum of the keys with the prefix {@link #PREFIX}.
 */
final class RecordHistory {
    static final StoreKey<Long> SEQUENCE = StoreKey.int64("sequence");
    static final String PREFIX = "record/";
    static final long NONE = -1;

    private final List<Long> checksums = new ArrayList<>();
    private final Map<String, Long> current = new HashMap<>();
    private long checksum;

    void onRestart() {
        current.clear();
        checksum = 0;
    }

    void put(final Batch batch, final String name, final byte[] value) {
        batch.put(StoreKey.bytes(PREFIX + name), value);
        final long entry = checksumOf(PREFIX + name, value);
        checksum += entry - current.getOrDefault(name, 0L);
        current.put(name, entry);
    }

    void remove(final Batch batch, final String name) {
        batch.remove(StoreKey.bytes(PREFIX + name));
        checksum -= current.getOrDefault(name, 0L);
        current.remove(name);
    }

    /** Records the current state and returns its sequence number. */
    long commit() {
        checksums.add(checksum);
        return latest();
    }

    long latest() {
        return checksums.size() - 1L;
    }

    /** Returns whether the replica is empty or equals a published state. */
    boolean contains(final NodeInfo replica) {
        long sum = 0;
        for (final Map.Entry<String, NodeInfo.Entry> entry : replica.entries().entrySet()) {
            if (entry.getKey().startsWith(PREFIX)) {
                sum += entry.getValue()
                        .value()
                        .map(value -> checksumOf(entry.getKey(), value))
                        .orElse(0L);
            }
        }
        return sum
                == replica.value(SEQUENCE)
                        .map(sequence -> checksums.get(sequence.intValue()))
                        .orElse(0L);
    }

    private static long checksumOf(final String key, final byte[] value) {
        final CRC32 crc = new CRC32();
        crc.update(value);
        return (crc.getValue() + 1) * (2L * key.hashCode() + 1);
    }
}
