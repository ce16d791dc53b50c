package io.gossip.core.callback;

import io.gossip.core.counters.NodeCounters;
import io.gossip.spi.Arguments;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Runs the subscriptions of one node on its listener executor, and retries those that the executor rejects. Until an executor is set,
 * listeners run on the calling thread. Thread-safe.
 */
public final class ListenerScheduler implements Executor {
    private static final Duration RETRY_DELAY = Duration.ofMillis(50);

    private final NodeCounters counters;
    private final CopyOnWriteArray<SerialSubscription> subscriptions =
            new CopyOnWriteArray<>(new SerialSubscription[0]);
    private final AtomicBoolean isRetryScheduled = new AtomicBoolean();
    private final Runnable retry = new Retry();
    private volatile Executor executor;
    private volatile Consumer<Throwable> failures;
    private volatile Timer timer;
    private volatile Predicate<Executor> isShutDown;
    private volatile boolean hasEndedSubscriptions;

    /** Runs a task after a delay, independently of the listener executor. */
    @FunctionalInterface
    public interface Timer {
        void runAfter(Duration delay, Runnable task);
    }

    public ListenerScheduler(final NodeCounters counters) {
        final DirectExecutor direct = new DirectExecutor(counters);
        this.counters = counters;
        this.executor = direct;
        this.failures = direct;
    }

    /** Sets the executor that runs listeners, and the handler of their exceptions. */
    public void runOn(final Executor listeners, final Consumer<Throwable> onFailure) {
        executor = Arguments.notNull(listeners, "executor");
        failures = Arguments.notNull(onFailure, "failures");
    }

    /** Sets the timer for retries. Without one, a delayed subscription resumes at its next signal or at the next {@link #check}. */
    public void retryOn(final Timer retries) {
        timer = retries;
    }

    /** Sets the condition under which a rejection ends the subscription instead of being retried. */
    public void endWhen(final Predicate<Executor> isExecutorShutDown) {
        isShutDown = isExecutorShutDown;
    }

    @Override
    public void execute(final Runnable task) {
        executor.execute(task);
    }

    /** Reports an exception of application code. */
    public void onFailure(final Throwable cause) {
        failures.accept(cause);
    }

    public NodeCounters counters() {
        return counters;
    }

    public int subscriptionCount() {
        return subscriptions.snapshot().length;
    }

    /**
     * Resubmits the subscriptions that make no progress. One thread calls this twice a second.
     *
     * @return why a subscription is delayed, or null if none is
     */
    public DeliveryDelay check() {
        DeliveryDelay first = hasEndedSubscriptions ? DeliveryDelay.SHUT_DOWN : null;
        for (final SerialSubscription subscription : subscriptions.snapshot()) {
            final DeliveryDelay delay = subscription.check();
            first = first == null ? delay : first;
        }
        return first;
    }

    void add(final SerialSubscription subscription) {
        subscriptions.add(subscription);
    }

    void remove(final SerialSubscription subscription) {
        subscriptions.remove(subscription);
    }

    void onRejected(final SerialSubscription subscription) {
        if (isShutDown != null && isShutDown.test(executor)) {
            hasEndedSubscriptions = true;
            subscription.close();
        } else {
            scheduleRetry();
        }
    }

    boolean isRetryScheduled() {
        return isRetryScheduled.get();
    }

    void scheduleRetry() {
        if (timer != null && isRetryScheduled.compareAndSet(false, true)) {
            try {
                timer.runAfter(RETRY_DELAY, retry);
            } catch (final Throwable e) {
                // No thread or no memory. The next signal or check retries instead.
                isRetryScheduled.set(false);
            }
        }
    }

    private final class Retry implements Runnable {
        @Override
        public void run() {
            isRetryScheduled.set(false);
            for (final SerialSubscription subscription : subscriptions.snapshot()) {
                subscription.retry();
            }
        }
    }
}
