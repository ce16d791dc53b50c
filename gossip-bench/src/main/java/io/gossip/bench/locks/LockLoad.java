package io.gossip.bench.locks;

import io.gossip.bench.peers.LoadProcess;
import io.gossip.bench.report.JitWarmUp;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Clients that each lock and unlock in a loop, on a thread of their own and without work in between.
 *
 * @param firstClient the number of the first client
 * @param clients how many clients take part
 * @param millis how long they start new attempts
 */
record LockLoad(int firstClient, int clients, long millis) {
    /**
     * The outcome of a load.
     *
     * @param locks how often the lock was acquired and released
     * @param elapsedNs the time until the last client finished
     * @param fewestLocks the count of the least successful client
     * @param compilationMs how long the JIT compiler ran
     */
    record Result(long locks, long elapsedNs, long fewestLocks, long compilationMs) implements LoadProcess.Outcome {
        double perSecond() {
            return locks * 1e9 / elapsedNs;
        }
    }

    /** Runs the load, and throws if an attempt fails or two clients hold the lock at once. */
    Result run(final LockService service) throws InterruptedException, ExecutionException {
        final AtomicInteger holders = new AtomicInteger();
        final Runnable work = () -> {
            if (holders.incrementAndGet() > 1) {
                throw new IllegalStateException("two clients hold the lock at once");
            }
            holders.decrementAndGet();
        };
        final long compiledMs = JitWarmUp.compilationMs();
        final long startNs = System.nanoTime();
        final List<Callable<Long>> loops = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            final int client = firstClient + i;
            loops.add(() -> {
                long count = 0;
                do {
                    service.withLock(client, work);
                    count++;
                } while (System.nanoTime() - startNs < TimeUnit.MILLISECONDS.toNanos(millis));
                return count;
            });
        }
        final ExecutorService threads = Executors.newFixedThreadPool(clients);
        try {
            final LongSummaryStatistics counts = new LongSummaryStatistics();
            for (final Future<Long> count : threads.invokeAll(loops)) {
                counts.accept(count.get());
            }
            return new Result(
                    counts.getSum(),
                    System.nanoTime() - startNs,
                    counts.getMin(),
                    JitWarmUp.compilationMs() - compiledMs);
        } finally {
            threads.shutdown();
        }
    }
}
