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
    static final StoreKey<String> LABEL = StoreKey.utf8("label");
    static final String PREFIX = "record/";
    static final long NONE = -1;

    /** The lengths lie on both sides of the limits of one word and of a lock-free overwrite. */
    private static final int[] LABEL_LENGTHS = {0, 8, 9, 64, 7, 65, 33};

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

    /** Returns the value that precedes the next sequence number. */
    String label() {
        return labelOf(latest() + 1);
    }

    private static String labelOf(final long sequence) {
        return Long.toString(sequence % 10).repeat(LABEL_LENGTHS[(int) (sequence % LABEL_LENGTHS.length)]);
    }

    long latest() {
        return checksums.size() - 1L;
    }

    /** Returns whether the replica is empty or equals a published state. */
    boolean contains(final NodeInfo replica) {
        final long latest = replica.value(SEQUENCE).orElse(NONE);
        final String label = replica.value(LABEL).orElse(labelOf(latest + 1));
        if (!label.equals(labelOf(latest + 1)) && !label.equals(labelOf(Math.max(0, latest)))) {
            return false;
        }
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
