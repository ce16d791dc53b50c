package io.gossip.core.messenger.unicast;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/**
 * Holds futures that each complete when their own condition yields a result. Thread-safe.
 *
 * @param <T> the type of the results
 */
final class ConditionalFutures<T> {
    private final Queue<Waiter<T>> waiting = new ConcurrentLinkedQueue<>();

    private record Waiter<T>(Supplier<T> resultOrNull, CompletableFuture<T> future) {
        boolean tryComplete() {
            final T result = resultOrNull.get();
            if (result == null) {
                return false;
            }
            future.complete(result);
            return true;
        }
    }

    /** Returns a future for the first result of the supplier that is not null. */
    CompletableFuture<T> add(final Supplier<T> resultOrNull) {
        final Waiter<T> waiter = new Waiter<>(resultOrNull, new CompletableFuture<>());
        waiting.add(waiter);
        return waiter.future();
    }

    /** Evaluates the conditions of all pending futures. */
    void complete() {
        waiting.removeIf(Waiter::tryComplete);
    }
}
