package io.gossip.core.callback;

import io.gossip.NodeCounter;
import io.gossip.core.counters.NodeCounters;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Runs callbacks on the calling thread and counts their exceptions. A node uses it until it is given an executor.
 *
 * @param counters the node's counters
 */
public record DirectExecutor(NodeCounters counters) implements Executor, Consumer<Throwable> {
    @Override
    public void execute(final Runnable task) {
        task.run();
    }

    @Override
    public void accept(final Throwable failure) {
        counters.increment(NodeCounter.LISTENER_FAILURES);
    }
}
