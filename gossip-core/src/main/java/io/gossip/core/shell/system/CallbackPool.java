package io.gossip.core.shell.system;

import io.gossip.core.callback.ListenerKind;
import io.gossip.core.callback.ListenerScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A thread pool without an upper limit, to which a {@link ThreadStarter} adds threads while tasks wait. A {@code ThreadPoolExecutor}
 * cannot do this, because it starts its threads on the submitting thread.
 *
 * <p>Guarantees:
 *
 * <ol>
 *   <li>A task goes straight to an idle thread if there is one, and is queued otherwise. Queued tasks start in order.
 *   <li>An accepted task runs, also after {@link ThreadStarter#close}.
 *   <li>The thread that became idle last is used first, so that surplus threads stay idle and end.
 *   <li>The pool's threads allocate nothing between tasks, so a full heap does not end them. They ignore interrupts.
 * </ol>
 *
 * <p>Futures often complete in bursts, and waking a thread costs more than most of their callbacks. Their pool therefore wakes one thread
 * at a time, and queues further tasks meanwhile. That thread wakes the next before it runs its own task, so no task waits for another to finish.
 *
 * <p>Thread-safe. The starter's lock guards all mutable fields, and the caller of a package-private method holds it unless stated otherwise.
 */
final class CallbackPool implements Executor {
    static final int MAX_RETAINED = 8;
    static final long IDLE_NS = TimeUnit.SECONDS.toNanos(5);

    final ListenerKind kind;
    private final ThreadStarter starter;
    private final Object lock;
    private final ListenerScheduler listeners;
    private final GrowthPolicy policy;
    private Waiting first;
    private Waiting last;
    private Worker idle;
    private int idleCount;
    private int threadCount;

    /** The thread that is waking up, and that will find a thread for the queued tasks, or null. */
    private volatile Worker waking;

    /** A task in the queue. */
    private static final class Waiting {
        final Runnable task;
        final long queuedNs = System.nanoTime();
        Waiting next;

        Waiting(final Runnable task) {
            this.task = task;
        }
    }

    /** Creates a pool that retains an idle thread for each subscription of a kind, up to {@value #MAX_RETAINED}, or one for futures. */
    CallbackPool(final ThreadStarter starter, final ListenerScheduler listeners, final ListenerKind kind) {
        this.starter = starter;
        this.lock = starter.lock;
        this.listeners = listeners;
        this.kind = kind;
        this.policy = new GrowthPolicy(kind, System.nanoTime());
    }

    /** @throws RejectedExecutionException if the pool is closed, or the caller had to start a thread and could not */
    @Override
    public void execute(final Runnable task) {
        final Thread chosen;
        final boolean needsOnlyWorker;
        synchronized (lock) {
            if (starter.isClosed()) {
                throw new RejectedExecutionException("the node is closed");
            }
            if (waking != null || (idle == null && starter.isPresent())) {
                enqueue(new Waiting(task));
                return;
            }
            waking = kind == ListenerKind.FUTURE ? idle : null;
            chosen = idle == null ? null : handOver(task);
            needsOnlyWorker = chosen == null && threadCount == 0 && !starter.isNeeded();
            if (needsOnlyWorker) {
                threadCount++;
            }
        }
        if (chosen != null) {
            LockSupport.unpark(chosen);
            return;
        }
        try {
            if (needsOnlyWorker) {
                startWorker(task);
            } else {
                submitWithNewStarter(new Waiting(task));
            }
        } catch (final RuntimeException | Error e) {
            synchronized (lock) {
                if (!starter.tryAnyIdleThread(task)) {
                    throw e;
                }
            }
        }
    }

    /** Gives a task to an idle thread, and returns false if there is none. The pool must not be closed. */
    boolean tryHandOver(final Runnable task) {
        final boolean hasIdle = idle != null;
        if (hasIdle) {
            LockSupport.unpark(handOver(task));
        }
        return hasIdle;
    }

    private void submitWithNewStarter(final Waiting waiting) {
        final ThreadStarter.Agent agent = starter.launch();
        synchronized (lock) {
            starter.admit(agent);
            if (starter.isClosed() || !tryHandOver(waiting.task)) {
                enqueue(waiting);
            }
        }
    }

    private Thread handOver(final Runnable task) {
        final Worker worker = idle;
        idle = worker.nextIdle;
        idleCount--;
        worker.nextIdle = null;
        worker.task = task;
        return worker.thread;
    }

    /** Passes the queued tasks on to the next idle thread, or else to the starter. The caller must not hold the lock. */
    private void wakeNext() {
        Thread next = null;
        synchronized (lock) {
            waking = first == null || starter.isClosed() ? null : idle;
            if (waking != null) {
                next = handOver(pollOrNull());
            } else if (first == null) {
                return;
            } else if (starter.isPresent()) {
                final long nowNs = System.nanoTime();
                starter.wakeWithin(growthDelayNs(nowNs), nowNs);
                return;
            }
        }
        if (next == null) {
            starter.launchForFutures();
        } else {
            LockSupport.unpark(next);
        }
    }

    private void enqueue(final Waiting waiting) {
        if (first == null) {
            first = waiting;
            if (waking == null) {
                starter.wakeWithin(growthDelayNs(waiting.queuedNs), waiting.queuedNs);
            }
        } else {
            last.next = waiting;
        }
        last = waiting;
    }

    /** Removes and returns the oldest waiting task, or returns null. */
    Runnable pollOrNull() {
        final Waiting head = first;
        if (head == null) {
            return null;
        }
        first = head.next;
        if (first == null) {
            last = null;
        }
        return head.task;
    }

    /** Returns the time until a waiting task is due for a new thread, or {@link Long#MAX_VALUE} if none waits. */
    long growthDelayNs(final long nowNs) {
        return first == null || waking != null ? Long.MAX_VALUE : policy.delayNs(threadCount, first.queuedNs, nowNs);
    }

    /** Takes the oldest waiting task, and counts the thread that the caller must start for it with {@link #startWorker}. */
    Runnable takeForNewThread(final long nowNs) {
        policy.onGrowth(nowNs);
        threadCount++;
        return pollOrNull();
    }

    /** Starts a thread that is already counted. The caller must not hold the lock, because the factory is application code. */
    void startWorker(final Runnable task) {
        boolean isStarted = false;
        try {
            starter.start(new Worker(task));
            isStarted = true;
        } finally {
            if (!isStarted) {
                synchronized (lock) {
                    threadCount--;
                }
            }
        }
    }

    /** Queues a task if subscriptions have no idle thread, so that one is started before they need it. Releases surplus threads. */
    void review(final Runnable nothing) {
        final int retained = retainedCount(false);
        if (idleCount > retained) {
            wakeIdle();
        } else if (first == null && idleCount == 0 && threadCount < retained && kind != ListenerKind.FUTURE) {
            enqueue(new Waiting(nothing));
        }
    }

    private int retainedCount(final boolean isDaemon) {
        if (!starter.mayRetain(isDaemon) || !listeners.runsOn(kind, this)) {
            return 0;
        }
        return kind == ListenerKind.FUTURE ? 1 : Math.min(MAX_RETAINED, subscriptionCount());
    }

    /** Returns the number of open subscriptions that run on this pool. */
    int subscriptionCount() {
        return listeners.runsOn(kind, this) ? listeners.subscriptionCount(kind) : 0;
    }

    /** Makes the idle threads decide again whether to stay. */
    void wakeIdle() {
        for (Worker worker = idle; worker != null; worker = worker.nextIdle) {
            LockSupport.unpark(worker.thread);
        }
    }

    /** Returns the idle threads, including those that have ended since the pool was closed. */
    List<Thread> idleThreads() {
        final List<Thread> threads = new ArrayList<>();
        for (Worker worker = idle; worker != null; worker = worker.nextIdle) {
            threads.add(worker.thread);
        }
        return threads;
    }

    private final class Worker implements Runnable {
        private volatile Runnable task;
        private Thread thread;
        private Worker nextIdle;

        Worker(final Runnable task) {
            this.task = task;
        }

        @Override
        public void run() {
            thread = Thread.currentThread();
            try {
                do {
                    runTask();
                } while (awaitTask());
            } finally {
                synchronized (lock) {
                    threadCount--;
                }
            }
        }

        /** A separate method, so that an idle thread holds no reference to its last task. */
        private void runTask() {
            if (waking == this) {
                wakeNext();
            }
            final Runnable next = task;
            task = null;
            Thread.interrupted();
            next.run();
        }

        /** Returns false if this thread is to end. */
        private boolean awaitTask() {
            final long idleSinceNs = System.nanoTime();
            boolean isRetained;
            synchronized (lock) {
                policy.onTaskFinished(idleSinceNs);
                task = first != null || starter.isPresent() ? pollOrNull() : starter.pollAnyOrNull();
                if (task != null) {
                    return true;
                }
                nextIdle = idle;
                idle = this;
                idleCount++;
                if (starter.isClosed()) {
                    return false;
                }
                isRetained = idleCount <= retainedCount(thread.isDaemon());
            }
            for (long leftNs = IDLE_NS; ; ) {
                Thread.interrupted();
                if (isRetained) {
                    LockSupport.park(this);
                } else {
                    LockSupport.parkNanos(this, leftNs);
                }
                if (task != null) {
                    return true;
                }
                leftNs = IDLE_NS - (System.nanoTime() - idleSinceNs);
                synchronized (lock) {
                    if (task != null || starter.isClosed()) {
                        return task != null;
                    }
                    isRetained = idleCount <= retainedCount(thread.isDaemon());
                    if (!isRetained && leftNs <= 0) {
                        leaveIdleStack();
                        return false;
                    }
                }
            }
        }

        private void leaveIdleStack() {
            idleCount--;
            if (idle == this) {
                idle = nextIdle;
                return;
            }
            Worker above = idle;
            while (above.nextIdle != this) {
                above = above.nextIdle;
            }
            above.nextIdle = nextIdle;
        }
    }
}
