package io.gossip.core.shell.events;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Wakes the threads that wait for a condition on the node's state. Thread-safe. */
public final class ProgressSignal {
    private final AtomicInteger waiters = new AtomicInteger();

    private final ReentrantLock lock = new ReentrantLock();

    private final Condition arrival = lock.newCondition();
    private long arrivals;

    ProgressSignal() {}

    /** Registers a waiting thread with 1, and deregisters it with -1. */
    public void onWaiter(final int change) {
        waiters.addAndGet(change);
    }

    /** Wakes the registered waiters, if any. A thread that registers later sees the change when it tests its condition. */
    public void onProgress() {
        if (waiters.get() > 0) {
            wakeWaiters();
        }
    }

    /** Wakes all waiters. */
    public void wakeWaiters() {
        lock.lock();
        try {
            arrivals++;
            arrival.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the number of wake-ups so far. A waiter reads it before testing its condition. */
    public long arrivals() {
        lock.lock();
        try {
            return arrivals;
        } finally {
            lock.unlock();
        }
    }

    /** Waits until there have been more than {@code seen} wake-ups, or the timeout expires. */
    public void awaitArrivalAfter(final long seen, final long timeoutNs) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            for (long leftNs = timeoutNs; arrivals == seen && leftNs > 0; ) {
                leftNs = arrival.awaitNanos(leftNs);
            }
        } finally {
            lock.unlock();
        }
    }
}
