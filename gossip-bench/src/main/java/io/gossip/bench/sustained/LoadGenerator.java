package io.gossip.bench.sustained;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import io.gossip.bench.peers.LoadProcess;
import io.gossip.bench.report.JitWarmUp;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** Makes all nodes of a store write at a fixed rate, and measures the outcome. Used by one thread. */
final class LoadGenerator implements AutoCloseable {
    /** Gives the writers time to start before their first write is due. */
    private static final long LEAD_NS = 20_000_000;

    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(60);

    /** {@link #drain} repeats its write, because bare sockets can lose it. */
    private static final int POLLS_PER_MARKER = 200;

    /**
     * The outcome of one run.
     *
     * @param elapsedNs the time from the first write until the last sample
     * @param written the completed writes of all nodes
     * @param delivered the writes that all other nodes had by then, or had replaced with a later value
     * @param cpuNs the CPU time of the process, without the sampling thread
     * @param compilationMs the time of the JIT compiler
     * @param allocatedBytes the heap that all threads but the sampling one have allocated
     * @param stalenessNs the samples of {@link StalenessSampler}
     */
    record Result(
            long elapsedNs,
            long written,
            long delivered,
            long cpuNs,
            long compilationMs,
            long allocatedBytes,
            List<Long> stalenessNs)
            implements LoadProcess.Outcome {}

    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final ReplicatedStore store;
    private final int nodes;
    private final int threadsPerNode;
    private long nextValue = 1;

    LoadGenerator(final ReplicatedStore store, final int nodes, final int threadsPerNode) {
        this.store = store;
        this.nodes = nodes;
        this.threadsPerNode = threadsPerNode;
    }

    Result run(final int rate, final long millis) throws InterruptedException, ExecutionException {
        final Map<Long, Long> allocatedBefore = allocatedByOtherThreads();
        final Schedule schedule =
                new Schedule(nodes, rate, Math.max(1, rate * millis / 1_000), System.nanoTime() + LEAD_NS, nextValue);
        nextValue += schedule.writes();
        final long cpuBeforeNs = cpuOfOtherThreadsNs();
        final long compiledMs = JitWarmUp.compilationMs();
        final List<Future<Long>> writers = IntStream.range(0, nodes * threadsPerNode)
                .mapToObj(i -> executor.submit(() -> write(schedule, i % nodes, i / nodes)))
                .toList();
        final List<Long> stalenessNs = new StalenessSampler(store, schedule).run();
        final long elapsedNs = Schedule.parkUntil(schedule.endNs()) - schedule.beginNs();
        final long cpuNs = Math.max(0, cpuOfOtherThreadsNs() - cpuBeforeNs);
        final long compilationMs = JitWarmUp.compilationMs() - compiledMs;
        final long delivered = countDelivered(schedule);
        long written = 0;
        for (final Future<Long> writer : writers) {
            written += writer.get();
        }
        final long allocatedBytes = allocatedByOtherThreads().entrySet().stream()
                .mapToLong(thread -> Math.max(0, thread.getValue() - allocatedBefore.getOrDefault(thread.getKey(), 0L)))
                .sum();
        return new Result(elapsedNs, written, delivered, cpuNs, compilationMs, allocatedBytes, stalenessNs);
    }

    /** Returns the number of completed writes. Each key has a single thread, so its values only rise. */
    private long write(final Schedule schedule, final int owner, final int thread) {
        final long deadlineNs = schedule.endNs() + Schedule.TIMEOUT_NS;
        long written = 0;
        for (long write = 0; write < schedule.writes(); write++) {
            if (schedule.key(write) % threadsPerNode == thread) {
                if (Schedule.parkUntil(schedule.timeNs(owner, write)) - deadlineNs > 0) {
                    break;
                }
                store.put(owner, schedule.key(write), schedule.value(write));
                written++;
            }
        }
        return written;
    }

    private long countDelivered(final Schedule schedule) {
        long delivered = 0;
        for (int owner = 0; owner < nodes; owner++) {
            for (int key = 0; key < ReplicatedStore.KEYS; key++) {
                delivered += schedule.writesUpTo(oldestValue(owner, key));
            }
        }
        return delivered;
    }

    private long oldestValue(final int owner, final int key) {
        long oldest = Long.MAX_VALUE;
        for (int reader = 0; reader < nodes; reader++) {
            if (reader != owner) {
                oldest = Math.min(oldest, store.get(reader, owner, key));
            }
        }
        return oldest;
    }

    /** Waits until a new write of each node has reached all others, so that the cluster has formed and has no backlog. */
    void drain() throws InterruptedException {
        final long marker = nextValue++;
        final long deadlineNs = System.nanoTime() + DRAIN_TIMEOUT.toNanos();
        for (int owner = 0; owner < nodes; owner++) {
            for (int polls = 0; oldestValue(owner, 0) != marker; polls++) {
                if (polls % POLLS_PER_MARKER == 0) {
                    store.put(owner, 0, marker);
                }
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new IllegalStateException(
                            "a write was not replicated, owner=" + owner + " timeout=" + DRAIN_TIMEOUT);
                }
                Thread.sleep(1);
            }
        }
    }

    /** Returns the bytes by thread id. A thread that ends during a run is not counted. */
    private static Map<Long, Long> allocatedByOtherThreads() {
        final ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        final Map<Long, Long> bytes = new HashMap<>();
        for (final long id : threads.getAllThreadIds()) {
            bytes.put(id, threads.getThreadAllocatedBytes(id));
        }
        bytes.remove(Thread.currentThread().threadId());
        return bytes;
    }

    private static long cpuOfOtherThreadsNs() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime()
                - ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    @Override
    public void close() {
        executor.shutdown();
    }
}
