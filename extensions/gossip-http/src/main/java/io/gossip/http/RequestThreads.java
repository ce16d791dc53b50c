package io.gossip.http;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs each request on its own daemon thread, with a timeout. Idle threads end. Thread-safe.
 *
 * <p>The JDK's server reads, handles and answers a request in one task, on interruptible channels. An interrupt therefore disconnects a
 * slow client; the server's own timeouts can only be set for the whole process. Requests are never queued, because Kubernetes restarts a
 * process whose liveness probe is delayed.
 */
final class RequestThreads implements Executor, AutoCloseable {
    private static final long IDLE_SECONDS = 10;

    private final ThreadPoolExecutor workers;
    private final ScheduledThreadPoolExecutor alarms;
    private final int count;
    private final long longestNs;

    /** The running requests, oldest first. Guarded by itself. */
    private final Set<Turn> turns = new LinkedHashSet<>();

    /**
     * @param name the name of the threads
     * @param count the limit on concurrent requests; one more aborts the oldest
     * @param longest the timeout of a request
     */
    RequestThreads(final String name, final int count, final Duration longest) {
        final ThreadFactory factory = task -> {
            final Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
        this.count = count;
        // Twice as many threads, because an interrupted request takes a moment to end.
        workers =
                new ThreadPoolExecutor(0, 2 * count, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), factory);
        alarms = new ScheduledThreadPoolExecutor(1, factory);
        alarms.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        alarms.allowCoreThreadTimeOut(true);
        alarms.setRemoveOnCancelPolicy(true);
        // A request that begins during close() needs no timeout, because close() interrupts it.
        alarms.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        longestNs = longest.toNanos();
    }

    /** @throws java.util.concurrent.RejectedExecutionException if all threads are busy; the server then closes the connection */
    @Override
    public void execute(final Runnable request) {
        workers.execute(() -> run(request));
    }

    private void run(final Runnable request) {
        final Turn turn = new Turn(Thread.currentThread());
        begin(turn);
        final Future<?> pending = alarms.schedule(turn::interrupt, longestNs, TimeUnit.NANOSECONDS);
        try {
            request.run();
        } finally {
            pending.cancel(false);
            synchronized (turns) {
                turns.remove(turn);
            }
            turn.end();
        }
    }

    private void begin(final Turn turn) {
        final Turn oldest;
        synchronized (turns) {
            turns.add(turn);
            if (turns.size() <= count) {
                return;
            }
            oldest = turns.iterator().next();
            turns.remove(oldest);
        }
        oldest.interrupt();
    }

    /** Interrupts a thread only while it runs this request, never during a later one. */
    private static final class Turn {
        private final Thread thread;
        private boolean isOver;

        Turn(final Thread thread) {
            this.thread = thread;
        }

        synchronized void interrupt() {
            if (!isOver) {
                thread.interrupt();
            }
        }

        synchronized void end() {
            isOver = true;
            Thread.interrupted();
        }
    }

    @Override
    public void close() {
        workers.shutdownNow();
        alarms.shutdownNow();
    }
}
