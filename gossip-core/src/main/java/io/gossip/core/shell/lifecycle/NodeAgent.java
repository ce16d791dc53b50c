package io.gossip.core.shell.lifecycle;

import io.gossip.GossipListener;
import io.gossip.LifecycleException;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.core.node.Gate;
import io.gossip.core.node.GossipNode;
import io.gossip.core.node.NodeMemory;
import io.gossip.core.shell.monitoring.CountedFailures;
import io.gossip.core.shell.system.Surroundings;
import io.gossip.core.shell.system.Suspensions;
import io.gossip.core.shell.system.Upkeep;
import io.gossip.spi.Transport;
import io.gossip.spi.UserCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;

/**
 * The duty cycle of one run of a node: it executes the commands of other threads, the shell's tasks and the protocol, and then idles
 * until a packet, a wake-up or the next deadline. Protocol thread only, unless a method says otherwise.
 *
 * <p>Guarantees:
 *
 * <ol>
 *   <li>The future of every command and join completes, at the latest when the run ends. So do {@link #left} and {@link #ended}.
 *   <li>Neither an interrupt nor an exception ends the run. Only {@link #requestEnd} and {@link #end} do.
 * </ol>
 */
final class NodeAgent implements Runnable, UserCode.Steps {
    /** Limits the damage of a clock that is not monotonic. */
    private static final long MAX_SLEEP_NS = TimeUnit.SECONDS.toNanos(1);
    /** Keeps a cycle that always throws from using a whole core. */
    private static final long FAILURE_BACKOFF_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final int FAILED = -1;
    private static final int END_STEPS = 5;

    /** Completes with true when the members have confirmed the node's leave, and with false when the run ends without that. */
    final CompletableFuture<Boolean> left = new CompletableFuture<>();
    /** Completes when the run has ended and its transport is closed. */
    final CompletableFuture<Void> ended = new CompletableFuture<>();
    /** Wakes the protocol thread. Any thread may call it, after writing what the next cycle must see. */
    final Runnable wakeup = new Wakeup();

    final NodeId nodeId;
    final Transport transport;

    private final GossipNode node;
    private final NanoClock clock;
    private final Suspensions suspensions;
    private final Optional<IdleStrategy> idleStrategy;
    private final CountedFailures failures;
    private final Observer observer;
    private final Queue<Command> commands = new ConcurrentLinkedQueue<>();
    private final List<Upkeep> tasks = new ArrayList<>();
    private final List<JoinWatch> joins = new ArrayList<>();
    private final AtomicBoolean isWakeupPending = new AtomicBoolean();

    /** What the command at the head of the queue threw, until its future has been completed. */
    private Throwable commandFailure;

    private long cycleStartNs;
    private volatile long lastSuccessfulCycleNs;
    private volatile long deadlineNs;
    private volatile boolean isEndRequested;
    private volatile boolean isEnding;

    /** Receives the events and the progress of a run on the protocol thread. */
    interface Observer extends GossipListener {
        /** Called after each cycle that did not throw, with the time at which it began. */
        void onCycle(long nowNs);

        /** Called when a condition on the node's state may have changed, and after the run has ended. */
        void onProgress();

        /** Called once, after the node has stopped and its transport is closed. */
        void onEnd();
    }

    private record Command(BiConsumer<GossipNode, Long> action, CompletableFuture<?> result) {}

    /** A class, because a lambda would slow down start-up. */
    private final class Wakeup implements Runnable {
        @Override
        public void run() {
            isWakeupPending.set(true);
            transport.wakeup();
        }
    }

    /**
     * Creates the agent and its node, which is not started yet.
     *
     * @param idleStrategy if empty, the thread blocks in the transport when it is idle
     */
    NodeAgent(
            final NodeMemory memory,
            final Gate gate,
            final RandomGenerator random,
            final Surroundings surroundings,
            final Optional<IdleStrategy> idleStrategy,
            final CountedFailures failures,
            final Observer observer) {
        this.nodeId = memory.store().nodeId();
        this.transport = gate.transport();
        this.clock = surroundings.monotonicClock();
        this.suspensions = surroundings.suspensions();
        this.idleStrategy = idleStrategy;
        this.failures = failures;
        this.observer = observer;
        this.node = GossipNode.create(memory, gate, random, observer, wakeup);
    }

    /** Starts the node. The first cycle is due at once. */
    void start(final long nowNs, final List<NodeAddress> seeds) {
        node.start(nowNs, seeds);
        deadlineNs = clock.nanoTime();
        lastSuccessfulCycleNs = deadlineNs;
    }

    /** Adds a task that runs in every cycle, before the protocol. */
    void addTask(final Upkeep task) {
        tasks.add(task);
    }

    /** Adds a join that is checked after every cycle until it is complete. */
    void addJoin(final JoinWatch join) {
        joins.add(join);
    }

    /**
     * Queues a command for the next cycle. Thread-safe.
     *
     * @param result fails with what the action throws, or when the run ends before the action has run
     * @param action receives the node and the time of the cycle
     */
    void submit(final CompletableFuture<?> result, final BiConsumer<GossipNode, Long> action) {
        commands.add(new Command(action, result));
        wakeup.run();
        if (isEnding) {
            failCommands();
        }
    }

    /** Makes the run end after the current cycle, or else after the next. Thread-safe. */
    void requestEnd() {
        isEndRequested = true;
        wakeup.run();
    }

    /** Returns whether {@link #end} has been called. Thread-safe. */
    boolean isEnding() {
        return isEnding;
    }

    /** Runs cycles on a dedicated thread until the run ends. */
    @Override
    public void run() {
        UserCode.run(this);
    }

    @Override
    public boolean tryStep() {
        if (isEnding) {
            return false;
        }
        final int work = cycle();
        if (!endIfRequested()) {
            idle(work);
        }
        return true;
    }

    /** Called if idling throws, or if there was not even enough memory to handle the failure of a cycle. */
    @Override
    public void onFailure(final Throwable thrown) {
        failures.onFailure(thrown);
        LockSupport.parkNanos(FAILURE_BACKOFF_NS);
    }

    private void idle(final int work) {
        // An interrupted thread would not block.
        Thread.interrupted();
        if (work == FAILED) {
            LockSupport.parkNanos(FAILURE_BACKOFF_NS);
        } else if (idleStrategy.isPresent()) {
            // A write or a command that arrived during the cycle counts as work.
            idleStrategy.get().idle(work == 0 && isWakeupPending.get() ? 1 : work);
        } else {
            // Also after a busy cycle: pending packets end the wait at once, which is cheaper than another cycle.
            transport.await(Math.min(idleNs(), MAX_SLEEP_NS));
        }
    }

    /** Runs one duty cycle without sleeping. Returns the amount of work done, or -1 if the cycle threw. */
    int cycle() {
        // Cleared first, so that a write during the cycle causes another one.
        final boolean wasWoken = isWakeupPending.getAndSet(false);
        int work = FAILED;
        try {
            work = doWork();
        } catch (final Throwable e) {
            failures.onFailure(e);
        }
        // A write on an offline node causes no work, but a thread may be waiting for it.
        if (wasWoken || work != 0) {
            observer.onProgress();
        }
        return work;
    }

    private int doWork() {
        final long nowNs = clock.nanoTime();
        cycleStartNs = nowNs;
        final long suspendedNs = suspensions.spanNs(nowNs);
        if (suspendedNs > 0) {
            node.onSuspended(suspendedNs);
        }
        int work = runCommands(nowNs);
        for (int i = 0; i < tasks.size(); i++) { // an iterator would be garbage in every cycle
            work += tasks.get(i).run(node, nowNs);
        }
        try {
            work += node.doWork(nowNs);
            transport.flush();
        } finally {
            // Joins and leaves must time out even if every cycle throws.
            completeJoins(nowNs);
            if (node.isStopped()) {
                left.complete(node.isLeaveConfirmed());
            }
        }
        deadlineNs = nextDeadlineNs();
        lastSuccessfulCycleNs = nowNs;
        observer.onCycle(nowNs);
        return work;
    }

    private int runCommands(final long nowNs) {
        int count = 0;
        for (Command command = commands.peek(); command != null; command = commands.peek()) {
            count++;
            if (commandFailure == null) {
                try {
                    command.action().accept(node, nowNs);
                } catch (final Throwable e) {
                    commandFailure = e;
                }
            }
            if (commandFailure != null) {
                // On a full heap this throws too, and the next cycle retries it without repeating the action.
                command.result().completeExceptionally(commandFailure);
                commandFailure = null;
            }
            commands.remove();
        }
        return count;
    }

    private void completeJoins(final long nowNs) {
        for (int i = joins.size() - 1; i >= 0; i--) {
            if (joins.get(i).tryComplete(node, nowNs)) {
                joins.remove(i);
            }
        }
    }

    private long nextDeadlineNs() {
        long earliestNs = node.nextDeadlineNs();
        for (int i = 0; i < tasks.size(); i++) {
            earliestNs = Math.min(earliestNs, tasks.get(i).deadlineNs());
        }
        for (int i = 0; i < joins.size(); i++) {
            earliestNs = Math.min(earliestNs, joins.get(i).deadlineNs());
        }
        return earliestNs;
    }

    /** Returns the time since the current cycle began. */
    long inCycleNs() {
        return clock.nanoTime() - cycleStartNs;
    }

    /** Returns the time until the next cycle is due, or {@link Long#MAX_VALUE} if there is no deadline. Thread-safe. */
    long idleNs() {
        if (isWakeupPending.get()) {
            return 0;
        }
        final long dueNs = deadlineNs;
        return dueNs == Long.MAX_VALUE ? Long.MAX_VALUE : Math.max(0, dueNs - clock.nanoTime());
    }

    /**
     * Returns for how long a successful cycle has been overdue, or 0. Thread-safe.
     *
     * @param hasOwnThread whether a dedicated thread runs the cycles. It wakes up regularly, whereas an invoker may sleep until the deadline.
     */
    long overdueNs(final boolean hasOwnThread) {
        final long lastNs = lastSuccessfulCycleNs;
        return hasOwnThread ? elapsedNs(lastNs) : elapsedNs(Math.max(lastNs, deadlineNs));
    }

    private long elapsedNs(final long sinceNs) {
        return sinceNs == Long.MAX_VALUE ? 0 : Math.max(0, clock.nanoTime() - sinceNs);
    }

    /** Ends the run if {@link #requestEnd} has been called, and returns whether it has. */
    boolean endIfRequested() {
        if (!isEndRequested) {
            return false;
        }
        if (!commands.isEmpty() && !isEnding) {
            // A caller that does not wait for its leave can queue it and request the end within one cycle.
            cycle();
        }
        end();
        return true;
    }

    /** Stops the node, closes the transport and fails the pending calls. Call it after the last cycle. Idempotent, and never throws. */
    void end() {
        if (isEnding) {
            return;
        }
        isEnding = true;
        // The steps are numbered because linking a lambda can fail on a full heap.
        for (int step = 0; step < END_STEPS; step++) {
            try {
                runEndStep(step);
            } catch (final Throwable e) {
                failures.onFailure(e);
            }
        }
        left.complete(false);
        ended.complete(null);
        // A waiter that onEnd woke may have checked before the run was marked as ended.
        observer.onProgress();
    }

    private void runEndStep(final int step) {
        switch (step) {
            case 0 -> {
                node.stop();
                // Stopping announces a leave that is still in progress.
                transport.flush();
            }
            case 1 -> transport.close();
            case 2 -> observer.onEnd();
            case 3 -> failCommands();
            default -> failJoins();
        }
    }

    private void failCommands() {
        for (Command command = commands.poll(); command != null; command = commands.poll()) {
            command.result().completeExceptionally(stopped());
        }
    }

    private void failJoins() {
        for (final JoinWatch join : joins) {
            join.fail(stopped());
        }
        joins.clear();
    }

    private LifecycleException stopped() {
        return new LifecycleException("the node has stopped, nodeId=" + nodeId);
    }
}
