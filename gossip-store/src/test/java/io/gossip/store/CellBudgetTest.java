package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lock-free overwrites of more than 8 bytes keep to their part of a small heap. Any {@link OutOfMemoryError} is fatal. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
@Tag("platform")
final class CellBudgetTest {
    @ParameterizedTest
    @ValueSource(strings = {"wide", "narrow", "shortened", "replaced", "shared"})
    void shouldOverwriteInASmallHeap(final String scenario) throws IOException, InterruptedException {
        final Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx12m",
                        "-XX:MaxDirectMemorySize=128m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SmallJvm.class.getName(),
                        scenario)
                .redirectErrorStream(true)
                .start();
        final String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, child.waitFor(), output);
    }

    /** Runs one scenario in a heap that allows about 750 wide cells. */
    static final class SmallJvm {
        private static final NodeId SELF = NodeId.of("self");
        private static final int KEYS = 5_000;

        private final OwnRecordStore store = OwnRecordStore.open(
                SELF,
                new Generation(1, 1),
                KeyedHash.of("small", "1"),
                StoreLimits.defaults().withMaxKeysPerOwner(100_000),
                1);
        private final SelfWriter self = store.self();

        private SmallJvm() {}

        public static void main(final String[] arguments) {
            final SmallJvm jvm = new SmallJvm();
            switch (arguments[0]) {
                case "wide" -> jvm.overwriteMoreKeysThanTheHeapHolds();
                case "narrow" -> jvm.overwriteNarrowValuesWithoutTheLock();
                case "shortened" -> jvm.growTheTableForShortenedValues();
                case "shared" -> shareTheHeapAmongStores();
                default -> jvm.reuseTheHeapOfRemovedKeys();
            }
        }

        private static StoreKey<byte[]> key(final int number) {
            return StoreKey.bytes("k" + number);
        }

        private byte[] read(final int number) {
            final byte[][] value = new byte[1][];
            assertTrue(store.reader().read(SELF, key(number), (counter, nonce, version, buffer, offset, length) -> {
                value[0] = new byte[length];
                buffer.getBytes(offset, value[0]);
            }));
            return value[0];
        }

        /** Writes a range of keys, and returns how many of the writes were lock-free. */
        private int write(final int from, final int to, final int length, final int content) {
            final byte[] value = new byte[length];
            value[0] = (byte) content;
            int lockFree = 0;
            for (int i = from; i < to; i++) {
                self.put(key(i), value);
                lockFree += self.version() > self.foldedVersion() ? 1 : 0;
            }
            return lockFree;
        }

        private void overwriteMoreKeysThanTheHeapHolds() {
            write(0, 100_000, 32, 0);
            for (int round = 1; round <= 2; round++) {
                final int lockFree = write(0, 100_000, 32, round);
                assertTrue(lockFree > 500 && lockFree < 1_000, "lockFree=" + lockFree);
            }
            assertTrue(self.tryFold());
            assertEquals(300_000, self.foldedVersion());
            for (int i = 0; i < 100_000; i++) {
                assertEquals(2, read(i)[0]);
            }
        }

        private void overwriteNarrowValuesWithoutTheLock() {
            write(0, KEYS, 32, 0);
            write(KEYS, 2 * KEYS, 8, 0);
            write(0, KEYS, 32, 1);
            assertEquals(KEYS, write(KEYS, 2 * KEYS, 8, 1));
            assertEquals(0, write(2 * KEYS - 1, 2 * KEYS, 9, 2), "a cell is not widened beyond the budget");
            assertEquals(9, read(2 * KEYS - 1).length);
        }

        private void growTheTableForShortenedValues() {
            write(0, KEYS, 32, 0);
            assertTrue(write(0, KEYS, 8, 1) > KEYS - 10);
            assertEquals(KEYS, write(0, KEYS, 8, 2));
        }

        private static void shareTheHeapAmongStores() {
            final List<SmallJvm> stores = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                stores.add(new SmallJvm());
                final int lockFree = stores.get(i).overwrite(64);
                assertTrue(i < 4 ? lockFree == 700 : lockFree > 50 && lockFree < 300, "lockFree=" + lockFree);
            }
            assertEquals(700, new SmallJvm().overwrite(8));
            final SmallJvm simulated = new SmallJvm();
            simulated.self.ignoreSharedHeap();
            assertEquals(700, simulated.overwrite(64));

            stores.get(0).self.releaseSharedHeap();
            assertEquals(1, stores.get(0).read(699)[0]);
            assertEquals(700, stores.get(39).overwrite(64));
            assertTrue(stores.get(0).overwrite(64) < 64);

            stores.remove(1);
            for (int attempts = 0; stores.get(0).overwrite(64) < 700; attempts++) {
                assertTrue(attempts < 1_000, "a collected store is refunded");
                System.gc();
            }
        }

        private int overwrite(final int length) {
            write(0, 700, length, 0);
            return write(0, 700, length, 1);
        }

        private void reuseTheHeapOfRemovedKeys() {
            write(0, KEYS, 32, 0);
            write(0, KEYS, 32, 1);
            assertEquals(0, write(KEYS - 100, KEYS, 32, 2));
            for (int i = 0; i < 500; i++) {
                assertTrue(self.remove(key(i)));
            }
            assertEquals(100, write(KEYS - 100, KEYS, 32, 3));
        }
    }
}
