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
final class RequestExecutor implements Executor, AutoCloseable {
    private static final long IDLE_SECONDS = 10;

    private final ThreadPoolExecutor workers;
    private final ScheduledThreadPoolExecutor timer;
    private final int count;
    private final long timeoutNs;

    /** The running requests, oldest first. Guarded by itself. */
    private final Set<RunningRequest> runningRequests = new LinkedHashSet<>();

    /**
     * @param factory creates the threads
     * @param count the limit on concurrent requests; one more aborts the oldest
     * @param timeout the timeout of a request
     */
    RequestExecutor(final ThreadFactory factory, final int count, final Duration timeout) {
        this.count = count;
        // Twice as many threads, because an interrupted request takes a moment to end.
        workers =
                new ThreadPoolExecutor(0, 2 * count, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), factory);
        timer = new ScheduledThreadPoolExecutor(1, factory);
        timer.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        timer.setRemoveOnCancelPolicy(true);
        // A request that begins during close() needs no timeout, because close() interrupts it.
        timer.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        timeoutNs = timeout.toNanos();
    }

    /** @throws java.util.concurrent.RejectedExecutionException if all threads are busy; the server then closes the connection */
    @Override
    public void execute(final Runnable request) {
        workers.execute(() -> run(request));
    }

    private void run(final Runnable request) {
        final RunningRequest running = new RunningRequest(Thread.currentThread());
        begin(running);
        final Future<?> pending = timer.schedule(running::interrupt, timeoutNs, TimeUnit.NANOSECONDS);
        try {
            request.run();
        } finally {
            pending.cancel(false);
            synchronized (runningRequests) {
                runningRequests.remove(running);
            }
            running.end();
        }
    }

    private void begin(final RunningRequest running) {
        final RunningRequest oldest;
        synchronized (runningRequests) {
            runningRequests.add(running);
            if (runningRequests.size() <= count) {
                return;
            }
            oldest = runningRequests.iterator().next();
            runningRequests.remove(oldest);
        }
        oldest.interrupt();
    }

    /** Interrupts a thread only while it runs this request, never during a later one. */
    private static final class RunningRequest {
        private final Thread thread;
        private boolean isOver;

        RunningRequest(final Thread thread) {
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
        timer.shutdownNow();
    }
}
