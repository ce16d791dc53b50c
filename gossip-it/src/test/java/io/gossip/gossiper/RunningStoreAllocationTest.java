package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gossip.Gossiper;
import io.gossip.StoreKey;
import io.gossip.ValueCodec;
import io.gossip.ValueHandle;
import io.gossip.spi.NioBuffer;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** The garbage-free path between two running nodes, where a write also wakes the protocol thread and is replicated. */
@Tag("long")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ExtendWith(UdpByDefault.class)
@Tag("platform")
class RunningStoreAllocationTest {
    private static final StoreKey<Long> COUNT = StoreKey.int64("count");
    private static final StoreKey<Double> LOAD = StoreKey.of("load", ValueCodec.float64());
    private static final StoreKey<byte[]> BOOK = StoreKey.bytes("book");
    private static final int WRITES_PER_ROUND = 20;
    private static final int MAX_ROUNDS = 1_000;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final NioBuffer buffer = NioBuffer.allocateDirect(256);
    private final List<Thread> peerThreads = new CopyOnWriteArrayList<>();
    private long value;

    /** Timers and the JIT compiler allocate now and then. What a write or a merge allocates recurs in each round. */
    @Test
    void shouldAllocateNothingWhenValuesAreWrittenReplicatedAndRead() {
        try (Gossiper owner = Gossiper.node("owner").bind("127.0.0.1:0").build();
                Gossiper peer = Gossiper.node("peer")
                        .bind("127.0.0.1:0")
                        .threadFactory(this::newPeerThread)
                        .build()) {
            owner.start();
            peer.start(owner.address());
            final ValueHandle<Long> count = peer.handle(owner.nodeId(), COUNT);
            final ValueHandle<Double> load = peer.handle(owner.nodeId(), LOAD);
            final ValueHandle<byte[]> book = peer.handle(owner.nodeId(), BOOK);
            write(owner);
            assertTrue(peer.await(store -> count.getLong(0) == value, Duration.ofSeconds(60)));

            long byCaller = Long.MAX_VALUE;
            long byPeer = Long.MAX_VALUE;
            for (int round = 0; round < MAX_ROUNDS && (byCaller > 0 || byPeer > 0); round++) {
                final long peerBefore = allocatedByPeer();
                final long before = threads.getCurrentThreadAllocatedBytes();
                for (int i = 0; i < WRITES_PER_ROUND; i++) {
                    write(owner);
                    while (count.getLong(0) != value) {
                        LockSupport.parkNanos(50_000);
                    }
                    assertTrue(load.getDouble(0) == (double) value && book.getBytes(buffer, 0) == value % 200);
                }
                byCaller = Math.min(byCaller, threads.getCurrentThreadAllocatedBytes() - before);
                // The sum falls when a thread ends, and such a round does not count as free of garbage.
                byPeer = Math.min(byPeer, Math.abs(allocatedByPeer() - peerBefore));
            }

            assertEquals(0, byCaller, "bytes allocated by the writing and reading thread");
            assertEquals(0, byPeer, "bytes allocated by the threads of the merging node");
        }
    }

    private void write(final Gossiper owner) {
        value++;
        owner.updateSelf(LOAD, (double) value);
        owner.updateSelf(BOOK, buffer, 0, (int) (value % 200));
        owner.updateSelf(COUNT, value);
    }

    private Thread newPeerThread(final Runnable task) {
        final Thread thread = new Thread(task);
        thread.setDaemon(true);
        peerThreads.add(thread);
        return thread;
    }

    private long allocatedByPeer() {
        final long[] ids = peerThreads.stream().mapToLong(Thread::threadId).toArray();
        final long allocated = Arrays.stream(threads.getThreadAllocatedBytes(ids))
                .filter(bytes -> bytes > 0)
                .sum();
        assertTrue(allocated > 0, "the peer's threads are measured");
        return allocated;
    }
}
