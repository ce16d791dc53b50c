package io.gossip.core.messenger;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/**
 * Those who wait until enough has come in, each for as much as it wants. Any thread.
 *
 * @param <T> type of what they get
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

    /** @param resultOrNull what somebody gets, null while there is not enough */
    CompletableFuture<T> add(final Supplier<T> resultOrNull) {
        final Waiter<T> waiter = new Waiter<>(resultOrNull, new CompletableFuture<>());
        waiting.add(waiter);
        return waiter.future();
    }

    /** More may have come in. */
    void complete() {
        waiting.removeIf(Waiter::tryComplete);
    }
}
