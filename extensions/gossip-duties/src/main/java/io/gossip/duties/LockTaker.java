package io.gossip.duties;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether a lock from {@link Duties#tryTake} or {@link Duties#takeLater} has stayed with the thread that asked for it. If that thread
 * waits for a hand-over, it cannot release the lock meanwhile, whereas a thread to which the lock was passed can. Thread-safe.
 */
final class LockTaker {
    private final Thread thread = Thread.currentThread();
    private volatile boolean isPassed;

    /** Notes that the current thread receives or uses the lock. */
    void onUse() {
        if (!isPassed && !isThread(Thread.currentThread())) {
            isPassed = true;
        }
    }

    boolean isThread(final Thread other) {
        return thread.equals(other);
    }

    /** Returns whether another thread may have the lock. Once true, it stays true. */
    boolean isPassed() {
        return isPassed;
    }

    /** Returns a future for the lock that reports to whom it delivers its result. */
    <T> CompletableFuture<T> newDelivery() {
        return new Delivery<>();
    }

    /** Runs an action of the library when a future completes in any way. This does not count as passing the lock on. */
    static <T> void whenDone(final CompletableFuture<T> future, final Runnable action) {
        final Supplier<CompletableFuture<T>> addition = () -> future.whenComplete((value, failure) -> action.run());
        final Object _ = future instanceof Delivery<T> delivery ? delivery.addBlindStage(addition) : addition.get();
    }

    /**
     * Every dependent stage counts as another thread, because its action can run on the completing thread or an executor, and its result can be
     * read anywhere. A reader is noted before it blocks, so that a hand-over cannot overtake it.
     */
    private final class Delivery<T> extends CompletableFuture<T> {
        /** The thread that is adding a stage which does not see the lock. If two race, the lock merely counts as passed. */
        private volatile @Nullable Thread blindThread;

        @Override
        public T get() throws InterruptedException, ExecutionException {
            onUse();
            return super.get();
        }

        @Override
        public T get(final long timeout, final TimeUnit unit)
                throws InterruptedException, ExecutionException, TimeoutException {
            onUse();
            return super.get(timeout, unit);
        }

        @Override
        public T join() {
            onUse();
            return super.join();
        }

        @Override
        public T getNow(final T valueIfAbsent) {
            onUse();
            return super.getNow(valueIfAbsent);
        }

        /** Every method that adds a dependent stage calls this. */
        @Override
        public <U> CompletableFuture<U> newIncompleteFuture() {
            if (!Thread.currentThread().equals(blindThread)) {
                isPassed = true;
            }
            return super.newIncompleteFuture();
        }

        /** Another future calls this when it is combined or composed with this one. */
        @Override
        public CompletableFuture<T> toCompletableFuture() {
            isPassed = true;
            return this;
        }

        @Override
        public CompletionStage<T> minimalCompletionStage() {
            isPassed = true;
            return super.minimalCompletionStage();
        }

        @Override
        public CompletableFuture<T> orTimeout(final long timeout, final TimeUnit unit) {
            return addBlindStage(() -> super.orTimeout(timeout, unit));
        }

        @Override
        public CompletableFuture<T> completeOnTimeout(final T value, final long timeout, final TimeUnit unit) {
            return addBlindStage(() -> super.completeOnTimeout(value, timeout, unit));
        }

        /** Adds a stage that does not pass the lock on, such as the one that cancels a timer. */
        private CompletableFuture<T> addBlindStage(final Supplier<CompletableFuture<T>> addition) {
            blindThread = Thread.currentThread();
            try {
                return addition.get();
            } finally {
                blindThread = null;
            }
        }
    }
}
