package io.gossip.core.shell.lifecycle;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Tests whether a node keeps idle callback threads, which it does while it is running. There are two exceptions in invoker mode: a node
 * that its application has abandoned without a stop must not keep the JVM alive, and an application that also runs the listeners may have
 * chosen that mode to save threads.
 *
 * @param lifecycle the node's lifecycle
 * @param hasOwnThread whether the node has a protocol thread of its own
 * @param hasListenerExecutor whether the application runs its listeners
 */
public record RunActivity(Lifecycle lifecycle, boolean hasOwnThread, boolean hasListenerExecutor)
        implements BooleanSupplier {
    private static final long ABANDONED_NS = TimeUnit.SECONDS.toNanos(5);

    @Override
    public boolean getAsBoolean() {
        final Run run = lifecycle.runningOrNull();
        return run != null
                && (hasOwnThread || (!hasListenerExecutor && run.driver().overdueNs() < ABANDONED_NS));
    }
}
