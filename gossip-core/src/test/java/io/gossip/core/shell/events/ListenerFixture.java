package io.gossip.core.shell.events;

import com.sun.management.ThreadMXBean;
import io.gossip.Generation;
import io.gossip.Gossiper;
import io.gossip.MembershipMode;
import io.gossip.NodeId;
import io.gossip.NodeInfo;
import io.gossip.NodeStatus;
import io.gossip.StoreLimits;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;

/** A node that is not started, whose listeners run only when the test drains their executor. */
abstract class ListenerFixture {
    static final NodeId PEER = NodeId.of("peer");

    final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    final Gossiper node = Gossiper.node("self")
            .membershipMode(MembershipMode.MANAGED)
            .limits(StoreLimits.defaults().withMaxKeysPerOwner(16_384))
            .listenerExecutor(tasks::add)
            .build();
    private long version;

    @AfterEach
    void closeNode() {
        node.close();
    }

    void drain() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    /** Replaces the whole record of a declared peer. */
    void replace(final NodeId peer, final Map<String, String> values) {
        final Map<String, NodeInfo.Entry> entries = new TreeMap<>();
        new TreeMap<>(values)
                .forEach((key, value) ->
                        entries.put(key, NodeInfo.Entry.of(++version, value.getBytes(StandardCharsets.UTF_8))));
        node.update(Map.of(
                peer,
                new NodeInfo(
                        peer,
                        new Generation(1, 1),
                        version,
                        0,
                        entries,
                        NodeStatus.UP,
                        true,
                        "",
                        Optional.empty(),
                        Instant.EPOCH)));
    }

    /** Returns the bytes that a task allocates on a thread that has no buffers of the store yet, once its classes are loaded. */
    static long allocatedOnNewThread(final Runnable task) throws InterruptedException, ExecutionException {
        task.run();
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final FutureTask<Long> allocated = new FutureTask<>(() -> {
            final long before = threads.getCurrentThreadAllocatedBytes();
            task.run();
            return threads.getCurrentThreadAllocatedBytes() - before;
        });
        new Thread(allocated).start();
        return allocated.get();
    }

    /** Returns the fewest bytes that one of several runs of a task allocates. */
    static long allocatedBy(final Runnable task) {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long fewest = Long.MAX_VALUE;
        for (int i = 0; i < 10; i++) {
            final long before = threads.getCurrentThreadAllocatedBytes();
            task.run();
            fewest = Math.min(fewest, threads.getCurrentThreadAllocatedBytes() - before);
        }
        return fewest;
    }
}
