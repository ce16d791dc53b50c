package io.gossip.store.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gossip.NodeAddress;
import io.gossip.StoreKey;
import io.gossip.store.RecordCopy;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The garbage of a journal, including its rewrites. */
final class JournalAllocationTest {
    private static final int WRITES = 6_000;
    /** At 1,000 writes a second, half of the 20 kB/s that a whole node may allocate. */
    private static final int MAX_BYTES_PER_WRITE = 10;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** Skips the calls that wait for the hardware. */
    private static final class UnforcedDisk implements Disk {
        @Override
        public FileChannel open(final Path path, final OpenOption... options) throws IOException {
            return new ForwardingChannel(REAL.open(path, options)) {
                @Override
                public void force(final boolean metaData) {}
            };
        }

        @Override
        public void replace(final Path from, final Path to) throws IOException {
            REAL.replace(from, to);
        }

        @Override
        public void link(final Path file, final Path name) throws IOException {
            REAL.link(file, name);
        }

        @Override
        public void forceDirectory(final Path directory) {}
    }

    private static List<StoreKey<byte[]>> writeOneMegabyte(final DurableNode node) {
        final List<StoreKey<byte[]>> keys = IntStream.range(0, 500)
                .mapToObj(i -> StoreKey.bytes("key/" + i))
                .toList();
        keys.forEach(key -> node.store().self().put(key, new byte[2_000]));
        return keys;
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 250})
    void shouldReuseTheCopyOfALargeRecord(final int writesPerAppend, @TempDir final Path directory) {
        try (DurableNode node = DurableNode.start(directory, new UnforcedDisk())) {
            final List<StoreKey<byte[]>> keys = writeOneMegabyte(node);
            final byte[] value = new byte[2_000];
            long least = Long.MAX_VALUE;
            for (int round = 0; round < 4; round++) {
                final long rewrites = node.journal().rewriteCount();
                final long before = threads.getCurrentThreadAllocatedBytes();
                for (int i = 1; node.journal().rewriteCount() < rewrites + 2; i++) {
                    node.store().self().put(keys.get(i % keys.size()), value);
                    assertTrue(i % writesPerAppend != 0 || node.write());
                }
                least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
            }
            assertTrue(least < 100_000, "bytes=" + least);
        }
    }

    @Test
    void shouldLetTheCollectorTakeALargeCopyDuringASmallOne(@TempDir final Path directory) {
        try (DurableNode node = DurableNode.start(directory, new UnforcedDisk())) {
            writeOneMegabyte(node);
            final RecordCopy copy = node.store().self().copyAfter(0, List.of(), 0);
            final List<WeakReference<byte[]>> arrays = new ArrayList<>();
            copy.forEachEntry((version, kind, buffer, key, keyLength, value, length) ->
                    arrays.add(new WeakReference<>(buffer.byteArray())));
            copy.refill(copy.version() - 1, List.of(), 0);
            System.gc();
            assertNull(arrays.get(0).get());
            assertEquals(node.store().self().version(), copy.version());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 256})
    void shouldAllocateLittleWhateverTheNumberOfPeers(final int peers, @TempDir final Path directory) {
        final List<StoreKey<Long>> keys = IntStream.range(0, 500)
                .mapToObj(i -> StoreKey.int64("key/" + i))
                .toList();
        try (DurableNode node = DurableNode.start(directory, new UnforcedDisk())) {
            node.peers(IntStream.rangeClosed(1, peers)
                    .mapToObj(port -> new NodeAddress("127.0.0.1", port))
                    .toList());
            node.put("expiring", "1", Duration.ofDays(1));
            long least = Long.MAX_VALUE;
            for (int round = 0; round < 3; round++) {
                final long before = threads.getCurrentThreadAllocatedBytes();
                for (int i = 0; i < WRITES; i++) {
                    node.store().self().putLong(keys.get(i % keys.size()), (long) round * WRITES + i);
                    assertTrue(node.write());
                }
                least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
            }
            assertTrue(node.journal().rewriteCount() > 6);
            assertTrue(least <= WRITES * MAX_BYTES_PER_WRITE, "bytes=" + least);
        }
    }
}
