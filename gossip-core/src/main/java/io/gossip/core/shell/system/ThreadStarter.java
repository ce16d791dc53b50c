package io.gossip.core.shell.system;

import io.gossip.core.callback.ListenerKind;
import io.gossip.core.callback.ListenerScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Starts the threads of a node's callback pools on a thread of its own, so that the protocol thread starts none. That thread exists
 * while a running node has subscriptions in these pools, and otherwise only while tasks wait. A node without subscriptions thus needs no
 * second thread, but its protocol thread may start one to write the log or to complete a future.
 *
 * <p>If no thread can be started, the task goes to an idle thread of any pool, or else the starter runs it. Meanwhile the starter counts
 * as absent: threads that finish take the waiting tasks of all pools, and a caller that finds no idle thread tries to launch another
 * starter. If that fails too, its task is rejected.
 *
 * <p>Thread-safe. The lock is never held while a thread is created.
 */
final class ThreadStarter {
    /** The longest wait for the starter at a stop. It takes longer only while it works off a backlog, or the factory blocks. */
    private static final long STOP_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long CLOSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

    /** Guards the mutable fields of this object and of its pools. A monitor, because waiting for it allocates nothing. */
    final Object lock = new Object();

    private final ThreadFactory factory;
    private final BooleanSupplier isNodeActive;
    private final CallbackPool[] pools;
    private Agent current;
    private boolean hasNodeStarted;
    private boolean isClosed;

    /** Creates a starter with one pool for each kind of listeners. */
    ThreadStarter(final ThreadFactory factory, final BooleanSupplier isNodeActive, final ListenerScheduler listeners) {
        this.factory = factory;
        this.isNodeActive = isNodeActive;
        final ListenerKind[] kinds = ListenerKind.values();
        this.pools = new CallbackPool[kinds.length];
        for (int i = 0; i < kinds.length; i++) {
            pools[i] = new CallbackPool(this, listeners, kinds[i]);
        }
    }

    CallbackPool pool(final ListenerKind kind) {
        int index = 0;
        while (pools[index].kind != kind) {
            index++;
        }
        return pools[index];
    }

    void onStart() {
        synchronized (lock) {
            hasNodeStarted = true;
            if (!isNodeActive()) {
                wakeAll(); // threads that were retained before the start
            }
        }
        launchIfNeeded();
    }

    /** Launches the starter if subscriptions need it and it is absent. If that fails, the next task that needs a thread tries again. */
    void launchIfNeeded() {
        synchronized (lock) {
            if (current != null || !hasNodeStarted || !isNeeded()) {
                return;
            }
        }
        tryLaunch();
    }

    /** Ends the starter, and lets the idle threads time out. */
    void onStop() {
        join(wakeAll(), System.nanoTime() + STOP_TIMEOUT_NS);
    }

    /** Refuses further tasks, and waits for the starter and the idle threads to end. Running and queued tasks may finish. */
    void close() {
        synchronized (lock) {
            isClosed = true;
        }
        final long deadlineNs = System.nanoTime() + CLOSE_TIMEOUT_NS;
        join(wakeAll(), deadlineNs);
        final List<Thread> idle = new ArrayList<>();
        synchronized (lock) {
            for (final CallbackPool pool : pools) {
                idle.addAll(pool.idleThreads());
            }
        }
        for (final Thread thread : idle) {
            join(thread, deadlineNs);
        }
    }

    /** Returns the starter's thread, or null. */
    private Thread wakeAll() {
        synchronized (lock) {
            for (final CallbackPool pool : pools) {
                pool.wakeIdle();
            }
            final Thread thread = current == null ? null : current.thread;
            LockSupport.unpark(thread);
            return thread;
        }
    }

    private static void join(final Thread threadOrNull, final long deadlineNs) {
        try {
            if (threadOrNull != null && !threadOrNull.equals(Thread.currentThread())) {
                TimeUnit.NANOSECONDS.timedJoin(threadOrNull, deadlineNs - System.nanoTime());
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Starts a thread of the factory. */
    Thread start(final Runnable work) {
        final Thread thread = factory.newThread(work);
        if (thread == null) {
            throw new RejectedExecutionException("the thread factory returned null");
        }
        thread.start();
        return thread;
    }

    /** Starts a thread for the starter, which waits until the caller has passed it to {@link #admit}. */
    Agent launch() {
        final Agent agent = new Agent();
        agent.thread = start(agent);
        return agent;
    }

    /** Launches the starter for futures that are already queued. If that fails, the caller runs them. */
    void launchForFutures() {
        if (!tryLaunch()) {
            runQueuedFutures();
        }
    }

    private boolean tryLaunch() {
        try {
            final Agent agent = launch();
            synchronized (lock) {
                admit(agent);
            }
            return true;
        } catch (final RuntimeException | Error e) {
            return false;
        }
    }

    private void runQueuedFutures() {
        for (Runnable future = pollFutureOrNull(); future != null; future = pollFutureOrNull()) {
            future.run();
        }
    }

    private Runnable pollFutureOrNull() {
        synchronized (lock) {
            return current == null ? pool(ListenerKind.FUTURE).pollOrNull() : null;
        }
    }

    // The caller of the following methods holds the lock.

    /** Makes a launched agent the starter. If a concurrent caller was faster, the agent ends. */
    void admit(final Agent agent) {
        if (current == null) {
            current = agent;
        }
        agent.isAdmitted = true;
        LockSupport.unpark(agent.thread);
    }

    /** Gives a task to an idle thread of any pool, and returns false if there is none. */
    boolean tryAnyIdleThread(final Runnable task) {
        for (final CallbackPool pool : pools) {
            if (!isClosed && pool.tryHandOver(task)) {
                return true;
            }
        }
        return false;
    }

    /** Removes and returns a waiting task of any pool, or returns null. */
    Runnable pollAnyOrNull() {
        Runnable task = null;
        for (int i = pools.length - 1; i >= 0 && task == null; i--) {
            task = pools[i].pollOrNull();
        }
        return task;
    }

    boolean isPresent() {
        return current != null;
    }

    boolean isClosed() {
        return isClosed;
    }

    /** Returns whether the starter should exist even while no task waits. */
    boolean isNeeded() {
        for (final CallbackPool pool : pools) {
            if (pool.subscriptionCount() > 0) {
                return isNodeActive();
            }
        }
        return false;
    }

    private boolean isNodeActive() {
        return !isClosed && isNodeActive.getAsBoolean();
    }

    /** Returns whether an idle thread may stay. Before the first start it may only if it does not keep the JVM alive. */
    boolean mayRetain(final boolean isDaemon) {
        return (isDaemon && !hasNodeStarted) || isNodeActive();
    }

    /** Wakes the starter unless it wakes in time anyway. */
    void wakeWithin(final long delayNs, final long nowNs) {
        if (current.wakeNs - nowNs > delayNs) {
            current.wakeNs = nowNs;
            LockSupport.unpark(current.thread);
        }
    }

    /** The starter's loop. */
    final class Agent implements Runnable {
        private final Runnable nothing = new Nothing();
        private volatile boolean isAdmitted;
        private Thread thread;
        private long wakeNs = System.nanoTime();
        private long reviewNs = wakeNs + CallbackPool.IDLE_NS;

        @Override
        public void run() {
            while (!isAdmitted) {
                park(CallbackPool.IDLE_NS);
            }
            while (tryStep()) {
                Thread.interrupted();
            }
        }

        /** Starts a thread or waits, and returns false if this agent has ended. */
        private boolean tryStep() {
            CallbackPool due = null;
            Runnable task = null;
            long delayNs = Long.MAX_VALUE;
            synchronized (lock) {
                if (current != null && current != this) {
                    return false;
                }
                current = this;
                final long nowNs = System.nanoTime();
                reviewIfDue(nowNs);
                for (final CallbackPool pool : pools) {
                    final long ofPool = pool.growthDelayNs(nowNs);
                    if (ofPool < delayNs) {
                        delayNs = ofPool;
                        due = pool;
                    }
                }
                if (due == null && !isNeeded()) {
                    wakeAll();
                    current = null;
                    return false;
                }
                if (delayNs <= 0) {
                    task = due.takeForNewThread(nowNs);
                }
                delayNs = Math.min(delayNs, reviewNs - nowNs);
                wakeNs = nowNs + delayNs;
            }
            if (task == null) {
                park(delayNs);
            } else {
                startOrRun(due, task);
            }
            return true;
        }

        private void reviewIfDue(final long nowNs) {
            if (nowNs - reviewNs < 0) {
                return;
            }
            reviewNs = nowNs + CallbackPool.IDLE_NS;
            try {
                for (final CallbackPool pool : pools) {
                    pool.review(nothing);
                }
            } catch (final OutOfMemoryError e) {
                // The next review makes up for it.
            }
        }

        @SuppressWarnings("ReferenceEquality") // the task is a sentinel
        private void startOrRun(final CallbackPool pool, final Runnable task) {
            try {
                pool.startWorker(task);
                return;
            } catch (final Throwable e) {
                if (task == nothing) {
                    return;
                }
            }
            synchronized (lock) {
                if (tryAnyIdleThread(task)) {
                    return;
                }
                current = null;
            }
            // A listener may wait for a future, so the queued futures must not wait for that listener.
            if (pool.kind != ListenerKind.FUTURE) {
                runQueuedFutures();
            }
            task.run();
        }

        private void park(final long delayNs) {
            Thread.interrupted();
            LockSupport.parkNanos(this, delayNs);
        }
    }

    /** The first task of a thread that is started in advance. A class, because a lambda would slow down the node's start. */
    private static final class Nothing implements Runnable {
        @Override
        public void run() {}
    }
}
