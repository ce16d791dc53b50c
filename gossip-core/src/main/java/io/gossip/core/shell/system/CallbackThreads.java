package io.gossip.core.shell.system;

import io.gossip.core.callback.ListenerScheduler;
import io.gossip.spi.UserCode;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;

/**
 * Threads for code of the user: one for each piece that has something to do, so that none waits for another, and most end soon
 * after. Application code therefore runs on the protocol thread only if the application's own executor runs it there.
 */
public final class CallbackThreads implements Executor, ListenerScheduler.Timer {
    private static final int MAX_RETAINED = 8;
    private static final int IDLE_SECONDS = 5;
    /** Longer than an idle thread takes to end, whatever else there is to do. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(1);

    private final Pool pool;

    public CallbackThreads(final ThreadFactory threads) {
        this.pool = new Pool(threads);
    }

    /** Keeps an idle thread for each open subscription, up to a limit, so that a rare event need not wait for a thread to start. */
    public void retainFor(final ListenerScheduler listeners) {
        pool.listeners = listeners;
    }

    @Override
    public void runAfter(final Duration delay, final Runnable task) {
        pool.execute(() -> {
            LockSupport.parkNanos(delay.toNanos());
            task.run();
        });
    }

    /** Knows which threads have nothing to do. */
    private static final class Pool extends ThreadPoolExecutor {
        private final Set<Thread> idle = ConcurrentHashMap.newKeySet();
        private volatile ListenerScheduler listeners;

        Pool(final ThreadFactory threads) {
            super(0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), threads);
        }

        @Override
        protected void beforeExecute(final Thread thread, final Runnable task) {
            idle.remove(thread);
        }

        @Override
        protected void afterExecute(final Runnable task, final Throwable thrown) {
            for (final Thread thread : idle) {
                if (thread.getState() == Thread.State.TERMINATED) {
                    idle.remove(thread);
                }
            }
            idle.add(Thread.currentThread());
            // Never more than exist: below its core size, the pool starts a thread even if one is idle.
            final int wanted = listeners == null ? 0 : Math.min(MAX_RETAINED, listeners.subscriptionCount());
            final int retained = Math.min(wanted, getPoolSize());
            if (retained != getCorePoolSize()) {
                setCorePoolSize(retained);
            }
        }
    }

    /** @throws RejectedExecutionException after close, or when no thread is to be had */
    @Override
    public void execute(final Runnable task) {
        pool.execute(task);
    }

    /**
     * @param source completed on the protocol thread
     * @return completed alike here; after close, where the source is
     */
    public <T> CompletableFuture<T> handOver(final CompletableFuture<T> source) {
        final HandOver<T> handOver = new HandOver<>(this);
        source.whenComplete(handOver);
        return handOver.copy;
    }

    /** From one thread to another. Made before there is anything to hand over: by then there may be no memory for it. */
    private static final class HandOver<T> implements BiConsumer<T, Throwable>, Runnable, UserCode.Steps {
        private final CompletableFuture<T> copy = new CompletableFuture<>();
        private final Executor threads;
        private T value;
        private Throwable failure;

        HandOver(final Executor threads) {
            this.threads = threads;
        }

        @Override
        public void accept(final T result, final Throwable cause) {
            value = result;
            failure = cause;
            try {
                threads.execute(this);
            } catch (final RuntimeException | Error e) {
                // Closed, no thread to be had, or a thread factory that throws: better here than never.
                run();
            }
        }

        /** Tried until it succeeds: who waits has nobody else, and a few bytes of memory turn up sooner or later. */
        @Override
        public void run() {
            UserCode.run(this);
        }

        @Override
        public boolean tryStep() {
            if (failure == null) {
                copy.complete(value);
            } else {
                copy.completeExceptionally(failure);
            }
            return !copy.isDone();
        }

        @Override
        public void onFailure(final Throwable thrown) {
            Thread.yield();
        }
    }

    /**
     * What runs is let finish. Idle threads have ended at return: an application server that undeploys the application takes those that are left for
     * leaks.
     */
    public void close() {
        pool.shutdown();
        final long endNs = System.nanoTime() + PATIENCE_NS;
        try {
            for (final Thread thread : pool.idle) {
                TimeUnit.NANOSECONDS.timedJoin(thread, endNs - System.nanoTime());
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
