package io.gossip.core.shell.lifecycle;

import io.gossip.GossipException;
import io.gossip.LifecycleException;
import io.gossip.NodeId;
import io.gossip.core.shell.system.Futures;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Runs one agent, on a thread of its own or on those of its callers, and lets callers wait for what it brings about
 * without ever waiting for themselves.
 */
public final class Driver {
    private static final long SLICE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final NodeId node;
    public final NodeAgent agent;
    private final boolean isOwnThread;
    private final ReentrantLock turn = new ReentrantLock();
    private volatile Thread thread;

    Driver(final NodeId node, final NodeAgent agent, final boolean isOwnThread) {
        this.node = node;
        this.agent = agent;
        this.isOwnThread = isOwnThread;
    }

    /** @throws GossipException when there is no thread to be had; the run has ended then */
    void start(final ThreadFactory threads) {
        if (!isOwnThread) {
            return;
        }
        try {
            final Thread made = threads.newThread(agent);
            if (made == null) {
                throw new GossipException("the thread factory returned null, nodeId=" + node);
            }
            thread = made;
            made.start();
        } catch (final RuntimeException | Error e) {
            thread = null;
            agent.end();
            throw e instanceof GossipException typed
                    ? typed
                    : new GossipException("the protocol thread cannot be started, nodeId=" + node, e);
        }
    }

    /** @return things done in a cycle on this thread; 0 when another is at it, or there is a thread for it */
    public int tryCycle() {
        if (isOwnThread || turn.isHeldByCurrentThread() || !turn.tryLock()) {
            return 0;
        }
        try {
            final int work = agent.isOver() ? 0 : Math.abs(agent.cycle());
            endIfRequested();
            return work;
        } finally {
            turn.unlock();
        }
    }

    private void endIfRequested() {
        if (agent.isEndRequested()) {
            agent.end();
        }
    }

    /** @return for how long a cycle should have been over, 0 when none is due; any thread */
    long overdueNs() {
        return agent.overdueNs(isOwnThread);
    }

    /** @return whether its own thread has ended, and the run has not: a thread factory of the user's made one that does something else */
    boolean isThreadGone() {
        final Thread started = thread;
        return started != null && started.getState() == Thread.State.TERMINATED && !agent.isOver();
    }

    /** @throws LifecycleException when this thread is the one that would have to bring it about */
    public void checkMayWait() {
        if (isProtocolThread()) {
            throw new LifecycleException(
                    "this blocking call would deadlock on the thread that drives the node: use another thread, nodeId="
                            + node);
        }
    }

    private boolean isProtocolThread() {
        return thread == Thread.currentThread() || turn.isHeldByCurrentThread();
    }

    /**
     * Waits until something is so, running cycles meanwhile where nobody else does. An interrupted thread does not wait,
     * and stays interrupted.
     *
     * @param timeoutNs longest wait
     * @return whether it is so
     */
    public boolean await(final long timeoutNs, final Awaited awaited) {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        while (!awaited.isOver()) {
            final long leftNs = deadlineNs - System.nanoTime();
            if (leftNs <= 0 || Thread.currentThread().isInterrupted()) {
                return awaited.isOver();
            }
            if (tryCycle() == 0) {
                sleepALittle(leftNs, awaited);
            }
        }
        return true;
    }

    private void sleepALittle(final long leftNs, final Awaited awaited) {
        try {
            awaited.sleep(!isOwnThread ? Math.min(leftNs, sliceNs()) : leftNs);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Nothing wakes a caller in invoker mode when a packet comes in. When another thread is at it, it is let be. */
    private long sliceNs() {
        final long idleNs = agent.idleNs();
        return idleNs == 0 && turn.isLocked() ? SLICE_NS : Math.min(SLICE_NS, Math.max(1, idleNs));
    }

    /** Something that is waited for. */
    interface Awaited {
        /** Cheap, since it is asked often. */
        boolean isOver();

        /**
         * Waits for the other thread's work.
         *
         * @param ns at most so long
         */
        void sleep(long ns) throws InterruptedException;
    }

    /**
     * Ends the run. Any thread, any number of times. On the protocol thread it ends with the cycle under way; on others
     * it has ended at return, unless user code on the protocol thread does not come back within the time: then it ends
     * when that does. Interrupts are put off.
     */
    void stop(final long graceNs) {
        agent.requestEnd();
        if (isProtocolThread() || agent.ended.isDone()) {
            return;
        }
        final long deadlineNs = System.nanoTime() + graceNs;
        boolean isInterrupted = false;
        while (true) {
            try {
                awaitEnd(deadlineNs);
                break;
            } catch (final InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitEnd(final long deadlineNs) throws InterruptedException {
        if ((!isOwnThread || isThreadGone()) && turn.tryLock(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            try {
                // What was handed over before the end, a good-bye for instance, is still done.
                if (!agent.isOver()) {
                    agent.cycle();
                }
                agent.end();
            } finally {
                turn.unlock();
            }
        }
        Futures.await(agent.ended, deadlineNs - System.nanoTime());
        final Thread started = thread;
        if (started != null && agent.ended.isDone()) {
            final long leftMs = (deadlineNs - System.nanoTime()) / TimeUnit.MILLISECONDS.toNanos(1);
            started.join(Math.max(1, leftMs));
        }
    }
}
