package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a large record takes its second log, where that lies, and that overwrites continue while it is filled. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ReserveTest {
    private static final NodeId SELF = NodeId.of("self");
    private static final StoreKey<Long> PRICE = StoreKey.int64("price");
    private static final StoreKey<String> ENDPOINT = StoreKey.utf8("endpoint");

    private Runnable beforePublish = () -> {};
    private final OwnRecordStore store = open(OwnRecordStore.emptyImage(new Generation(1, 1)));
    private final SelfWriter self = store.self();
    private final OwnerRecord record = store.record(SELF);
    private long overwrites;

    private OwnRecordStore open(final ChunkSource image) {
        return OwnRecordStore.open(
                SELF,
                image,
                KeyedHash.of("reserve", "1"),
                StoreLimits.defaults().withMaxKeysPerOwner(20_000),
                new OwnRecordStore.Rules(new MergeRules(), new CutRules(), new SelfRules() {
                    @Override
                    void beforePublish() {
                        beforePublish.run();
                    }
                }));
    }

    private static StoreKey<byte[]> key(final int number) {
        return StoreKey.bytes("k" + number);
    }

    private void fill(final int count, final int length) {
        for (int i = 0; i < count; i++) {
            self.put(key(i), new byte[length]);
        }
    }

    private long compactions() {
        return record.lastPublish() >>> Integer.SIZE;
    }

    /** Another thread overwrites a key in the middle of each publish that leaves the table open. */
    private void assertOverwritesPassEachCompaction(final int count, final IntConsumer write) {
        self.putLong(PRICE, 0);
        final long before = compactions();
        beforePublish = () -> {
            if (!record.overwriteTable().isClosed()) {
                CompletableFuture.runAsync(() -> self.putLong(PRICE, ++overwrites), work -> new Thread(work).start())
                        .join();
            }
        };
        for (int i = 0; i < count; i++) {
            write.accept(i);
        }
        assertEquals(compactions() - before, overwrites);
        assertTrue(overwrites >= 2 && overwrites < 50, "compactions=" + overwrites);
        final ValueCursor price = store.reader().cursor(SELF, PRICE);
        assertTrue(price.refresh());
        assertEquals(overwrites, price.bits());
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 60_000})
    void shouldLetOverwritesPassWhenALockingWriteCompacts(final int length) {
        final int keys = 1_000_000 / length;
        fill(keys, length);
        fill(keys, length); // the log has reached its size
        assertOverwritesPassEachCompaction(3 * keys, i -> self.put(key(0), new byte[length]));
    }

    @Test
    void shouldLetOverwritesPassWhenBatchesExpiryAndPurgesCompact() {
        fill(100, 2_000);
        fill(100, 2_000);
        assertOverwritesPassEachCompaction(3_000, i -> {
            self.batch(batch -> batch.put(key(100 + i), new byte[1], Duration.ofMillis(1)));
            self.expire(i * 1_000_000L);
            self.tryPurge(self.version());
        });
    }

    @Test
    void shouldLetOverwritesPassWhenTheLogShrinks() {
        fill(1_000, 2_000);
        assertOverwritesPassEachCompaction(900, i -> self.remove(key(i)));
        assertTrue(
                record.memory().used() < 5 * (100 * 2_000 + 1_000 * 60), "two logs, each at most 2.5 times the record");
    }

    @Test
    void shouldStayOffTheHeapWhenOverwritesLengthenALargeRecord() {
        fill(19_000, 0);
        for (int i = 0; i < 5; i++) {
            self.put(key(-1 - i), new byte[60_000]);
        }
        final long before = record.memory().used();
        for (int i = 0; i < 40_000; i++) {
            self.put(key(i % 19_000), new byte[64]);
            assertTrue(i % 100 != 99 || self.tryFold());
            assertFalse(record.memory().segment(record.address()).isOnHeap());
        }
        assertTrue(record.memory().used() > before);
        assertTrue(hasReserve(record));
    }

    private static boolean hasReserve(final OwnerRecord owner) {
        return owner.memory().used() > owner.memory().directLength(owner.address());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReserveAtTheFirstOverwriteWhenALargeRecordHasOnlyAShortString(final boolean isStringFirst) {
        fill(isStringFirst ? 0 : 40, 50_000);
        self.put(ENDPOINT, "shop-0:8080");
        fill(isStringFirst ? 40 : 0, 50_000);
        assertFalse(hasReserve(record));
        self.put(ENDPOINT, "shop-0:8081");
        assertTrue(hasReserve(record));
        assertOverwritesWithoutLock();
    }

    @Test
    void shouldStayLockFreeWhenAnOverwrittenRecordBecomesLarge() {
        self.put(ENDPOINT, "shop-0:8080");
        assertOverwritesWithoutLock();
        fill(40, 50_000);
        assertOverwritesWithoutLock();
    }

    @Test
    void shouldReserveInAdvanceWhenALargeRecordHasALong() {
        fill(40, 50_000);
        self.batch(batch -> batch.put(ENDPOINT, "shop-0:8080").put(PRICE, 1L));
        assertOverwritesWithoutLock();
    }

    @Test
    void shouldReserveAtTheFirstSmallWriteWhenALongWasRestored() {
        final ChunkBuffer image = ChunkBuffer.unlimited().begin(KeyedHash.NOBODY, 1, 1, 0, 40, 0, ChunkFlags.RESET);
        for (int version = 1; version <= 40; version++) {
            image.set(version, key(version).name(), new byte[version == 7 ? Long.BYTES : 50_000]);
        }
        image.end(40);
        final OwnRecordStore restored = open(image);
        restored.self().put(ENDPOINT, "shop-0:8080");
        assertTrue(hasReserve(restored.record(SELF)));
    }

    private void assertOverwritesWithoutLock() {
        self.put(ENDPOINT, "shop-0:9090");
        assertEquals(self.foldedVersion() + 1, self.version());
    }
}
