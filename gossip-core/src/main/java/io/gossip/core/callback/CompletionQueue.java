package io.gossip.core.callback;

import io.gossip.spi.UserCode;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Runs the tasks that complete the futures of one request, in order. If the executor rejects them they run on the calling thread,
 * because a future must complete even after the node is closed. Thread-safe.
 */
public final class CompletionQueue implements Executor {
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Executor executor;
    private final Consumer<Throwable> failures;
    private final SerialExecutor serial;

    /** Creates a queue that passes the exceptions of its tasks to {@code failures}. */
    public CompletionQueue(final Executor executor, final Consumer<Throwable> failures) {
        final Drain drain = new Drain();
        this.executor = executor;
        this.failures = failures;
        this.serial = new SerialExecutor(drain, drain);
    }

    @Override
    public void execute(final Runnable task) {
        tasks.add(task);
        serial.signal();
    }

    private final class Drain implements Executor, SerialExecutor.Work, UserCode.Steps {
        @Override
        public void execute(final Runnable drain) {
            try {
                executor.execute(drain);
            } catch (final RuntimeException | Error e) {
                drain.run();
            }
        }

        /** Never throws, because no supervisor would retry. */
        @Override
        public boolean runNext() {
            UserCode.run(this);
            return false;
        }

        @Override
        public boolean tryStep() {
            final Runnable task = tasks.poll();
            if (task != null) {
                task.run();
            }
            return task != null;
        }

        @Override
        public void onFailure(final Throwable thrown) {
            failures.accept(thrown);
        }
    }
}
