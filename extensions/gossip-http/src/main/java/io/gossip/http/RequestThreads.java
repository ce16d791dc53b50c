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
 * A daemon thread for each request, which is gone while nobody asks. The server of the JDK reads a request, has it answered and writes the
 * answer in one task, over channels that an interrupt closes. So a client that sends or reads too slowly loses its connection here, which the
 * server itself does only by settings for the whole process. No request waits for another: the kubelet would restart a process whose probe does.
 * Any thread.
 */
final class RequestThreads implements Executor, AutoCloseable {
    private static final long IDLE_SECONDS = 10;

    private final ThreadPoolExecutor workers;
    private final ScheduledThreadPoolExecutor alarms;
    private final int count;
    private final long longestNs;

    /** The oldest first. Guards itself. */
    private final Set<Turn> turns = new LinkedHashSet<>();

    /**
     * @param name of the threads
     * @param count of requests at a time; the next one ends the oldest
     * @param longest time for each of them
     */
    RequestThreads(final String name, final int count, final Duration longest) {
        final ThreadFactory factory = task -> {
            final Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
        this.count = count;
        // Twice as many, since what was interrupted takes a moment to end.
        workers =
                new ThreadPoolExecutor(0, 2 * count, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), factory);
        alarms = new ScheduledThreadPoolExecutor(1, factory);
        alarms.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        alarms.allowCoreThreadTimeOut(true);
        alarms.setRemoveOnCancelPolicy(true);
        // Of a request that begins while this is closed, which interrupts it in any case.
        alarms.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        longestNs = longest.toNanos();
    }

    /** @throws java.util.concurrent.RejectedExecutionException when too many do not end; the server closes the connection then */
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

    /** Interrupts a thread while it is at its request, and never at the next one. */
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
