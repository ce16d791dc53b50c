package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Generation;
import io.gossip.LimitExceededException;
import io.gossip.NodeId;
import io.gossip.NodeInfo;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.ValueCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class OverwriteTest {
    private static final NodeId SELF = NodeId.of("self");
    private static final StoreKey<Long> KEY = StoreKey.int64("key");

    private volatile Runnable beforePublish = () -> {};
    private final OwnRecordStore store = OwnRecordStore.open(
            SELF,
            OwnRecordStore.emptyImage(new Generation(1, 1)),
            KeyedHash.of("overwrite", "1"),
            StoreLimits.defaults().withMaxKeysPerOwner(20_000).withMaxMemory(4 << 20),
            new OwnRecordStore.Rules(new MergeRules(), new CutRules(), new SelfRules() {
                @Override
                void beforePublish() {
                    beforePublish.run();
                }
            }));
    private final SelfWriter self = store.self();

    private static void onOtherThread(final Runnable task) {
        CompletableFuture.runAsync(task, work -> new Thread(work).start()).join();
    }

    private long value(final StoreKey<Long> key) {
        final ValueCursor cursor = store.reader().cursor(SELF, key);
        assertTrue(cursor.refresh());
        return cursor.bits();
    }

    private void assertLockFree(final StoreKey<Long> key) {
        self.putLong(key, -1);
        assertTrue(self.version() > self.foldedVersion(), key::name);
    }

    @Test
    void shouldOverwriteAndReadWhileAFoldIsStalled() {
        final StoreKey<String> state = StoreKey.utf8("state");
        self.batch(batch -> batch.put(KEY, 0L).put(state, "idle"));
        self.putLong(KEY, 1);
        beforePublish = () -> onOtherThread(() -> {
            for (int i = 2; i <= 10_000; i++) {
                self.putLong(KEY, i);
            }
            self.put(state, "busy".repeat(16));
            assertEquals(10_000, value(KEY));
            assertEquals(
                    10_003, store.reader().snapshot(SELF).entries().get("state").version());
        });
        assertTrue(self.tryFold());
        assertEquals(3, self.foldedVersion());
        assertEquals(10_003, self.version());
    }

    @Test
    void shouldLoseNothingWhenAFoldFails() {
        final StoreKey<Long> other = StoreKey.int64("other");
        self.batch(batch -> batch.put(KEY, 0L).put(other, 0L));
        self.putLong(KEY, 1);
        beforePublish = () -> {
            throw new StackOverflowError();
        };
        assertThrows(StackOverflowError.class, self::tryFold);
        beforePublish = () -> {};
        self.putLong(other, 2);
        assertTrue(self.tryFold());
        assertEquals(List.of(4L, 1L, 2L), List.of(self.foldedVersion(), value(KEY), value(other)));
    }

    @Test
    void shouldAcceptNoOverwriteWhileAFoldIsRefusedMemory() {
        self.putLong(KEY, 0);
        self.putLong(KEY, 1);
        beforePublish = () -> {
            throw new LimitExceededException("no memory");
        };
        assertFalse(self.tryFold());
        assertThrows(LimitExceededException.class, () -> self.putLong(KEY, 2));
        assertEquals(1, value(KEY));
        beforePublish = () -> {};
        assertTrue(self.tryFold());
        assertEquals(2, self.foldedVersion());
        assertLockFree(KEY);
    }

    /** With "BB" all names have one hash code. */
    @ParameterizedTest
    @ValueSource(strings = {"Cx", "BB"})
    @Tag("long")
    @Tag("platform")
    void shouldReadLikeAMapWhetherOrNotOverwritesAreFolded(final String one) {
        final List<StoreKey<byte[]>> keys = IntStream.range(128, 256)
                .mapToObj(i -> StoreKey.bytes(
                        Integer.toBinaryString(i).replace("0", "Aa").replace("1", one)))
                .toList();
        final List<ValueCursor> cursors =
                keys.stream().map(key -> store.reader().cursor(SELF, key)).toList();
        final Map<String, NodeInfo.Entry> model = new HashMap<>();
        final Random random = new Random(1);
        long version = 0;
        for (int step = 0; step < 10_000; step++) {
            final int index = random.nextInt(keys.size());
            final StoreKey<byte[]> key = keys.get(index);
            final byte[] value =
                    new byte[random.nextInt(10) == 0 ? random.nextInt(index % 2 == 0 ? 12 : 80) : index % 9];
            random.nextBytes(value);
            final boolean isRemoved = random.nextInt(30) == 0 && self.remove(key);
            if (!isRemoved) {
                self.put(key, value);
            }
            version++;
            model.put(key.name(), isRemoved ? NodeInfo.Entry.tombstone(version) : NodeInfo.Entry.of(version, value));
            final String hex = HexFormat.of().formatHex(value);
            assertEquals(isRemoved ? List.of() : List.of(hex, hex, hex), readInEveryWay(key, cursors.get(index)));
            if (step % 50 == 0) {
                final OwnerSnapshot unfolded = store.reader().snapshot(SELF);
                assertEquals(model, unfolded.entries());
                final List<Long> recent = versionsAfter(version - 5);
                assertTrue(self.tryFold());
                assertEquals(unfolded, store.reader().snapshot(SELF));
                assertEquals(recent, versionsAfter(version - 5));
            }
        }
    }

    private List<Long> versionsAfter(final long after) {
        final List<Long> versions = new ArrayList<>();
        store.reader()
                .forEachEntryAfter(
                        SELF, after, (version, kind, buffer, key, keyLength, value, length) -> versions.add(version));
        return versions;
    }

    private List<String> readInEveryWay(final StoreKey<?> key, final ValueCursor cursor) {
        final List<String> values = new ArrayList<>();
        if (cursor.refresh()) {
            values.add(hex(cursor.buffer(), cursor.offset(), cursor.length()));
        }
        store.reader()
                .read(
                        SELF,
                        key,
                        (counter, nonce, version, buffer, offset, length) -> values.add(hex(buffer, offset, length)));
        store.reader()
                .readAll(
                        SELF,
                        List.of(key),
                        (counter, nonce, version, live) -> assertEquals(self.version(), version),
                        (version, kind, buffer, name, nameLength, offset, length) ->
                                values.add(hex(buffer, offset, length)));
        return values;
    }

    private static String hex(final DirectBuffer buffer, final int offset, final int length) {
        return HexFormat.of().formatHex(ValueCodec.bytes().decode(buffer, offset, length));
    }

    @Test
    void shouldKeepACellForEveryKeyWhenTheTableGrowsShrinksAndChangesGeneration() {
        final List<StoreKey<Long>> keys = IntStream.range(0, 20_000)
                .mapToObj(i -> StoreKey.int64("k" + i))
                .toList();
        keys.forEach(key -> self.putLong(key, 1));
        keys.forEach(this::assertLockFree);
        keys.subList(100, keys.size()).forEach(self::remove);
        keys.subList(0, 100).forEach(this::assertLockFree);
        self.relive(new Generation(2, 1));
        keys.subList(0, 100).forEach(this::assertLockFree);
        assertEquals(200, self.version());
    }

    @Test
    void shouldCancelATimeToLiveWhenTheKeyIsOverwritten() {
        self.putLong(KEY, 1);
        self.put(KEY, 2L, Duration.ofSeconds(1));
        self.putLong(KEY, 3);
        assertEquals(0, self.timeLeftNs(KEY, 0));
        assertTrue(self.limitTime(KEY, 1_000));
        self.putLong(KEY, 4);
        assertEquals(0, self.timeLeftNs(KEY, 0));
        assertLockFree(KEY);
    }

    @Test
    void shouldFoldWhenAllOtherMemoryIsTaken() {
        self.putLong(KEY, 0);
        for (int length = 1 << 20; length > 0; ) {
            length = store.record(SELF).memory().allocate(length) == 0 ? length / 2 : length;
        }
        for (int i = 0; i < 1_000; i++) {
            store.replica().rootHash(); // pins the visible block
            assertLockFree(KEY);
            assertTrue(self.tryFold());
            assertEquals(self.version(), self.foldedVersion());
        }
        assertThrows(LimitExceededException.class, () -> self.put(StoreKey.bytes("large"), new byte[10_000]));
    }

    @Test
    void shouldNotTakeItsOwnUnfoldedVersionForAForeignOne() {
        self.foldExplicitly(true);
        self.putLong(KEY, 1);
        self.putLong(KEY, 2);
        assertFalse(self.isOutbidBy(1, 1, 2));
        assertTrue(self.isOutbidBy(1, 1, 3));
    }

    @Test
    void shouldRefuseALongWhenValuesMustBeShorter() {
        final SelfWriter limited = OwnerStore.create(
                        SELF,
                        new Generation(1, 1),
                        store.hash(),
                        StoreLimits.defaults().withMaxValueLength(4),
                        1)
                .self();
        limited.put(StoreKey.utf8(KEY.name()), "1");
        assertThrows(LimitExceededException.class, () -> limited.putLong(KEY, 1));
    }

    @Test
    void shouldFoldABacklogBeforeALockingWriteStopsOverwrites() {
        final List<StoreKey<Long>> keys =
                IntStream.range(0, 1_000).mapToObj(i -> StoreKey.int64("k" + i)).toList();
        keys.forEach(key -> self.putLong(key, 1));
        keys.forEach(key -> self.putLong(key, 2));
        beforePublish = () -> {
            beforePublish = () -> {};
            assertFalse(store.record(SELF).overwriteTable().isClosed());
            onOtherThread(() -> self.putLong(keys.get(0), 3));
        };
        self.put(StoreKey.bytes("large"), new byte[100]);
        assertEquals(List.of(2_002L, 3L), List.of(self.foldedVersion(), value(keys.get(0))));
    }

    @Test
    void shouldStayLockFreeWhenOverwrittenKeysComeAndGo() {
        for (int i = 0; i < 5_000; i++) {
            self.putLong(StoreKey.int64("job" + i), 0);
            assertLockFree(StoreKey.int64("job" + i));
            self.remove(StoreKey.int64("job" + (i - 50)));
        }
    }

    @Test
    @Tag("long")
    @Tag("platform")
    void shouldShowNoTornValueToReadersFoldsOrTheJournal() {
        final List<StoreKey<byte[]>> keys = List.of(StoreKey.bytes("a"), StoreKey.bytes("b"));
        keys.forEach(key -> self.put(key, new byte[0]));
        final CompletableFuture<Void> writers = CompletableFuture.allOf(IntStream.range(0, 3)
                .mapToObj(seed -> CompletableFuture.runAsync(
                        () -> {
                            final Random random = new Random(seed);
                            for (int i = 0; i < 300_000; i++) {
                                final byte[] value = new byte[random.nextInt(i % 100 == 0 ? 80 : 65)];
                                Arrays.fill(value, (byte) value.length);
                                self.put(keys.get(i % 2), value);
                            }
                        },
                        work -> new Thread(work).start()))
                .toArray(CompletableFuture<?>[]::new));
        final EntryVisitor check =
                (version, kind, buffer, key, keyLength, value, length) -> assertWhole(buffer, value, length);
        final ValueCursor cursor = store.reader().cursor(SELF, keys.get(0));
        while (!writers.isDone()) {
            assertTrue(cursor.refresh());
            assertWhole(cursor.buffer(), cursor.offset(), cursor.length());
            store.reader()
                    .read(
                            SELF,
                            keys.get(1),
                            (counter, nonce, version, buffer, offset, length) -> assertWhole(buffer, offset, length));
            store.reader().forEachEntry(SELF, check);
            self.copyAfter(0, List.of(), 0).forEachEntry(check);
        }
        writers.join();
        assertEquals(2 + 3 * 300_000, self.version());
    }

    private static void assertWhole(final DirectBuffer buffer, final int offset, final int length) {
        for (int i = 0; i < length; i++) {
            assertEquals(length, buffer.getByte(offset + i));
        }
    }

    @Test
    void shouldShowOnlyWholeVersionsWhileManyThreadsOverwrite() {
        final List<StoreKey<Long>> keys =
                IntStream.range(0, 40).mapToObj(i -> StoreKey.int64("k" + i)).toList();
        keys.forEach(key -> self.putLong(key, 1));
        final CompletableFuture<Void> writers = CompletableFuture.allOf(keys.stream()
                .map(key -> CompletableFuture.runAsync(() -> count(key), work -> new Thread(work).start()))
                .toArray(CompletableFuture<?>[]::new));
        // Each write adds 1 to one value, so the values of a version add up to its number.
        for (int i = 0; !writers.isDone(); i++) {
            final long[] difference = {0};
            store.reader()
                    .readAll(
                            SELF,
                            keys,
                            (counter, nonce, version, live) -> difference[0] += version,
                            (version, kind, buffer, key, keyLength, value, length) ->
                                    difference[0] -= KEY.codec().decode(buffer, value, length));
            assertEquals(0, difference[0]);
            if (i % 3 == 0) {
                self.tryFold();
            }
        }
        writers.join();
        assertEquals(40 * 20_000, self.version());
    }

    private void count(final StoreKey<Long> key) {
        for (long i = 2; i <= 20_000; i++) {
            final long value = i;
            if (i % 5_000 == 0) {
                self.batch(batch -> batch.put(key, value));
            } else {
                self.putLong(key, value);
            }
        }
    }

    @Test
    void shouldLetOtherThreadsWriteWhileACopyForTheJournalIsRead() {
        final StoreKey<Long> lease = StoreKey.int64("lease");
        self.put(StoreKey.int64("older"), 1L, Duration.ofSeconds(5));
        self.put(lease, 1L, Duration.ofSeconds(1));
        self.putLong(KEY, 1);
        self.putLong(KEY, 2);
        final RecordCopy copy = self.copyAfter(1, List.of(), 0);
        final List<Long> versions = new ArrayList<>();
        copy.forEachEntry((version, kind, buffer, key, keyLength, value, length) -> {
            onOtherThread(() -> self.remove(lease));
            versions.add(version);
        });
        assertEquals(List.of(2L, 4L), versions);
        assertEquals(Map.of("lease", 1_000_000_000L), copy.timesLeftNs());
    }
}
