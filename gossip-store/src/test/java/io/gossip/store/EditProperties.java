package io.gossip.store;

import static io.gossip.store.EditedReplica.OWNER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.StoreKey;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.statistics.Statistics;
import org.agrona.DirectBuffer;

/** Stops each edit with any part of its bytes written, and compares every kind of read with a replica that only uses the log. */
final class EditProperties {
    @Property(tries = 30)
    void shouldShowTheWholeDeltaWhenAnEditStallsOrFails(@ForAll final Random random) {
        final Pair pair = new Pair(random);
        for (int i = 0; i < 150; i++) {
            Statistics.collect(pair.mergeNext());
        }
        Statistics.coverage(paths -> List.of("log", "stalled", "failed")
                .forEach(path -> paths.check(path).percentage(percent -> percent > 10)));
    }

    /** More entries than keys repeat a key. */
    @Property(tries = 200)
    void shouldGiveTheVerdictOfTheLogWhenADeltaOverlapsTheRecord(@ForAll final Random random) {
        final int keys = 1 + random.nextInt(6);
        final Observer expected = new Observer(new EditedReplica(keys, Long.BYTES));
        final Observer actual = new Observer(new EditedReplica(keys, Long.BYTES));
        final ChunkBuffer delta = expected.replica.overlappingDelta(
                random.nextInt(keys), 1 + random.nextInt(keys), random.nextInt(3), Long.BYTES);

        final MergeOutcome verdict = expected.replica.store.replica().merge(delta);

        assertEquals(verdict, actual.replica.store.replica().merge(delta.encode()));
        assertEquals(expected.read(0), actual.read(0));
        Statistics.collect(actual.replica.edits > 0);
        Statistics.coverage(edited -> edited.check(true).count(count -> count > 0));
    }

    private static final class Pair {
        private final Random random;
        private final Observer expected;
        private final Observer actual;
        private final boolean variesLengths;
        private byte[] before;
        private String path;

        Pair(final Random random) {
            this.random = random;
            final int keys = 1 + random.nextInt(random.nextBoolean() ? 8 : 60);
            expected = new Observer(new EditedReplica(keys, Long.BYTES));
            actual = new Observer(new EditedReplica(keys, Long.BYTES));
            variesLengths = random.nextBoolean();
            actual.replica.beforePublish = () -> before = copyOfBlock();
            actual.replica.inEdit = this::interrupt;
        }

        String mergeNext() {
            final ChunkBuffer delta = nextDelta(expected.replica);
            expected.replica.merge(delta);
            path = "log";
            try {
                actual.replica.merge(delta.encode());
            } catch (final StackOverflowError e) {
                path = "failed";
            }
            assertEquals(delta.toVersion(), actual.replica.notifiedVersion);
            assertEquals(
                    expected.replica.store.replica().rootHash(),
                    actual.replica.store.replica().rootHash());
            // Encoding completes a failed edit. Otherwise the next merge has to.
            if (random.nextBoolean()) {
                final long from = recentVersion();
                assertEquals(expected.encode(from), actual.encode(from));
                compareReads();
            }
            return path;
        }

        private ChunkBuffer nextDelta(final EditedReplica owner) {
            final long version = owner.record.version();
            final int key = random.nextInt(owner.keys.size());
            final int choice = random.nextInt(100);
            if (choice == 0) {
                return owner.emptyDelta(1)
                        .tombstone(version + 1, owner.keys.get(key).name());
            }
            if (choice == 1) {
                owner.purgeFloor = version;
                return owner.emptyDelta(1).purge(version + 1, version);
            }
            final int count = 1 + random.nextInt(Math.min(4, owner.keys.size()));
            final int known = random.nextInt(1
                    + (int) Math.min(Math.min(4, owner.keys.size() - count), version - owner.purgeFloor));
            return owner.overlappingDelta(key, known, count, variesLengths ? random.nextInt(12) : Long.BYTES);
        }

        private void interrupt() {
            final byte[] after = copyOfBlock();
            final ByteBuffer block = block();
            for (int i = 0; i < after.length; ) {
                final int atom = i < ViewDescriptor.HEADER_LENGTH ? Long.BYTES : 1;
                if (!Arrays.equals(before, i, i + atom, after, i, i + atom) && random.nextBoolean()) {
                    block.put(i, before, i, atom);
                }
                i += atom;
            }
            compareReads();
            if (random.nextBoolean()) {
                throw new StackOverflowError();
            }
            block.put(0, after);
            path = "stalled";
        }

        private void compareReads() {
            final long from = recentVersion();
            assertEquals(expected.read(from), actual.read(from));
        }

        private long recentVersion() {
            return Math.max(0, expected.replica.record.version() - random.nextInt(2 * expected.cursors.size()));
        }

        private ByteBuffer block() {
            final View view = new View();
            view.wrap(actual.replica.record.memory(), actual.replica.record.address());
            return view.bytes().slice(view.base(), view.length());
        }

        private byte[] copyOfBlock() {
            final byte[] copy = new byte[block().capacity()];
            block().get(copy);
            return copy;
        }
    }

    private record TwoRanges(long from) implements EntrySelector {
        @Override
        public boolean selects(final DirectBuffer buffer, final int offset, final int length) {
            return buffer.getByte(offset) != '2';
        }

        @Override
        public int rangeCount() {
            return 2;
        }

        @Override
        public long fromVersionExclusive(final int range) {
            return from + 5L * range;
        }

        @Override
        public long toVersion(final int range) {
            return range == 0 ? from + 3 : Long.MAX_VALUE;
        }
    }

    private static final class Observer {
        private final EditedReplica replica;
        private final OwnerReader reader;
        private final List<ValueCursor> cursors;

        Observer(final EditedReplica replica) {
            this.replica = replica;
            reader = replica.store.reader();
            cursors =
                    replica.keys.stream().map(key -> reader.cursor(OWNER, key)).toList();
        }

        List<Object> read(final long from) {
            final List<Object> seen = new ArrayList<>();
            final ViewVisitor onView = (counter, nonce, version, live) -> seen.add(List.of(version, live));
            final EntryVisitor onEntry = (version, kind, buffer, key, keyLength, value, length) ->
                    seen.add(List.of(version, kind, hex(buffer, key, keyLength), hex(buffer, value, length)));
            reader.look(OWNER, onView);
            reader.forEachEntry(OWNER, onEntry);
            reader.forEachEntryAfter(OWNER, from, onEntry);
            reader.select(OWNER, new TwoRanges(from), onView, onEntry);
            reader.readAll(OWNER, replica.keys, onView, onEntry);
            for (final StoreKey<?> key : replica.keys) {
                final Long bits = reader.tryReadLong(OWNER, key, (owner, counter, nonce) -> true);
                reader.read(OWNER, key, (counter, nonce, version, buffer, offset, length) -> {
                    assertTrue(bits == null || bits == buffer.getLong(offset));
                    seen.add(List.of(version, hex(buffer, offset, length)));
                });
            }
            cursors.forEach(cursor ->
                    seen.add(cursor.refresh() ? hex(cursor.buffer(), cursor.offset(), cursor.length()) : "absent"));
            return seen;
        }

        List<Object> encode(final long from) {
            final List<Object> seen = new ArrayList<>();
            final ChunkBuffer chunk = ChunkBuffer.limited(7, Long.MAX_VALUE);
            for (long at = from; at < replica.record.version(); at = chunk.toVersion()) {
                replica.store
                        .replica()
                        .cut(
                                new OwnerDigest().set(replica.record.hash(), 1, 1, at, Long.MAX_VALUE, false, false),
                                chunk);
                assertTrue(chunk.toVersion() > at);
                seen.add(hex(chunk.encode().entryBuffer(), 0, chunk.runLength()));
            }
            return seen;
        }

        private static String hex(final DirectBuffer buffer, final int offset, final int length) {
            final byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            return HexFormat.of().formatHex(bytes);
        }
    }
}
