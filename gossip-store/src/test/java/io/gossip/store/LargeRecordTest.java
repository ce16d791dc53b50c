package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bytes that the store copies and holds follow the changes and the live data, whatever the size of the record. */
final class LargeRecordTest {
    private static final NodeId OWNER = NodeId.of("owner");
    private static final KeyedHash HASH = KeyedHash.of("large", "1");
    private static final int KEYS = 10_000;
    private static final StoreLimits LIMITS = StoreLimits.defaults().withMaxKeysPerOwner(12_000);
    private static final byte[] VALUE = new byte[64];
    private static final int ENTRY_LENGTH = EntryDescriptor.OVERHEAD + 8 + VALUE.length;

    /** Blocks are built for at most this many times the bytes that are written, rows, index and free space included. */
    private static final int MAX_AMPLIFICATION = 8;

    private boolean failsPublish;
    private final OwnRecordStore owner = open(OWNER);
    private final OwnRecordStore peer = open(NodeId.of("peer"));
    private final Blocks ownBlocks = new Blocks();
    private final Blocks peerBlocks = new Blocks();
    private final Blocks stageBlocks = new Blocks();

    private OwnRecordStore open(final NodeId id) {
        final MergeRules merge = new MergeRules() {
            @Override
            void beforePublish() {
                failIfAsked();
            }
        };
        final SelfRules self = new SelfRules() {
            @Override
            void beforePublish() {
                failIfAsked();
            }
        };
        final OwnRecordStore store = OwnRecordStore.open(
                id,
                OwnRecordStore.emptyImage(new Generation(1, 1)),
                HASH,
                LIMITS,
                new OwnRecordStore.Rules(merge, new CutRules(), self));
        store.replica().hold(OWNER);
        return store;
    }

    private void failIfAsked() {
        if (failsPublish) {
            failsPublish = false;
            throw new StackOverflowError("between append and commit");
        }
    }

    /** Adds up the lengths of the blocks that were built one after the other. A new one never has the address of the last. */
    private static final class Blocks {
        private final View view = new View();
        private long address;
        long builtBytes;
        int length;

        void observe(final OwnerRecord record, final long current) {
            if (current != address && view.wrap(record.memory(), current)) {
                length = view.length();
                builtBytes += length;
            }
            address = current;
        }
    }

    private static StoreKey<byte[]> key(final int number) {
        return StoreKey.bytes("k" + (1_000_000 + number));
    }

    private void put(final StoreKey<byte[]> key, final byte[] value) {
        owner.self().put(key, value);
        ownBlocks.observe(owner.record(OWNER), owner.record(OWNER).address());
    }

    private void load() {
        for (int i = 0; i < KEYS; i++) {
            put(key(i), VALUE);
        }
    }

    /** Merges one chunk, and returns false if the peer lacked nothing. */
    private boolean pull(final int maxEntries) {
        final OwnerDigest digest = new OwnerDigest();
        peer.replica().digest(HASH.of(OWNER), digest);
        final ChunkBuffer chunk = ChunkBuffer.limited(maxEntries, Long.MAX_VALUE);
        if (owner.replica().cut(digest, chunk) == CutOutcome.NOTHING) {
            return false;
        }
        peer.replica().merge(chunk);
        final PeerRecord record = (PeerRecord) peer.record(OWNER);
        peerBlocks.observe(record, record.address());
        stageBlocks.observe(record, record.stage() == null ? 0 : record.stage().entries());
        return true;
    }

    private void assertReplicated() {
        assertEquals(owner.reader().snapshot(OWNER), peer.reader().snapshot(OWNER));
        assertEquals(0, peer.replica().refusedCount());
    }

    private static void assertAtMost(final long limit, final long actual) {
        assertTrue(actual <= limit, () -> actual + " is above " + limit);
    }

    @Test
    void shouldCopyInProportionToTheRecordWhenItIsLoadedKeyByKeyAndSentInSmallChunks() {
        load();
        int chunks = 0;
        while (pull(10)) {
            chunks++;
        }
        assertEquals(KEYS / 10, chunks);
        assertReplicated();
        assertAtMost((long) MAX_AMPLIFICATION * KEYS * ENTRY_LENGTH, ownBlocks.builtBytes);
        assertAtMost((long) MAX_AMPLIFICATION * KEYS * ENTRY_LENGTH, stageBlocks.builtBytes);
    }

    @Test
    @Tag("long")
    void shouldCopyInProportionToTheWritesAndHoldTwiceTheLiveDataWhenKeysAreOverwritten() {
        load();
        pull(KEYS);
        ownBlocks.builtBytes = 0;
        final SplittableRandom random = new SplittableRandom(1);
        final int writes = 3 * KEYS;
        for (int i = 0; i < writes; i++) {
            put(key(random.nextInt(KEYS)), VALUE);
            pull(1);
            assertAtMost(2L * KEYS * ENTRY_LENGTH, ownBlocks.length);
            assertAtMost(2L * KEYS * ENTRY_LENGTH, peer.record(OWNER).memory().used());
        }
        assertReplicated();
        assertAtMost((long) MAX_AMPLIFICATION * writes * ENTRY_LENGTH, ownBlocks.builtBytes);
        assertAtMost((long) MAX_AMPLIFICATION * writes * ENTRY_LENGTH, peerBlocks.builtBytes);
    }

    @Test
    void shouldNotCopyLargeValuesWhenSmallKeysAreAddedBesideThem() {
        for (int i = 0; i < 20; i++) {
            put(key(i), new byte[50_000]);
        }
        ownBlocks.builtBytes = 0;
        for (int i = 20; i < 2_000; i++) {
            put(key(i), new byte[8]);
        }
        assertAtMost(ownBlocks.length, ownBlocks.builtBytes);
    }

    @Test
    void shouldFreeTheMemoryWhenLargeValuesAreDeleted() {
        for (int i = 0; i < 20; i++) {
            put(key(i), new byte[50_000]);
        }
        pull(20);
        for (int i = 1; i < 20; i++) {
            owner.self().remove(key(i));
            pull(1);
            assertAtMost(
                    2 * ((20 - i) * 50_000L + 1_000),
                    peer.record(OWNER).memory().used());
        }
    }

    /** The owner is at its limit, so it purges while the peer loads. Its 1,900 tombstones last longer than the load. */
    @Test
    @Tag("long")
    void shouldCatchUpInSmallChunksWhenTheOwnerKeepsDeleting() {
        load();
        int job = KEYS;
        for (; job < KEYS + 5_000; job++) {
            runJob(job);
        }
        final long floorBefore = owner.reader().snapshot(OWNER).purgeFloor();
        for (int chunks = 0; peer.reader().snapshot(OWNER) == null; chunks++) {
            assertAtMost(2_000, chunks);
            for (int i = 0; i < 3; i++) {
                runJob(job++);
            }
            pull(20);
        }
        assertTrue(owner.reader().snapshot(OWNER).purgeFloor() > floorBefore);
        assertReplicated();
    }

    private void runJob(final int job) {
        put(key(job), VALUE);
        owner.self().remove(key(job - 100 < KEYS ? job : job - 100));
    }

    /** Each purge outruns the load. The peer must show nothing rather than a deleted key, and finish once the owner rests. */
    @Test
    @Tag("long")
    void shouldReviveNoKeyWhenTombstonesArePurgedFasterThanThePeerLoads() {
        load();
        int job = KEYS;
        for (int round = 0; round < 4; round++) {
            pull(2_000);
            owner.self().remove(key(round));
            for (int i = 0; i < 2_500; i++) {
                runJob(job++);
            }
        }
        while (pull(2_000)) {
            assertFalse(peer.reader().read(OWNER, key(0), (counter, nonce, version, buffer, offset, length) -> {}));
        }
        assertReplicated();
    }

    @Test
    void shouldShowNothingOfAnAppendWhenAnErrorInterruptsIt() {
        for (int i = 0; i < 100; i++) {
            put(key(i), VALUE);
            pull(1);
        }
        final OwnerSnapshot before = owner.reader().snapshot(OWNER);
        final ValueCursor cursor = owner.reader().cursor(OWNER, key(1));
        failsPublish = true;
        assertThrows(
                StackOverflowError.class,
                () -> owner.self().batch(batch -> batch.remove(key(1)).put(key(100), VALUE)));
        assertEquals(before, owner.reader().snapshot(OWNER));
        assertTrue(cursor.refresh());

        put(key(2), new byte[1]);
        assertEquals(
                before.entries().keySet(),
                owner.reader().snapshot(OWNER).entries().keySet());
        failsPublish = true;
        assertThrows(StackOverflowError.class, () -> pull(1));
        assertEquals(before, peer.reader().snapshot(OWNER));
        owner.self().remove(key(1));
        pull(2);
        assertReplicated();
        assertFalse(cursor.refresh());
    }

    @Test
    void shouldExpireEachKeyAtItsDeadlineWhenManyAreRenewedAndCancelled() {
        final SplittableRandom random = new SplittableRandom(2);
        final Map<String, Long> deadlines = new HashMap<>();
        for (long nowMs = 0; nowMs < 1_500; nowMs++) {
            for (int i = 0; i < 3; i++) {
                final StoreKey<byte[]> key = key(random.nextInt(500));
                final long ttlMs = random.nextInt(300);
                if (ttlMs < 30) {
                    owner.self().remove(key);
                    deadlines.remove(key.name());
                } else {
                    owner.self().put(key, VALUE, Duration.ofMillis(ttlMs));
                    deadlines.put(key.name(), nowMs + ttlMs);
                }
            }
            final long now = nowMs;
            deadlines.values().removeIf(deadline -> deadline <= now);
            final long nextMs = deadlines.values().stream().min(Long::compare).orElseThrow();
            assertEquals((nextMs - now) * 1_000_000, owner.self().expire(now * 1_000_000));
            owner.reader().look(OWNER, (counter, nonce, version, live) -> assertEquals(deadlines.size(), live));
        }
    }
}
