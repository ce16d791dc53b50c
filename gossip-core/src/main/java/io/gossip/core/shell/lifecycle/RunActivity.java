package io.gossip.core.shell.lifecycle;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Tests whether a node is running and is being driven. A node in invoker mode that its application has abandoned without a stop is
 * not, so its idle threads end and do not keep the JVM alive.
 *
 * @param lifecycle the node's lifecycle
 * @param hasOwnThread whether the node has a protocol thread of its own
 */
public record RunActivity(Lifecycle lifecycle, boolean hasOwnThread) implements BooleanSupplier {
    private static final long ABANDONED_NS = TimeUnit.SECONDS.toNanos(5);

    @Override
    public boolean getAsBoolean() {
        final Run run = lifecycle.runningOrNull();
        return run != null && (hasOwnThread || run.driver().overdueNs() < ABANDONED_NS);
    }
}
