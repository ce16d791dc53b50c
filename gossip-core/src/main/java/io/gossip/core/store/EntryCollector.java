package io.gossip.core.store;

import io.gossip.Generation;
import io.gossip.NodeInfo;
import io.gossip.store.EntryKind;
import io.gossip.store.EntryVisitor;
import io.gossip.store.ViewVisitor;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.agrona.DirectBuffer;

/** Copies the values and tombstones of some keys out of the entries that a reader visits. For one read. */
public final class EntryCollector implements ViewVisitor, EntryVisitor {
    private final Set<String> keys;
    private final Map<String, NodeInfo.Entry> entries = new HashMap<>();
    private Generation generation = Generation.NONE;
    private long version;
    private int liveKeys;
    private long purgeFloor;

    public EntryCollector(final Set<String> keys) {
        this.keys = keys;
    }

    @Override
    public void onView(final long counter, final long nonce, final long ofVersion, final int live) {
        generation = new Generation(counter, nonce);
        version = ofVersion;
        liveKeys = live;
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
        if (kind == EntryKind.PURGE) {
            purgeFloor = buffer.getLong(valueOffset, ByteOrder.LITTLE_ENDIAN);
            return;
        }
        final String key = new String(copy(buffer, keyOffset, keyLength), StandardCharsets.UTF_8);
        if (keys.contains(key)) {
            entries.put(
                    key,
                    kind == EntryKind.SET
                            ? NodeInfo.Entry.of(entryVersion, copy(buffer, valueOffset, valueLength))
                            : NodeInfo.Entry.tombstone(entryVersion));
        }
    }

    private static byte[] copy(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    /** Returns the number of keys that have a value in the whole record. */
    int liveKeys() {
        return liveKeys;
    }

    /** Returns the floor of a purge among the visited entries, or 0. */
    public long purgeFloor() {
        return purgeFloor;
    }

    /** Returns the record's generation, or {@link Generation#NONE} if there is no record. */
    public Generation generation() {
        return generation;
    }

    public long version() {
        return version;
    }

    public Map<String, NodeInfo.Entry> entries() {
        return entries;
    }
}
