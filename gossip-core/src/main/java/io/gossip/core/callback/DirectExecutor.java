package io.gossip.core.callback;

import io.gossip.NodeCounter;
import io.gossip.core.counters.NodeCounters;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Runs what hears messages where they come up, and counts what it throws: for a node that nobody has given threads for it.
 *
 * @param counters of the node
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
