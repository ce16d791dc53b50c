package io.gossip.core.shell.system;

import io.gossip.core.callback.ListenerKind;
import io.gossip.core.callback.ListenerScheduler;
import io.gossip.spi.UserCode;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * The threads on which a node runs code that may block. Each {@link ListenerKind} has a pool of its own. As an executor, this class
 * uses the pool of the modules, which also writes the log and looks up seeds. Application code therefore runs on the
 * protocol thread only if the application's own executor runs it there. Thread-safe.
 */
public final class CallbackThreads implements Executor, ListenerScheduler.Timer, ListenerScheduler.Observer {
    private final ThreadStarter starter;
    private final CallbackPool pool;
    private final ListenerScheduler listeners;

    /**
     * Creates the pools without any threads, and makes a scheduler use them.
     *
     * @param isNodeActive tests whether the node is running and keeps idle threads; must not block
     * @param application the application's executor, which replaces the pools of its listeners
     */
    public CallbackThreads(
            final ThreadFactory threads,
            final BooleanSupplier isNodeActive,
            final ListenerScheduler listeners,
            final Optional<Executor> application) {
        this.starter = new ThreadStarter(threads, isNodeActive, listeners);
        this.listeners = listeners;
        this.pool = starter.pool(ListenerKind.MODULE);
        for (final ListenerKind kind : ListenerKind.values()) {
            listeners.runOn(kind, starter.pool(kind));
        }
        listeners.observeBy(this);
        if (application.isPresent()) {
            listeners.runApplicationOn(application.get());
            if (application.get() instanceof ForkJoinPool forkJoin) {
                listeners.requeueThrough(new ForkJoinRequeue(forkJoin, pool));
            }
        }
    }

    /** Returns a factory for the protocol thread that calls {@link #onStart} after that thread is created, and before it runs. */
    public ThreadFactory startingWith(final ThreadFactory protocolThreads) {
        return new ProtocolThreads(protocolThreads, this);
    }

    private record ProtocolThreads(ThreadFactory threads, CallbackThreads callbacks) implements ThreadFactory {
        @Override
        public Thread newThread(final Runnable task) {
            final Thread thread = threads.newThread(task);
            if (thread != null) {
                callbacks.onStart();
            }
            return thread;
        }
    }

    /** Runs the modules' listeners on an executor until the first start, so that they take no thread before the protocol does. */
    public void runModulesUntilStartOn(final Executor executor) {
        listeners.runOn(ListenerKind.MODULE, executor);
    }

    @Override
    public void onSubscribed() {
        starter.launchIfNeeded();
    }

    /** Launches the thread that starts the other threads, if the node has subscriptions. Idempotent. */
    public void onStart() {
        listeners.runOn(ListenerKind.MODULE, pool);
        starter.onStart();
    }

    /** Ends that thread after the node has stopped. The other threads end when they have been idle for 5 s. */
    public void onStop() {
        starter.onStop();
    }

    @Override
    public void runAfter(final Duration delay, final Runnable task) {
        pool.execute(() -> {
            final long dueNs = System.nanoTime() + delay.toNanos();
            for (long leftNs = delay.toNanos(); leftNs > 0; leftNs = dueNs - System.nanoTime()) {
                Thread.interrupted();
                LockSupport.parkNanos(leftNs);
            }
            task.run();
        });
    }

    /** @throws RejectedExecutionException if this is closed, or no thread is available */
    @Override
    public void execute(final Runnable task) {
        pool.execute(task);
    }

    /** Returns the pool that completes the application's futures. */
    public Executor futures() {
        return starter.pool(ListenerKind.FUTURE);
    }

    /** Returns a future that completes like the source, but in the pool of futures. After a close it completes on the source's thread. */
    public <T> CompletableFuture<T> handOver(final CompletableFuture<T> source) {
        return handOver(source, futures());
    }

    /** Does the same as {@link #handOver(CompletableFuture)} in the pool of the modules. */
    public <T> CompletableFuture<T> handOverToModules(final CompletableFuture<T> source) {
        return handOver(source, pool);
    }

    private static <T> CompletableFuture<T> handOver(final CompletableFuture<T> source, final Executor threads) {
        final HandOver<T> handOver = new HandOver<>(threads);
        final Object _ = source.whenComplete(handOver);
        return handOver.copy;
    }

    /** Passes a result to another thread. It is created in advance, because the heap may be full when the result arrives. */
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
                // The pool is closed or has no thread, and the future must still complete.
                run();
            }
        }

        /** Retries on a full heap, because nothing else would complete the future. */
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
            LockSupport.parkNanos(1);
        }
    }

    /**
     * Refuses further tasks, and lets the accepted ones finish. The idle threads have ended when this returns, because an application
     * server reports the threads that outlive an application as leaks.
     */
    public void close() {
        starter.close();
    }
}
