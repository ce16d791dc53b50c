package io.gossip.core.shell.events;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.Predicate;

/** Tests whether an executor rejects tasks for good, as opposed to being full. */
public final class ExecutorShutdown implements Predicate<Executor> {
    @Override
    public boolean test(final Executor executor) {
        try {
            return executor instanceof ExecutorService service && service.isShutdown();
        } catch (final RuntimeException e) {
            // The managed executors of application servers refuse all lifecycle methods.
            return false;
        }
    }
}
