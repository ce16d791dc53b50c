package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

final class EntrySelectorTest {
    private static final NodeId SELF = NodeId.of("self");

    private final OwnRecordStore store = OwnRecordStore.open(
            SELF,
            OwnRecordStore.emptyImage(new Generation(1, 1)),
            KeyedHash.of("selector", "1"),
            StoreLimits.defaults(),
            OwnRecordStore.Rules.PLAIN);
    private final SelfWriter self = store.self();

    private record Row(long version, int kind, String key, long value) {}

    /** Selects the keys that start with "a", in ranges that are given as pairs of bounds. */
    private record Ranges(List<Long> bounds, boolean includesValues) implements EntrySelector {
        @Override
        public boolean selects(final DirectBuffer buffer, final int offset, final int length) {
            return length > 0 && buffer.getByte(offset) == 'a';
        }

        @Override
        public int rangeCount() {
            return bounds.size() / 2;
        }

        @Override
        public long fromVersionExclusive(final int range) {
            return bounds.get(2 * range);
        }

        @Override
        public long toVersion(final int range) {
            return bounds.get(2 * range + 1);
        }

        boolean covers(final long version) {
            return IntStream.range(0, rangeCount())
                    .anyMatch(range -> version > fromVersionExclusive(range) && version <= toVersion(range));
        }
    }

    private static EntryVisitor into(final List<Row> rows) {
        return (version, kind, buffer, keyOffset, keyLength, valueOffset, valueLength) -> rows.add(new Row(
                version,
                kind,
                buffer.getStringWithoutLengthUtf8(keyOffset, keyLength),
                valueLength == 0 ? 0 : buffer.getLong(valueOffset, ByteOrder.LITTLE_ENDIAN)));
    }

    private List<Row> select(final EntrySelector selector) {
        final List<Row> rows = new ArrayList<>();
        assertTrue(store.reader().select(SELF, selector, (counter, nonce, version, live) -> {}, into(rows)));
        return rows;
    }

    private List<Row> filter(final Ranges ranges) {
        final List<Row> all = new ArrayList<>();
        store.reader().forEachEntry(SELF, into(all));
        final List<Row> rows = new ArrayList<>();
        for (final Row row : all) {
            if (row.kind() == EntryKind.PURGE) {
                rows.add(0, row);
            } else if (row.key().startsWith("a") && ranges.covers(row.version())) {
                rows.add(ranges.includesValues() ? row : new Row(row.version(), row.kind(), row.key(), 0));
            }
        }
        return rows;
    }

    @Test
    void shouldEqualAFilteredReadAfterWritesOverwritesRemovalsAndPurges() {
        final Random random = new Random(1);
        for (long step = 1; step <= 3_000; step++) {
            final StoreKey<Long> key = StoreKey.int64((random.nextBoolean() ? "a" : "b") + random.nextInt(20));
            switch (random.nextInt(20)) {
                case 0 -> self.tryPurge(self.version() / 2);
                case 1, 2 -> self.remove(key);
                default -> self.putLong(key, step);
            }
            final List<Long> bounds = random.longs(2L + 2L * random.nextInt(4), self.version() - 60, self.version() + 5)
                    .map(bound -> Math.max(0, bound))
                    .sorted()
                    .boxed()
                    .toList();
            final Ranges ranges = new Ranges(bounds, random.nextBoolean());
            assertEquals(filter(ranges), select(ranges), "step " + step);
        }
        assertFalse(store.reader()
                .select(NodeId.of("absent"), (buffer, offset, length) -> true, (c, n, v, l) -> {}, into(List.of())));
    }

    @Test
    void shouldSelectFromOneVersionWhileBlocksAreReused() {
        final Ranges all = new Ranges(List.of(0L, Long.MAX_VALUE), true);
        final CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            for (long round = 1; round <= 20_000; round++) {
                final long value = round;
                self.batch(batch -> batch.put(StoreKey.int64("a1"), value)
                        .put(StoreKey.bytes("b"), new byte[(int) (value % 500)])
                        .put(StoreKey.int64("a2"), value));
            }
        });
        while (!writer.isDone()) {
            final List<Row> rows = select(all);
            if (!rows.isEmpty()) {
                assertEquals(List.of("a1", "a2"), rows.stream().map(Row::key).toList());
                assertEquals(rows.get(0).value(), rows.get(1).value());
            }
        }
        writer.join();
    }
}
