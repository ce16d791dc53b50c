package io.gossip.core.shell.system;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for futures whose outcome the caller inspects itself. */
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
}
