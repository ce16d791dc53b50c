package io.gossip.core.callback;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;

/**
 * Drains one queue of work serially on a shared executor. The queue and its bounds belong to the caller, which calls {@link #signal}
 * after adding to it. Thread-safe.
 *
 * <p>Guarantees:
 *
 * <ol>
 *   <li>Calls of {@link Work#runNext} never overlap, and each happens before the next.
 *   <li>Each signal is followed by such a call, unless the drain is delayed.
 *   <li>The drain is delayed if the executor rejects it or the work throws. It resumes at the retry that its supervisor has scheduled
 *       or, if there is none, at the next signal.
 *   <li>A signal does not throw, and allocates only what the executor allocates.
 * </ol>
 */
public final class SerialExecutor implements Runnable {
    private static final int IDLE = 0;
    private static final int SUBMITTED = 1;
    private static final int RUNNING = 2;
    private static final int DELAYED = 3;
    private static final AtomicIntegerFieldUpdater<SerialExecutor> STATE =
            AtomicIntegerFieldUpdater.newUpdater(SerialExecutor.class, "state");

    private final Executor executor;
    private final Work work;
    private final Supervisor supervisor;
    private volatile int state;
    private volatile boolean isSignalled;

    /** A queue of work. */
    @FunctionalInterface
    public interface Work {
        /**
         * Runs the next item, if there is one. An implementation that throws must keep the item, because it is called again later.
         *
         * @return whether there may be more items
         */
        boolean runNext();
    }

    /** Is notified of delays, and schedules the retries. Its methods must not throw. */
    interface Supervisor {
        Supervisor NONE = new Supervisor() {};

        default void onRejected() {}

        default void onFailed(final Throwable cause) {}

        default boolean isRetryScheduled() {
            return false;
        }
    }

    /** Creates an executor without a supervisor. */
    public SerialExecutor(final Executor executor, final Work work) {
        this(executor, work, Supervisor.NONE);
    }

    SerialExecutor(final Executor executor, final Work work, final Supervisor supervisor) {
        this.executor = executor;
        this.work = work;
        this.supervisor = supervisor;
    }

    /** Requests a drain. The caller must hold no lock, because the executor may run the work on the calling thread. */
    public void signal() {
        isSignalled = true;
        if (tryMove(IDLE, SUBMITTED)) {
            submit();
        } else if (isDelayed() && !supervisor.isRetryScheduled()) {
            retry();
        }
    }

    /** Resumes the drain if it is delayed. */
    void retry() {
        if (tryMove(DELAYED, SUBMITTED)) {
            submit();
        }
    }

    /** Submits the drain again if it has not started, in case the executor has discarded it. A duplicate does nothing. */
    void resubmit() {
        if (state == SUBMITTED) {
            submit();
        }
    }

    private void submit() {
        try {
            executor.execute(this);
        } catch (final Throwable e) {
            if (tryMove(SUBMITTED, DELAYED)) {
                reportDelay(null);
            }
        }
    }

    /** Drains the queue. Only the underlying executor calls this. */
    @Override
    public void run() {
        // After a rejected duplicate, the original task must still be able to start.
        if (!tryMove(SUBMITTED, RUNNING) && !tryMove(DELAYED, RUNNING)) {
            return;
        }
        try {
            do {
                do {
                    isSignalled = false;
                } while (work.runNext());
                state = IDLE;
                // A concurrent signal either sees IDLE and submits, or is seen here.
            } while (isSignalled && tryMove(IDLE, RUNNING));
        } catch (final Throwable e) {
            state = DELAYED;
            reportDelay(e);
        }
    }

    private void reportDelay(final Throwable failureOrNull) {
        try {
            if (failureOrNull == null) {
                supervisor.onRejected();
            } else {
                supervisor.onFailed(failureOrNull);
            }
        } catch (final OutOfMemoryError e) {
            // On a full heap, even linking a call can fail. The drain stays delayed, so it is not lost.
        }
    }

    private boolean tryMove(final int from, final int to) {
        return state == from && STATE.compareAndSet(this, from, to);
    }

    boolean isIdle() {
        return state == IDLE;
    }

    boolean isRunning() {
        return state == RUNNING;
    }

    boolean isDelayed() {
        return state == DELAYED;
    }
}
