package io.gossip.bench.baseline;

import io.gossip.StoreKey;
import io.gossip.bench.baseline.RecordMap.Entry;
import io.gossip.bench.workload.IgnoringHandler;
import io.gossip.core.wire.PacketOrigin;
import io.gossip.store.ChunkSource;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The baseline for small deltas: a concurrent map for each owner. It does less than the store, because a delta is not atomic and the
 * entries are not ordered by version. For one thread.
 */
public final class OwnerMaps extends IgnoringHandler {
    private final Map<Long, Owner> owners = new ConcurrentHashMap<>();
    private final Key probe = new Key(new byte[StoreKey.MAX_LENGTH]);

    private static final class Owner {
        final Map<Key, Entry> entries = new ConcurrentHashMap<>();
        long version;
    }

    /** The bytes of a key. One instance is reused for lookups, so that they allocate nothing. */
    private static final class Key {
        final byte[] bytes;
        int length;

        Key(final byte[] bytes) {
            this.bytes = bytes;
            this.length = bytes.length;
        }

        @Override
        public boolean equals(final Object other) {
            return other instanceof Key that && Arrays.equals(bytes, 0, length, that.bytes, 0, that.length);
        }

        @Override
        public int hashCode() {
            int hash = 0;
            for (int i = 0; i < length; i++) {
                hash = 31 * hash + bytes[i];
            }
            return hash;
        }
    }

    /** Creates an empty map for each of the owners. */
    public OwnerMaps(final long[] ownerHashes) {
        for (final long hash : ownerHashes) {
            owners.put(hash, new Owner());
        }
    }

    @Override
    public void onChunk(final PacketOrigin from, final ChunkSource chunk) {
        final Owner owner = owners.get(chunk.ownerHash());
        if (chunk.toVersion() <= owner.version) {
            return;
        }
        chunk.rewind();
        while (chunk.next()) {
            if (chunk.entryVersion() <= owner.version) {
                continue;
            }
            probe.length = chunk.keyLength();
            chunk.entryBuffer().getBytes(chunk.keyOffset(), probe.bytes, 0, probe.length);
            final Entry entry = new Entry(chunk.entryVersion(), new byte[chunk.valueLength()]);
            chunk.entryBuffer().getBytes(chunk.valueOffset(), entry.value());
            if (owner.entries.replace(probe, entry) == null) {
                owner.entries.put(new Key(Arrays.copyOf(probe.bytes, probe.length)), entry);
            }
        }
        owner.version = chunk.toVersion();
    }

    /** {@return the version of an owner's last delta} */
    public long version(final long ownerHash) {
        return owners.get(ownerHash).version;
    }
}
