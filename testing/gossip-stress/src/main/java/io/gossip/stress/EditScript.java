package io.gossip.stress;

import io.gossip.store.ChunkBuffer;
import io.gossip.store.EntryKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;

/**
 * The deltas of one owner, most of which a replica edits in place, and the record after each. A value is filled with its version, so every
 * read can be checked against the version that it reports. Immutable once built.
 */
final class EditScript {
    static final int KEYS = 6;

    private static final int MAX_VERSION = 255;

    private final List<Write[]> deltas = new ArrayList<>();
    /** By published version: the entry of each key or null, and then the purge entry. */
    private final Write[][] records = new Write[MAX_VERSION + 1][];

    private int version;

    private record Write(int version, int kind, int key, int length) {}

    /** Begins with a value of that length for each key. */
    EditScript(final int length) {
        records[0] = new Write[KEYS + 1];
        publish(IntStream.range(0, KEYS)
                .mapToObj(key -> new Write(key + 1, EntryKind.SET, key, length))
                .toArray(Write[]::new));
    }

    /** Adds deltas that each overwrite two of the first four keys. */
    EditScript overwrite(final int count, final int length) {
        for (int i = 0; i < count; i++) {
            publish(
                    new Write(version + 1, EntryKind.SET, i % 4, length),
                    new Write(version + 2, EntryKind.SET, (i + 3) % 4, length));
        }
        return this;
    }

    EditScript deleteLastKey() {
        return publish(new Write(version + 1, EntryKind.TOMBSTONE, KEYS - 1, 0));
    }

    /** Purges the tombstone of the last key. */
    EditScript purge() {
        publish(new Write(version + 1, EntryKind.PURGE, KEYS, Long.BYTES));
        records[version][KEYS - 1] = null;
        return this;
    }

    private EditScript publish(final Write... writes) {
        final Write[] record = records[version].clone();
        for (final Write write : writes) {
            record[write.key()] = write;
        }
        deltas.add(writes);
        version += writes.length;
        records[version] = record;
        return this;
    }

    /** Returns new chunks, because a chunk is not thread-safe. */
    List<ChunkBuffer> chunks() {
        return deltas.stream().map(this::chunk).toList();
    }

    private ChunkBuffer chunk(final Write[] writes) {
        final int to = writes[writes.length - 1].version();
        final int floor = records[to][KEYS] == null ? 0 : records[to][KEYS].version() - 1;
        final ChunkBuffer chunk =
                ChunkBuffer.unlimited().begin(Rounds.HASH.of(Rounds.OWNER), 1, 1, to - writes.length, to, floor, 0);
        for (final Write write : writes) {
            final byte[] value = new byte[write.length()];
            Arrays.fill(value, (byte) write.version());
            switch (write.kind()) {
                case EntryKind.PURGE -> chunk.purge(write.version(), floor);
                case EntryKind.TOMBSTONE ->
                    chunk.tombstone(write.version(), Rounds.key(write.key()).name());
                default -> chunk.set(write.version(), Rounds.key(write.key()).name(), value);
            }
        }
        chunk.end(to);
        return chunk.encode();
    }

    /** Returns the version of a key's entry at a published version, or -1 at any other. */
    int versionOf(final int key, final long at) {
        return isPublished(at) ? records[(int) at][key].version() : -1;
    }

    /** Returns whether those are the versions of all entries of a published record, in rising order. */
    boolean isRecord(final List<Long> versions) {
        final long last = versions.isEmpty() ? 0 : versions.get(versions.size() - 1);
        return isPublished(last)
                && Arrays.stream(records[(int) last])
                        .filter(write -> write != null)
                        .map(write -> (long) write.version())
                        .sorted()
                        .toList()
                        .equals(versions);
    }

    private boolean isPublished(final long at) {
        return at > 0 && at <= version && records[(int) at] != null;
    }

    /** Returns the version that a value is filled with, or 0 if it is torn. */
    static int filling(final DirectBuffer buffer, final int offset, final int length) {
        final byte first = buffer.getByte(offset);
        return length > 0
                        && first == buffer.getByte(offset + length / 2)
                        && first == buffer.getByte(offset + length - 1)
                ? Byte.toUnsignedInt(first)
                : 0;
    }
}
