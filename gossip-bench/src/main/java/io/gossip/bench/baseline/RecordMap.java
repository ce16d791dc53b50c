package io.gossip.bench.baseline;

import io.gossip.bench.workload.IgnoringHandler;
import io.gossip.bench.workload.PacketQueue;
import io.gossip.bench.workload.PacketReader;
import io.gossip.bench.workload.Workload;
import io.gossip.core.wire.PacketOrigin;
import io.gossip.spi.NioBuffer;
import io.gossip.store.ChunkSource;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The baseline for merges: a concurrent map from each owner to a copy-on-write array of its entries, in which each key has
 * a fixed position. Like the store, it skips a chunk whose version it already has, and publishes a chunk atomically. It reads the same packets with the same decoder. For one thread.
 */
public final class RecordMap extends IgnoringHandler {
    private static final OwnerRecord EMPTY = new OwnerRecord(0, new Entry[0]);

    private final Map<Long, OwnerRecord> records = new ConcurrentHashMap<>();
    private final PacketReader reader = new PacketReader(this);
    private final Map<Key, Integer> keys = new ConcurrentHashMap<>();
    private final Key probe = new Key();
    private long published;

    /**
     * One write.
     *
     * @param version its version
     * @param value its bytes, which must not be changed
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Entry(long version, byte[] value) {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record OwnerRecord(long version, Entry[] entries) {}

    /** The bytes of a key. One instance is reused for lookups, so that they allocate nothing. */
    private static final class Key {
        private final byte[] bytes = new byte[Workload.KEY_LENGTH];

        @Override
        public boolean equals(final Object other) {
            return other instanceof Key that && Arrays.equals(bytes, that.bytes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes);
        }
    }

    /** Creates an empty map. */
    public RecordMap() {}

    /** Decodes all packets of the queue and merges the newer entries. */
    public void receive(final PacketQueue packets) {
        reader.read(packets);
    }

    @Override
    public void onChunk(final PacketOrigin from, final ChunkSource chunk) {
        final OwnerRecord held = records.getOrDefault(chunk.ownerHash(), EMPTY);
        if (held.version() >= chunk.toVersion()) {
            return;
        }
        Entry[] entries = Arrays.copyOf(held.entries(), Math.max(held.entries().length, keys.size()));
        chunk.rewind();
        while (chunk.next()) {
            final NioBuffer buffer = chunk.entryBuffer();
            final int entry = chunk.entryOffset();
            final long version = EntryFields.version(buffer, entry);
            if (version > held.version()) {
                final int keyLength = EntryFields.keyLength(buffer, entry);
                final int index = indexOf(buffer, EntryFields.keyIndex(entry), keyLength);
                final byte[] value = new byte[EntryFields.valueLength(buffer, entry, keyLength)];
                buffer.getBytes(EntryFields.valueIndex(entry, keyLength), value);
                entries = index < entries.length ? entries : Arrays.copyOf(entries, index + 1);
                entries[index] = new Entry(version, value);
            }
        }
        records.put(chunk.ownerHash(), new OwnerRecord(chunk.toVersion(), entries));
        published++;
    }

    /** Returns the position of a key in every owner's array. Only a new key is copied. */
    private int indexOf(final NioBuffer buffer, final int offset, final int length) {
        buffer.getBytes(offset, probe.bytes, 0, length);
        final Integer known = keys.get(probe);
        if (known != null) {
            return known;
        }
        final Key key = new Key();
        buffer.getBytes(offset, key.bytes, 0, length);
        keys.put(key, keys.size());
        return keys.size() - 1;
    }

    /** {@return the number of chunks that contained a newer entry} */
    public long published() {
        return published;
    }
}
