package io.gossip.bench.baseline;

import io.gossip.bench.workload.IgnoringHandler;
import io.gossip.bench.workload.PacketQueue;
import io.gossip.bench.workload.PacketReader;
import io.gossip.bench.workload.Workload;
import io.gossip.core.wire.PacketOrigin;
import io.gossip.spi.NioBuffer;
import io.gossip.store.ChunkSource;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The baseline for merges: a concurrent map from each owner to an immutable map of its entries. Like the store, it skips a chunk whose
 * version it already has, and publishes a chunk atomically. It reads the same packets with the same decoder. For one thread.
 */
public final class RecordMap extends IgnoringHandler {
    private static final OwnerRecord EMPTY = new OwnerRecord(0, Map.of());

    private final Map<Long, OwnerRecord> records = new ConcurrentHashMap<>();
    private final PacketReader reader = new PacketReader(this);
    private final byte[] name = new byte[Workload.KEY_LENGTH];
    private long published;

    /**
     * One write.
     *
     * @param version its version
     * @param value its bytes, which must not be changed
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Entry(long version, byte[] value) {}

    private record OwnerRecord(long version, Map<String, Entry> entries) {}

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
        final Map<String, Entry> entries = new HashMap<>(held.entries());
        chunk.rewind();
        while (chunk.next()) {
            if (EntryFields.version(chunk.entryBuffer(), chunk.entryOffset()) > held.version()) {
                decodeInto(entries, chunk.entryBuffer(), chunk.entryOffset());
            }
        }
        records.put(chunk.ownerHash(), new OwnerRecord(chunk.toVersion(), entries));
        published++;
    }

    private void decodeInto(final Map<String, Entry> entries, final NioBuffer buffer, final int entry) {
        final int keyLength = EntryFields.keyLength(buffer, entry);
        final byte[] value = new byte[EntryFields.valueLength(buffer, entry, keyLength)];
        buffer.getBytes(EntryFields.keyIndex(entry), name, 0, keyLength);
        buffer.getBytes(EntryFields.valueIndex(entry, keyLength), value);
        entries.put(
                new String(name, 0, keyLength, StandardCharsets.ISO_8859_1),
                new Entry(EntryFields.version(buffer, entry), value));
    }

    /** {@return the number of chunks that contained a newer entry} */
    public long published() {
        return published;
    }
}
