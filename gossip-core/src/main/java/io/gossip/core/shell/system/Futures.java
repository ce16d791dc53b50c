package io.gossip.core.shell.system;

import io.gossip.GossipException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for futures and reads their results. */
public final class Futures {
    private Futures() {}

    /** Blocks until the future has completed, normally or exceptionally, or until the timeout. */
    public static void await(final CompletableFuture<?> future, final long timeoutNs) throws InterruptedException {
        try {
            future.get(timeoutNs, TimeUnit.NANOSECONDS);
        } catch (final TimeoutException | ExecutionException e) {
            // The state of the future tells the caller what happened.
        }
    }

    /**
     * Returns the value of a completed future.
     *
     * @throws GossipException the future's failure, which is wrapped if it has another type
     */
    public static <T> T valueOf(final CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (final CompletionException e) {
            throw e.getCause() instanceof GossipException typed
                    ? typed
                    : new GossipException("failed, cause=" + e.getCause(), e);
        }
    }
}
