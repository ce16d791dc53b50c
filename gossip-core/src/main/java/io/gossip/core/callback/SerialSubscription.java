package io.gossip.core.callback;

import io.gossip.NodeCounter;
import io.gossip.Subscription;
import java.util.concurrent.Executor;

/**
 * The base of all subscriptions: calls one listener serially until it is closed. A subclass keeps what is still to be delivered, and
 * bounds it. Thread-safe.
 */
public abstract class SerialSubscription implements Subscription {
    private static final int CHECKS_UNTIL_RESUBMIT = 4;
    private static final int CHECKS_UNTIL_REPORT = 20;

    protected final ListenerScheduler scheduler;
    final ListenerKind kind;
    private final Drain drain = new Drain();
    private final SerialExecutor executor;
    private volatile boolean isClosed;
    private volatile boolean hasProgressed;

    // Each stays set across failed retries, so that one delay is counted once.
    private volatile boolean isRejected;
    private volatile boolean hasFailed;

    private volatile boolean isFailureLogged;

    /** The number of consecutive checks without progress. Confined to the checking thread. */
    private long stalledChecks;

    protected SerialSubscription(final ListenerScheduler scheduler, final ListenerKind kind) {
        this.scheduler = scheduler;
        this.kind = kind;
        this.executor = new SerialExecutor(drain, drain, drain);
    }

    /**
     * Delivers the next item, and passes the listener's exceptions to {@link #onFailure}. If this method itself throws, it is called again
     * after a delay, and must then make up for what it did not deliver.
     *
     * @return whether there may be more to deliver
     */
    protected abstract boolean deliverNext();

    /** Releases the queue and the registration. May be called more than once, and concurrently with a delivery. */
    protected abstract void onClose();

    /** Returns whether a thread should be kept ready for this subscription. The result must not change. */
    protected boolean needsReadyThread() {
        return true;
    }

    /** Registers this subscription for retries. Must precede the first signal. */
    public final void open() {
        scheduler.add(this);
    }

    /** Requests delivery. The caller must hold no lock, because the listener may run on the calling thread. */
    public final void signal() {
        if (!isClosed) {
            executor.signal();
        }
    }

    @Override
    public final void close() {
        isClosed = true;
        onClose();
        scheduler.remove(this);
    }

    protected final boolean isClosed() {
        return isClosed;
    }

    /** Counts an exception of the listener, and logs the first one that the log's rate limit admits. Only the delivery calls this. */
    protected final void onFailure(final Throwable cause) {
        isFailureLogged = scheduler.onFailure(cause, isFailureLogged);
    }

    /** Resumes a delayed delivery, and returns whether the executor has accepted it. */
    final boolean tryResume() {
        return executor.retry();
    }

    /** See {@link ListenerScheduler#check}. */
    final DeliveryDelay check() {
        stalledChecks = hasProgressed || executor.isIdle() ? 0 : stalledChecks + 1;
        hasProgressed = false;
        executor.retry();
        // The intervals double, so that an executor that is only slow collects few duplicates.
        if (stalledChecks >= CHECKS_UNTIL_RESUBMIT && Long.bitCount(stalledChecks) == 1) {
            executor.resubmit();
        }
        if (executor.isIdle()) {
            return null;
        }
        if (isRejected || hasFailed) {
            return isRejected ? DeliveryDelay.REJECTED : DeliveryDelay.FAILED;
        }
        if (stalledChecks <= CHECKS_UNTIL_REPORT) {
            return null;
        }
        return executor.isRunning() ? DeliveryDelay.BLOCKED : DeliveryDelay.NOT_STARTED;
    }

    private final class Drain implements Executor, SerialExecutor.Work, SerialExecutor.Supervisor {
        @Override
        public void execute(final Runnable task) {
            scheduler.submit(kind, task);
        }

        @Override
        public void requeue(final Executor unused, final Runnable task) {
            scheduler.requeue(kind, task);
        }

        @Override
        public long nanoTime() {
            return scheduler.nanoTime();
        }

        @Override
        public void onPaused() {
            scheduler.scheduleRetry();
        }

        @Override
        public boolean runNext() {
            isRejected = false;
            hasProgressed = true;
            final boolean hasMore = !isClosed && deliverNext();
            hasFailed = false;
            return hasMore;
        }

        @Override
        public void onRejected() {
            if (!isRejected) {
                isRejected = true;
                scheduler.counters().increment(NodeCounter.LISTENERS_REJECTED);
            }
            scheduler.onRejected(SerialSubscription.this);
        }

        @Override
        public void onFailed(final Throwable cause) {
            if (!hasFailed) {
                hasFailed = true;
                onFailure(cause);
            }
            scheduler.scheduleRetry();
        }

        @Override
        public boolean isRetryScheduled() {
            return scheduler.isRetryScheduled();
        }
    }
}
