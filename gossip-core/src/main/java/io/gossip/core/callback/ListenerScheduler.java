package io.gossip.core.callback;

import io.gossip.core.counters.NodeCounters;
import io.gossip.spi.Arguments;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.agrona.concurrent.NanoClock;

/**
 * Runs the subscriptions of one node on the executors of their kinds, and retries those that an executor rejects. Until an executor is
 * set, listeners run on the calling thread. Thread-safe.
 */
public final class ListenerScheduler {
    private static final Duration RETRY_DELAY = Duration.ofMillis(50);

    private final NodeCounters counters;
    private final Map<ListenerKind, Group> groups = new EnumMap<>(ListenerKind.class);
    private final AtomicBoolean isRetryScheduled = new AtomicBoolean();
    private final AtomicBoolean isCallbackFailureLogged = new AtomicBoolean();
    private final Runnable retry = new Retry();

    /** Its lock also guards the snapshot. */
    private final Set<SerialSubscription> subscriptions = new LinkedHashSet<>();

    /** Null after a change, so that opening many subscriptions does not copy the array each time. */
    private SerialSubscription[] snapshot;

    private volatile Consumer<Throwable> failures;
    private volatile FailureLog log;
    private volatile Timer timer;
    private volatile Observer observer;
    private volatile NanoClock clock;
    private volatile Executor application;
    private volatile Executor requeues;
    private volatile Predicate<Executor> isShutDown;
    private volatile boolean hasEndedSubscriptions;

    /** The executor and the number of the subscriptions of one kind. */
    private static final class Group {
        final AtomicInteger count = new AtomicInteger();
        volatile Executor executor;
    }

    /** Runs a task after a delay, independently of the listener executor. */
    @FunctionalInterface
    public interface Timer {
        void runAfter(Duration delay, Runnable task);
    }

    /** Is notified of each new subscription, on the thread that opens it. */
    @FunctionalInterface
    public interface Observer {
        void onSubscribed();
    }

    /** Logs the exceptions of listeners. */
    @FunctionalInterface
    public interface FailureLog {
        /** Returns false if the line was not written, for example because of a rate limit. Must not throw. */
        boolean tryLog(Throwable cause);
    }

    public ListenerScheduler(final NodeCounters counters) {
        final DirectExecutor direct = new DirectExecutor(counters);
        this.counters = counters;
        for (final ListenerKind kind : ListenerKind.values()) {
            groups.put(kind, new Group());
        }
        runOn(direct, direct);
    }

    /** Sets the executor of all kinds of listeners, and the handler of their exceptions, which replaces the counting. */
    public void runOn(final Executor listeners, final Consumer<Throwable> onFailure) {
        Arguments.notNull(listeners, "executor");
        failures = Arguments.notNull(onFailure, "failures");
        for (final ListenerKind kind : ListenerKind.values()) {
            runOn(kind, listeners);
        }
    }

    /** Sets the executor of one kind of listeners. */
    public void runOn(final ListenerKind kind, final Executor listeners) {
        groups.get(kind).executor = listeners;
    }

    /** Sets the executor of the application's listeners. The modules use it only if their own executor has no thread for them. */
    public void runApplicationOn(final Executor listeners) {
        application = listeners;
        runOn(ListenerKind.STORE, listeners);
        runOn(ListenerKind.EVENT, listeners);
    }

    /** Sets the route by which the application's subscriptions return to their executor after a turn. By default it is direct. */
    public void requeueThrough(final Executor route) {
        requeues = route;
    }

    /** Sets the clock that limits a turn. Without one, a turn ends only after a number of deliveries. */
    public void timeTurnsBy(final NanoClock monotonic) {
        clock = monotonic;
    }

    /** Sets the log for the first failure of each listener. */
    public void logOn(final FailureLog failureLog) {
        log = failureLog;
    }

    /** Sets the timer for retries. Without one, a delayed subscription resumes at its next signal or at the next {@link #check}. */
    public void retryOn(final Timer retries) {
        timer = retries;
    }

    /** Sets the observer of new subscriptions. */
    public void observeBy(final Observer ofSubscriptions) {
        observer = ofSubscriptions;
    }

    /** Sets the condition under which a rejection ends the subscription instead of being retried. */
    public void endWhen(final Predicate<Executor> isExecutorShutDown) {
        isShutDown = isExecutorShutDown;
    }

    /** Returns whether the listeners of a kind run on this executor. */
    public boolean runsOn(final ListenerKind kind, final Executor executor) {
        return executor.equals(executor(kind));
    }

    private Executor executor(final ListenerKind kind) {
        return groups.get(kind).executor;
    }

    void submit(final ListenerKind kind, final Runnable drain) {
        try {
            executor(kind).execute(drain);
        } catch (final RuntimeException | Error e) {
            final Executor fallback = application;
            if (kind != ListenerKind.MODULE || fallback == null) {
                throw e;
            }
            fallback.execute(drain);
        }
    }

    void requeue(final ListenerKind kind, final Runnable drain) {
        final Executor route = requeues;
        (route == null || kind == ListenerKind.MODULE ? executor(kind) : route).execute(drain);
    }

    long nanoTime() {
        final NanoClock monotonic = clock;
        return monotonic == null ? 0 : monotonic.nanoTime();
    }

    /** Reports an exception of application code that belongs to no subscription. All such code counts as one listener. */
    public void onCallbackFailure(final Throwable cause) {
        if (onFailure(cause, isCallbackFailureLogged.get())) {
            isCallbackFailureLogged.set(true);
        }
    }

    /** Counts an exception, logs it unless its listener has been logged before, and returns whether that listener is logged now. */
    boolean onFailure(final Throwable cause, final boolean isLogged) {
        failures.accept(cause);
        return isLogged || (log != null && log.tryLog(cause));
    }

    public NodeCounters counters() {
        return counters;
    }

    /** Returns the number of open subscriptions of a kind that need a thread to be kept ready. */
    public int subscriptionCount(final ListenerKind kind) {
        return groups.get(kind).count.get();
    }

    /**
     * Resubmits the subscriptions that make no progress. One thread calls this twice a second.
     *
     * @return why a subscription is delayed, or null if none is
     */
    public DeliveryDelay check() {
        DeliveryDelay first = hasEndedSubscriptions ? DeliveryDelay.SHUT_DOWN : null;
        for (final SerialSubscription subscription : snapshot()) {
            final DeliveryDelay delay = subscription.check();
            first = first == null ? delay : first;
        }
        return first;
    }

    private SerialSubscription[] snapshot() {
        synchronized (subscriptions) {
            if (snapshot == null) {
                snapshot = subscriptions.toArray(new SerialSubscription[0]);
            }
            return snapshot;
        }
    }

    void add(final SerialSubscription subscription) {
        synchronized (subscriptions) {
            snapshot = null;
            subscriptions.add(subscription);
            groups.get(subscription.kind).count.addAndGet(subscription.needsReadyThread() ? 1 : 0);
        }
        if (observer != null) {
            observer.onSubscribed();
        }
    }

    void remove(final SerialSubscription subscription) {
        synchronized (subscriptions) {
            if (subscriptions.remove(subscription)) {
                snapshot = null;
                groups.get(subscription.kind).count.addAndGet(subscription.needsReadyThread() ? -1 : 0);
            }
        }
    }

    void onRejected(final SerialSubscription subscription) {
        if (isShutDown != null && isShutDown.test(executor(subscription.kind))) {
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
        /** A round starts after the subscription that was accepted last, so that an executor without a queue serves all in turn. */
        private volatile int start;

        @Override
        public void run() {
            isRetryScheduled.set(false);
            try {
                final SerialSubscription[] all = snapshot();
                final int first = start;
                for (int i = 0; i < all.length; i++) {
                    final int index = (first + i) % all.length;
                    if (all[index].tryResume()) {
                        start = index + 1;
                    }
                }
            } catch (final OutOfMemoryError e) {
                scheduleRetry();
            }
        }
    }
}
