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
import io.gossip.store.memory.Memory;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A record that has run out of direct memory refuses only to grow, and does not keep stalling on the JVM. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class FullRecordTest {
    private static final NodeId SELF = NodeId.of("self");
    private static final StoreKey<Long> OFFSET = StoreKey.int64("offset");
    private static final int MAX_MEMORY = 4 << 20;

    private final OwnRecordStore store;
    private final SelfWriter self;
    private final OwnerRecord record;

    FullRecordTest() {
        final long maxMemory = Long.getLong("maxMemory", MAX_MEMORY);
        store = OwnRecordStore.open(
                SELF,
                new Generation(1, 1),
                KeyedHash.of("full", "1"),
                StoreLimits.defaults().withMaxMemory(maxMemory).withMaxKeysPerOwner(20_000),
                1);
        self = store.self();
        record = store.record(SELF);
    }

    private static StoreKey<byte[]> key(final int number) {
        return StoreKey.bytes("k" + number);
    }

    private int fill(final int length, final boolean overwritesMeanwhile) {
        final int[] count = {0};
        self.putLong(OFFSET, 0);
        assertThrows(LimitExceededException.class, () -> {
            for (; count[0] < 10_000; count[0]++) {
                self.put(key(count[0]), new byte[length]);
                if (overwritesMeanwhile) {
                    self.put(key(0), new byte[length]);
                }
            }
        });
        return count[0];
    }

    private long replacements() {
        return record.lastPublish() >>> Integer.SIZE;
    }

    private boolean isOnHeap() {
        return record.memory().segment(record.address()).isOnHeap();
    }

    private void overwriteAndRemoveAll(final int count, final int length) {
        final long before = replacements();
        for (int i = 1; i <= 20_000; i++) {
            self.putLong(OFFSET, i);
            assertTrue(self.tryFold());
        }
        assertTrue(replacements() - before <= 20, "the record is not copied for each overwrite");
        final ValueCursor cursor = store.reader().cursor(SELF, OFFSET);
        assertTrue(cursor.refresh());
        assertEquals(20_000, cursor.bits());
        for (int i = 0; i < count; i++) {
            self.put(key(i), new byte[length - i % 2]);
        }
        assertEquals(count + 1, store.reader().snapshot(SELF).entries().size());
        for (int i = 0; i < count; i++) {
            store.replica().rootHash(); // pins the visible block
            assertTrue(self.remove(key(i)));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {60_000, 30_000, 15_000, 1_000})
    @Tag("long")
    void shouldOverwriteAndRemoveWhenTheRecordIsFull(final int length) {
        for (int round = 0; round < 2; round++) {
            final int count = fill(length, false);
            assertTrue((count + 1L) * (length + 64) > MAX_MEMORY / 2, "count=" + count);
            overwriteAndRemoveAll(count, length);
            self.unpin();
            assertFalse(isOnHeap());
            self.putLong(OFFSET, -1);
            assertTrue(self.version() > self.foldedVersion(), "overwrites are lock-free again");
            assertTrue(self.tryPurge(self.version()));
        }
        assertTrue(record.memory().peakReserved() <= MAX_MEMORY);
    }

    /** The free space that overwrites need must not take the room of later keys, nor let the record grow without limit. */
    @Test
    void shouldGrowToAtLeastHalfOfTheLimitAndNotBeyondItWhenOverwritesComeBetween() {
        final long length = fill(30_000, true) * 30_000L;
        assertTrue(length > MAX_MEMORY / 2 - 30_000 && length < MAX_MEMORY, "length=" + length);
        assertTrue(record.memory().peakReserved() <= MAX_MEMORY);
    }

    @Test
    void shouldOverwriteAndRemoveWhenOneBatchHasTakenAlmostAllMemory() {
        final int count = MAX_MEMORY / 60_000 - 1;
        self.batch(batch -> {
            for (int i = 0; i < count; i++) {
                batch.put(key(i), new byte[60_000]);
            }
            batch.put(OFFSET, 0L);
        });
        overwriteAndRemoveAll(count, 60_000);
        assertTrue(record.memory().peakReserved() <= MAX_MEMORY);
    }

    @Test
    void shouldExpirePurgeAndBeginAGenerationWhenTheRecordIsFull() {
        final StoreKey<String> lease = StoreKey.utf8("lease");
        self.put(lease, "1", Duration.ofMillis(1));
        final int count = fill(20_000, false);
        assertThrows(LimitExceededException.class, () -> {
            for (int i = 0; i < 15_000; i++) {
                self.put(StoreKey.bytes("small" + i), new byte[100]);
            }
        });
        self.expire(0);
        assertEquals(Long.MAX_VALUE, self.expire(Duration.ofMillis(2).toNanos()));
        assertTrue(self.tryPurge(self.version()));
        assertTrue(self.tryRelive(new Generation(2, 1)));
        final OwnerSnapshot seen = store.reader().snapshot(SELF);
        assertTrue(seen.entries().containsKey(key(count - 1).name()));
        assertFalse(seen.entries().containsKey(lease.name()));
    }

    @Test
    void shouldTakeNoDirectMemoryOnTheMergingThreadWhenOverwritesLengthenTheRecord() {
        final Memory memory = record.memory();
        for (int i = 0; i < 5_000; i++) {
            self.put(key(i), new byte[0]);
        }
        final long peak = memory.peakReserved();
        for (int i = 0; i < 20_000; i++) {
            self.put(key(i % 5_000), new byte[64]);
            assertTrue(self.version() > self.foldedVersion());
            assertTrue(i % 100 != 99 || self.tryFold());
        }
        assertEquals(peak, memory.peakReserved());
        assertEquals(25_000, self.foldedVersion());
        self.remove(key(0));
        assertFalse(isOnHeap(), "a writer moves the record back");
    }

    @ParameterizedTest
    @ValueSource(strings = {"full", "noReserve", "lengthened", "noHeap"})
    @Tag("long")
    @Tag("platform")
    void shouldKeepWorkingWhenTheJvmHasNoDirectMemoryLeft(final String scenario)
            throws IOException, InterruptedException {
        final boolean hasHeap = !scenario.equals("noHeap");
        final Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:MaxDirectMemorySize=" + (hasHeap ? "4m" : "1g"),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        hasHeap ? "-Xms256m" : "-Xms16m",
                        hasHeap ? "-Xmx256m" : "-Xmx16m",
                        "-DmaxMemory=" + (32 << 20),
                        "-cp",
                        System.getProperty("java.class.path"),
                        LimitedJvm.class.getName(),
                        scenario)
                .redirectErrorStream(true)
                .start();
        final String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, child.waitFor(), output);
    }

    /** Runs one scenario in a JVM with little direct memory. Each refusal by the JVM shows as a full collection. */
    static final class LimitedJvm {
        private static final List<ByteBuffer> OTHERS = new ArrayList<>();

        private final FullRecordTest test = new FullRecordTest();
        private final SelfWriter self = test.self;

        private LimitedJvm() {}

        public static void main(final String[] arguments) {
            final LimitedJvm jvm = new LimitedJvm();
            switch (arguments[0]) {
                case "full" -> jvm.test.overwriteAndRemoveAll(jvm.test.fill(60_000, false), 60_000);
                case "noReserve" -> jvm.writeWithoutReserve();
                case "noHeap" -> jvm.postponeWithoutAnyMemory();
                default -> jvm.lengthen();
            }
        }

        private static long fullCollections() {
            return ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .filter(collector -> collector.getName().equals("MarkSweepCompact"))
                    .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                    .sum();
        }

        private void takeAllDirectMemory() {
            assertThrows(OutOfMemoryError.class, () -> {
                while (OTHERS.size() < 1_000) {
                    OTHERS.add(ByteBuffer.allocateDirect(64 << 10));
                }
            });
            assertTrue(fullCollections() > 0);
        }

        private void writeWithoutReserve() {
            self.batch(batch -> {
                for (int i = 0; i < 20; i++) {
                    batch.put(key(i), new byte[60_000]);
                }
            });
            self.put(key(0), new byte[60_000]);
            self.put(key(1), new byte[60_000], Duration.ofMillis(1));
            test.record.memory().trim();
            takeAllDirectMemory();
            final long before = fullCollections();
            self.putLong(OFFSET, 0);
            assertEquals(before + 1, fullCollections(), "the reserve is refused");
            for (int i = 1; i < 100_000; i++) {
                self.putLong(OFFSET, i);
                self.tryFold();
                self.unpin();
            }
            self.expire(0);
            assertEquals(Long.MAX_VALUE, self.expire(1_000_000));
            assertTrue(self.tryPurge(self.version()));
            assertTrue(self.tryRelive(new Generation(2, 1)));
            assertEquals(before + 1, fullCollections());
        }

        /** The merging thread must go on, although it can neither delete nor purge nor begin a generation. */
        private void postponeWithoutAnyMemory() {
            self.put(StoreKey.utf8("lease"), "1", Duration.ofMillis(1));
            test.fill(60_000, false);
            final Memory memory = test.record.memory();
            for (int length = 1 << 20; length > 0; ) {
                length = memory.allocate(length) == Memory.NONE ? length / 2 : length;
            }
            for (final int length : new int[] {60_000, 1_000, 0}) {
                assertThrows(LimitExceededException.class, () -> {
                    for (int i = 0; i < 100_000; i++) {
                        self.put(key(0), new byte[length]);
                    }
                });
            }
            final long version = self.version();
            self.expire(0);
            assertEquals(Duration.ofSeconds(10).toNanos(), self.expire(2_000_000));
            assertFalse(self.tryPurge(version));
            assertFalse(self.tryRelive(new Generation(2, 1)));
            assertEquals(version, self.version());
            assertEquals(new Generation(1, 1), self.generation());
        }

        private void lengthen() {
            for (int i = 0; i < 5_000; i++) {
                self.put(key(i), new byte[0]);
            }
            takeAllDirectMemory();
            final long before = fullCollections();
            for (int i = 0; i < 50_000; i++) {
                self.put(key(i % 5_000), new byte[64]);
                assertTrue(i % 100 != 99 || self.tryFold());
            }
            assertEquals(55_000, self.foldedVersion());
            assertTrue(self.tryPurge(self.version()));
            assertEquals(before, fullCollections());
        }
    }
}
