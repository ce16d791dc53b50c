package io.gossip.store.journal;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gossip.NodeAddress;
import io.gossip.StoreKey;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The garbage of a journal that appends one long at a time, including its rewrites. */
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
