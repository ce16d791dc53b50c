package io.gossip.core.shell.system;

import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RejectedExecutionException;

/**
 * Submits tasks to a fork/join pool from another thread. A task that one of its workers submits goes to that worker's own queue, and
 * runs before the tasks that wait in the shared queues, so a subscription would never give up its turn.
 *
 * @param pool the application's executor
 * @param relay supplies the other thread
 */
record ForkJoinRequeue(ForkJoinPool pool, Executor relay) implements Executor {
    @Override
    public void execute(final Runnable task) {
        if (pool.isShutdown()) {
            throw new RejectedExecutionException("the listenerExecutor is shut down");
        }
        relay.execute(() -> {
            try {
                pool.execute(task);
            } catch (final RejectedExecutionException e) {
                // The scheduler's periodic check submits the task again, and handles the rejection.
            }
        });
    }
}
