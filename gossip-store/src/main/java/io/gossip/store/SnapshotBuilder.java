package io.gossip.store;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.NodeInfo;
import io.gossip.StoreKey;
import io.gossip.spi.NioBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.DirectBuffer;

/** Collects all entries of one version, by rising version, into an {@link OwnerSnapshot}. For one use. */
final class SnapshotBuilder implements EntryVisitor {
    private final KeyedHash hash;
    private final Generation generation;
    private final long version;
    private final long purgeFloor;
    private final Map<String, NodeInfo.Entry> entries = new TreeMap<>();
    private long purgeVersion;
    private long stateHash;

    SnapshotBuilder(final KeyedHash hash, final Generation generation, final long version, final long purgeFloor) {
        this.hash = hash;
        this.generation = generation;
        this.version = version;
        this.purgeFloor = purgeFloor;
        this.stateHash = hash.mix(generation.counter(), generation.nonce(), version, purgeFloor);
    }

    @Override
    public void onEntry(
            final long entryVersion,
            final int kind,
            final DirectBuffer buffer,
            final int keyOffset,
            final int keyLength,
            final int valueOffset,
            final int valueLength) {
        final byte[] both = new byte[keyLength + valueLength];
        buffer.getBytes(keyOffset, both, 0, keyLength);
        buffer.getBytes(valueOffset, both, keyLength, valueLength);
        stateHash = hash.mix(stateHash, entryVersion, (long) kind << Integer.SIZE | keyLength, hash.hash(both));
        final String key = new String(both, 0, keyLength, StandardCharsets.UTF_8);
        switch (kind) {
            case EntryKind.SET ->
                entries.put(key, NodeInfo.Entry.of(entryVersion, Arrays.copyOfRange(both, keyLength, both.length)));
            case EntryKind.TOMBSTONE -> entries.put(key, NodeInfo.Entry.tombstone(entryVersion));
            case EntryKind.PURGE -> purgeVersion = entryVersion;
            default -> {}
        }
    }

    OwnerSnapshot build(final NodeId owner) {
        return new OwnerSnapshot(owner, generation, version, purgeFloor, purgeVersion, entries, stateHash);
    }

    /** Implements {@link OwnerReader#readAll} on a snapshot. */
    static void replay(
            final OwnerSnapshot snapshot,
            final List<? extends StoreKey<?>> keys,
            final ViewVisitor viewVisitor,
            final EntryVisitor entryVisitor) {
        final long live = snapshot.entries().values().stream()
                .filter(entry -> !entry.isTombstone())
                .count();
        viewVisitor.onView(
                snapshot.generation().counter(), snapshot.generation().nonce(), snapshot.version(), (int) live);
        for (final StoreKey<?> key : keys) {
            final NodeInfo.Entry entry = snapshot.entries().get(key.name());
            if (entry != null && !entry.isTombstone()) {
                final byte[] value = entry.value().orElseThrow();
                final NioBuffer both = NioBuffer.allocate(key.length() + value.length);
                key.putUtf8(both, 0);
                both.putBytes(key.length(), value);
                entryVisitor.onEntry(entry.version(), EntryKind.SET, both, 0, key.length(), key.length(), value.length);
            }
        }
    }
}
