package io.gossip.duties;

import io.gossip.GossipException;
import io.gossip.Gossiper;
import io.gossip.LifecycleException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Lets a caller wait for a future, in real or in virtual time. */
@FunctionalInterface
interface WaitStrategy {
    /** Blocks the calling thread. */
    WaitStrategy REAL_TIME = (future, timeout) -> {
        try {
            future.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (final ExecutionException | TimeoutException e) {
            // The caller inspects the future.
        }
    };

    /** For a module that is driven by its caller, where waiting would stop time. */
    WaitStrategy UNSUPPORTED = (future, timeout) -> {
        throw new LifecycleException(
                "this Duties instance is driven by its caller and cannot block: use takeLater or another asynchronous method");
    };

    /** Returns a strategy that lets the virtual time of the node's cluster pass. */
    static WaitStrategy inVirtualTime(final Gossiper node) {
        return (future, timeout) -> node.await(store -> future.isDone(), timeout);
    }

    void awaitDone(CompletableFuture<?> future, Duration timeout) throws InterruptedException;

    /** Returns the result, or empty after the timeout. */
    default <T> Optional<T> await(final CompletableFuture<T> future, final Duration timeout)
            throws InterruptedException {
        awaitDone(future, timeout);
        try {
            return future.isDone() ? Optional.of(future.get()) : Optional.empty();
        } catch (final ExecutionException e) {
            throw new GossipException(
                    e.getCause() instanceof GossipException known
                            ? known.getMessage()
                            : "lease operation failed, cause=" + e.getCause(),
                    e.getCause());
        }
    }

    /** Returns the result, or false after the timeout or an interrupt, which stays set. */
    default boolean awaitTrue(final CompletableFuture<Boolean> future, final Duration timeout) {
        try {
            return await(future, timeout).orElse(false);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
