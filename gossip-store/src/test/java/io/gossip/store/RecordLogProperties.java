package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Generation;
import io.gossip.LimitExceededException;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.spi.NioBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.agrona.DirectBuffer;

/**
 * Compares an owner and its replicas with a plain map through random histories that are long enough for appends,
 * compactions, early purges and reloads. Keys outnumber the limit, so they come and go.
 */
final class RecordLogProperties {
    private static final NodeId OWNER = NodeId.of("owner");
    private static final KeyedHash HASH = KeyedHash.of("log", "1");
    private static final long OWNER_HASH = HASH.of(OWNER);
    private static final long INDEX_SEED = 7;
    private static final int STEPS = 600;

    @Property(tries = 40)
    void shouldShowTheOwnersStateOnEveryReplicaWhenKeysComeAndGo(
            @ForAll final long seed, @ForAll @IntRange(min = 2, max = 80) final int maxKeys) {
        final History history = new History(seed, maxKeys);
        final List<Peer> peers = List.of(new Peer(history), new Peer(history), new Peer(history));
        for (int step = 0; step < STEPS; step++) {
            history.write();
            peers.get(0).pull(history.owner, Integer.MAX_VALUE);
            for (final Peer peer : peers.subList(1, 3)) {
                if (history.random.nextInt(3) == 0) {
                    final OwnerStore source = history.random.nextBoolean() ? history.owner : peers.get(1).store;
                    peer.pull(source, 1 + history.random.nextInt(8));
                }
            }
        }
        for (final Peer peer : peers) {
            while (peer.pull(history.owner, 5)) {
                assertTrue(peer.pulls < 100 * STEPS, "no convergence");
            }
            assertEquals(
                    history.owner.reader().snapshot(OWNER), peer.store.reader().snapshot(OWNER));
            assertEquals(0, peer.store.replica().refusedCount());
        }
    }

    /** The flyweight of the merging thread is such a reader: it pins one block and reads it while writers continue. */
    @Property(tries = 40)
    void shouldKeepShowingOneVersionToASlowReaderWhenLaterOnesAreAppended(
            @ForAll final long seed, @ForAll @IntRange(min = 2, max = 80) final int maxKeys) {
        final History history = new History(seed, maxKeys);
        final View view = new View();
        final SlotHash slotHash = new SlotHash(INDEX_SEED);
        for (int round = 0; round < 20; round++) {
            history.owner.record(OWNER).show(view);
            final OwnerSnapshot pinned = history.owner.reader().snapshot(OWNER);
            for (int i = history.random.nextInt(60); i >= 0; i--) {
                history.write();
            }
            final Map<String, String> found = new TreeMap<>();
            for (final StoreKey<String> key : history.keys) {
                final int row = new KnownKey().of(key, slotHash).findIn(view);
                assertEquals(pinned.entries().containsKey(key.name()), row != View.ABSENT, key::name);
                if (row != View.ABSENT && view.isValue(row)) {
                    found.put(key.name(), text(view.buffer(), view.valueIndex(row), view.valueLength(row)));
                }
            }
            assertEquals(history.published.get(pinned.version()), found);
            assertEquals(pinned.version(), view.version());
            assertEquals(pinned.purgeFloor(), view.purgeFloor());
            assertEquals(found.size(), view.liveCount());
        }
    }

    /** A reader may find anything in a block that was freed under it. It must not throw, loop or copy without bound. */
    @Property(tries = 100)
    void shouldStayInsideTheBlockWhenItsMemoryIsReused(@ForAll final long seed) {
        final History history = new History(seed, 40);
        IntStream.range(0, 100).forEach(i -> history.write());
        final OwnerRecord record = history.owner.record(OWNER);
        final View view = new View();
        record.show(view);
        final int base = view.base();
        final int length = view.length();
        final NioBuffer memory = view.buffer();
        final CopyBuffer copy = new CopyBuffer();
        for (int damage = 0; damage < 200; damage++) {
            final int index = history.random.nextInt(damage % 2 == 0 ? length : Math.min(length, 256)) & -4;
            final int[] numbers = {history.random.nextInt(), history.random.nextInt(length), -1, Integer.MAX_VALUE, 0};
            memory.putInt(base + Math.min(index, length - 4), numbers[history.random.nextInt(numbers.length)]);
            copy.clear();
            copy.addEntriesAfter(view, history.random.nextInt(100));
            assertTrue(copy.length() <= 2 * length);
            view.version();
            view.purgeFloor();
            for (final StoreKey<String> key : history.keys) {
                final int row = new KnownKey().of(key, new SlotHash(INDEX_SEED)).findIn(view);
                assertTrue(row == View.ABSENT || view.endOf(view.entry(row)) <= base + length);
            }
        }
    }

    private static String text(final DirectBuffer buffer, final int offset, final int length) {
        return buffer.getStringWithoutLengthAscii(offset, length);
    }

    /** Checks every way of reading against the state that the owner had at the visible version. */
    private static void assertShows(
            final OwnerStore store, final History history, final Map<StoreKey<String>, ValueCursor> cursors) {
        final OwnerSnapshot snapshot = store.reader().snapshot(OWNER);
        if (snapshot == null) {
            return;
        }
        final Map<String, String> expected = history.published.get(snapshot.version());
        final Map<String, String> listed = new TreeMap<>();
        store.reader().forEachEntry(OWNER, (version, kind, buffer, key, keyLength, value, valueLength) -> {
            assertFalse(kind == EntryKind.TOMBSTONE && version <= snapshot.purgeFloor());
            if (kind == EntryKind.SET) {
                listed.put(text(buffer, key, keyLength), text(buffer, value, valueLength));
            }
        });
        assertEquals(expected, listed);
        assertTrue(snapshot.entries().size() <= history.limits.maxKeysPerOwner(), "older releases count tombstones");
        store.reader().look(OWNER, (counter, nonce, version, live) -> assertEquals(expected.size(), live));
        for (int i = 0; i < 6; i++) {
            final StoreKey<String> key = history.anyKey();
            final String value = expected.get(key.name());
            final boolean isRead = store.reader()
                    .read(OWNER, key, (counter, nonce, version, buffer, offset, length) -> {
                        assertEquals(snapshot.version(), version);
                        assertEquals(value, text(buffer, offset, length));
                    });
            assertEquals(value != null, isRead);
            final ValueCursor cursor =
                    cursors.computeIfAbsent(key, absent -> store.reader().cursor(OWNER, key));
            assertEquals(value, cursor.refresh() ? text(cursor.buffer(), cursor.offset(), cursor.length()) : null);
        }
    }

    /** The owner, and the live values of each version that it has published. */
    private static final class History {
        final SplittableRandom random;
        final StoreLimits limits;
        final OwnRecordStore owner;
        final List<StoreKey<String>> keys;
        final Map<Long, Map<String, String>> published = new HashMap<>(Map.of(0L, Map.of()));
        private final Map<StoreKey<String>, ValueCursor> cursors = new HashMap<>();

        History(final long seed, final int maxKeys) {
            random = new SplittableRandom(seed);
            limits = StoreLimits.defaults().withMaxKeysPerOwner(maxKeys);
            owner = OwnRecordStore.open(OWNER, new Generation(1, 1), HASH, limits, INDEX_SEED);
            keys = IntStream.range(0, 2 * maxKeys)
                    .mapToObj(i -> StoreKey.utf8("k".repeat(1 + i % 20) + i))
                    .toList();
        }

        StoreKey<String> anyKey() {
            return keys.get(random.nextInt(keys.size()));
        }

        void write() {
            final long before = owner.self().version();
            final Map<String, String> next = new TreeMap<>(published.get(before));
            if (before > 0 && random.nextInt(40) == 0) {
                owner.self().tryPurge(random.nextLong(1, before + 1));
            } else if (!tryBatch(next)) {
                assertEquals(before, owner.self().version());
                return;
            }
            published.put(owner.self().version(), next);
            assertShows(owner, this, cursors);
        }

        /** Returns false if the batch was refused, which only too many live keys may cause. */
        private boolean tryBatch(final Map<String, String> next) {
            final Map<StoreKey<String>, String> batch = new LinkedHashMap<>();
            for (int i = random.nextInt(10) == 0 ? random.nextInt(keys.size()) : 0; i >= 0; i--) {
                final int length = random.nextInt(random.nextInt(20) == 0 ? 2_000 : 40);
                final String value =
                        Character.toString('a' + random.nextInt(26)).repeat(length);
                batch.put(anyKey(), random.nextInt(5) < 3 ? null : value);
            }
            batch.forEach((key, value) -> next.compute(key.name(), (name, old) -> value));
            final Runnable write = () -> owner.self()
                    .batch(writes -> batch.forEach((key, value) -> {
                        if (value == null) {
                            writes.remove(key);
                        } else {
                            writes.put(key, value);
                        }
                    }));
            if (next.size() > limits.maxKeysPerOwner()) {
                assertThrows(LimitExceededException.class, write::run);
                return false;
            }
            write.run();
            return true;
        }
    }

    /** A replica that asks for what it lacks, one chunk at a time. */
    private static final class Peer {
        final OwnerStore store;
        int pulls;
        private final History history;
        private final Map<StoreKey<String>, ValueCursor> cursors = new HashMap<>();

        Peer(final History history) {
            this.history = history;
            store = OwnerStore.create(NodeId.of("peer"), new Generation(1, 1), HASH, history.limits, 11);
            store.replica().hold(OWNER);
        }

        boolean pull(final OwnerStore source, final int maxEntries) {
            final OwnerDigest digest = new OwnerDigest();
            store.replica().digest(OWNER_HASH, digest);
            final ChunkBuffer chunk = ChunkBuffer.limited(maxEntries, Long.MAX_VALUE);
            if (source.replica().cut(digest, chunk) == CutOutcome.NOTHING) {
                return false;
            }
            store.replica().merge(++pulls % 2 == 0 ? new EncodedSource(chunk, 0) : chunk);
            assertShows(store, history, cursors);
            return true;
        }
    }
}
