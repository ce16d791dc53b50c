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
 *   <li>Drains that share an executor take turns. A turn ends with the first call that returns after 1 ms, or after {@value
 *       #MAX_CALLS_PER_TURN} calls, and the drain then goes to the end of the executor's queue. If the executor runs it at once instead,
 *       the drain continues without recursion.
 * </ol>
 */
public final class SerialExecutor implements Runnable {
    static final int MAX_CALLS_PER_TURN = 1_024;
    private static final long TURN_NS = 1_000_000;

    private static final int IDLE = 0;
    private static final int SUBMITTED = 1;
    private static final int RUNNING = 2;
    private static final int DELAYED = 3;
    private static final int YIELDING = 4;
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

        /** Returns the time by which turns are measured. */
        default long nanoTime() {
            return 0;
        }

        /** Submits a drain whose turn is over. Unlike the other methods, this throws what the executor throws. */
        default void requeue(final Executor executor, final Runnable drain) {
            executor.execute(drain);
        }

        /** Is called when a drain has given up its thread for others although it could not be queued. */
        default void onPaused() {}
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

    /** Resumes the drain if it is delayed, and returns whether the executor has accepted it. */
    boolean retry() {
        return tryMove(DELAYED, SUBMITTED) && submit();
    }

    /** Submits the drain again if it has not started, in case the executor has discarded it. A duplicate does nothing. */
    void resubmit() {
        if (state == SUBMITTED) {
            submit();
        }
    }

    private boolean submit() {
        try {
            executor.execute(this);
            return true;
        } catch (final Throwable e) {
            if (tryMove(SUBMITTED, DELAYED)) {
                reportDelay(null);
            }
            return false;
        }
    }

    /** Drains the queue. Only the underlying executor calls this. */
    @Override
    public void run() {
        // The yielding thread is still in tryYield, and continues in place of this one. This test must precede the
        // next, because that
        // thread moves the state on to SUBMITTED.
        if (tryMove(YIELDING, RUNNING)) {
            return;
        }
        // After a rejected duplicate, the original task must still be able to start.
        if (!tryMove(SUBMITTED, RUNNING) && !tryMove(DELAYED, RUNNING)) {
            return;
        }
        try {
            boolean hasMore = runTurn();
            while (hasMore && !tryYield()) {
                hasMore = runTurn();
            }
        } catch (final Throwable e) {
            state = DELAYED;
            reportDelay(e);
        }
    }

    /** Returns true if the turn is over and the drain is still running, and false if the drain has become idle. */
    private boolean runTurn() {
        final long startNs = supervisor.nanoTime();
        int calls = 0;
        do {
            isSignalled = false;
            if (!work.runNext()) {
                state = IDLE;
                // A concurrent signal either sees IDLE and submits, or is seen here.
                if (!isSignalled || !tryMove(IDLE, RUNNING)) {
                    return false;
                }
            }
        } while (++calls < MAX_CALLS_PER_TURN && supervisor.nanoTime() - startNs < TURN_NS);
        return true;
    }

    /** Returns false if this thread must continue the drain. */
    private boolean tryYield() {
        state = YIELDING;
        try {
            supervisor.requeue(executor, this);
            return tryMove(YIELDING, SUBMITTED);
        } catch (final Throwable e) {
            // A pause lasts until the next retry, so it is worthwhile only if other drains are waiting for that retry.
            if (supervisor.isRetryScheduled() && tryMove(YIELDING, DELAYED)) {
                supervisor.onPaused();
                return true;
            }
            state = RUNNING;
            return false;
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
