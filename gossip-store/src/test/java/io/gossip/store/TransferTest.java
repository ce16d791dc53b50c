package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Transfers of a record that take several chunks, and what the peer reads afterwards. */
final class TransferTest {
    private static final NodeId OWNER = NodeId.of("owner");
    private static final KeyedHash HASH = KeyedHash.of("transfer", "1");
    private static final int KEYS = 100;
    private static final int CHUNK_KEYS = 10;

    private final OwnerStore owner = open(OWNER);
    private final OwnerStore peer = open(NodeId.of("peer"));
    private final DeltaTransfer transfer = owner.replica().newTransfer();

    private static OwnerStore open(final NodeId id) {
        return OwnerStore.create(id, new Generation(1, 1), HASH, StoreLimits.defaults(), 1);
    }

    private static StoreKey<byte[]> key(final int number) {
        return StoreKey.bytes("k" + number);
    }

    @BeforeEach
    void fill() {
        peer.replica().hold(OWNER);
        for (int i = 0; i < KEYS; i++) {
            owner.self().put(key(i), new byte[1_000]);
        }
    }

    private MergeOutcome pull() {
        final OwnerDigest digest = new OwnerDigest();
        peer.replica().digest(HASH.of(OWNER), digest);
        final ChunkBuffer chunk = ChunkBuffer.limited(CHUNK_KEYS, Long.MAX_VALUE);
        transfer.cut(digest, chunk);
        return peer.replica().merge(chunk);
    }

    private void pullUntilPublished() {
        for (int chunks = 0; pull() != MergeOutcome.PUBLISHED; chunks++) {
            assertTrue(chunks < 2 * KEYS / CHUNK_KEYS);
        }
    }

    private void removeAndPurge(final StoreKey<?> key) {
        assertTrue(owner.self().remove(key));
        assertTrue(owner.self().tryPurge(owner.self().version()));
    }

    @Test
    void shouldReadOnlyCurrentLongsOfThePeerInOneAttempt() {
        final LifePredicate any = (id, counter, nonce) -> true;
        final List<StoreKey<Long>> keys = IntStream.of(1, 7, 8, 9, 16, 17, 255)
                .mapToObj(length -> StoreKey.int64("n".repeat(length)))
                .toList();
        assertNull(peer.reader().tryReadLong(OWNER, keys.get(0), any));
        for (long round = 0; round < 3; round++) {
            for (final StoreKey<Long> key : keys) {
                owner.self().putLong(key, round - key.length());
            }
            pullUntilPublished();
            for (final StoreKey<Long> key : keys) {
                assertEquals(round - key.length(), peer.reader().tryReadLong(OWNER, key, any));
            }
        }
        owner.self().remove(keys.get(0));
        pullUntilPublished();
        assertNull(peer.reader().tryReadLong(OWNER, keys.get(0), any), "removed");
        assertNull(peer.reader().tryReadLong(OWNER, key(0), any), "another length");
        assertNull(peer.reader().tryReadLong(OWNER, keys.get(1), (id, counter, nonce) -> false));
    }

    /** A listener that took the reload for a delta would keep the key whose tombstone it never saw. */
    @Test
    void shouldNotReportAStagedReloadAsADelta() {
        pullUntilPublished();
        owner.self().put(key(0), new byte[1]);
        assertEquals(MergeOutcome.PUBLISHED, pull());
        assertTrue(peer.replica().isLastPublishDelta());

        removeAndPurge(key(1));
        assertEquals(MergeOutcome.STAGED, pull());
        pullUntilPublished();
        assertFalse(peer.replica().isLastPublishDelta());
        assertEquals(owner.reader().snapshot(OWNER), peer.reader().snapshot(OWNER));
    }

    /** The owner writes far too little to outrun the transfer, so only its purges can cause the snapshot. */
    @Test
    void shouldFinishFromASnapshotWhenTheOwnerPurges() {
        assertEquals(MergeOutcome.STAGED, pull());
        removeAndPurge(key(KEYS - 1));
        assertEquals(MergeOutcome.STAGED, pull());
        final OwnerSnapshot atSnapshot = owner.reader().snapshot(OWNER);
        for (int chunks = 0; peer.reader().snapshot(OWNER) == null; chunks++) {
            assertTrue(chunks < 2 * KEYS / CHUNK_KEYS, "each purge has restarted the transfer");
            removeAndPurge(key(chunks));
            pull();
        }
        assertEquals(atSnapshot, peer.reader().snapshot(OWNER));
    }
}
