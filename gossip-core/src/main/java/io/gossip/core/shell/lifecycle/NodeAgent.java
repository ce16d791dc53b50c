package io.gossip.core.shell.lifecycle;

import io.gossip.LifecycleException;
import io.gossip.core.node.GossipNode;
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
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;

/**
 * The duty cycle of one run of a node: commands of other threads, the node, then sleep until a packet, a command or the
 * next deadline. One thread at a time, the protocol thread.
 *
 * <p>Guarantees: a command handed over ends, by its answer or by what was thrown; what a command began, and what is waited
 * for, ends at the latest with the run; {@link #farewell} and {@link #ended} complete in any case. Neither an interrupt nor
 * anything that is thrown ends the run, only {@link #requestEnd} does. Assumption: {@link #end} is called by whoever drives it,
 * after the last cycle.
 */
public final class NodeAgent implements Runnable, UserCode.Steps {
    /** An upper bound of a sleep, against a clock that is not as monotonic as it should be. */
    private static final long MAX_SLEEP_NS = 1_000_000_000L;
    /** After a cycle that threw, lest one that throws always takes a whole core. */
    private static final long PAUSE_NS = 10_000_000L;

    private static final int FAILED = -1;
    private static final int END_STEPS = 5;

    private final GossipNode node;
    private final Transport transport;
    private final NanoClock clock;
    private final Suspensions suspensions;
    private long cycleNs;
    private final Doorbell doorbell;
    private final CountedFailures failures;
    private final Effects effects;
    private final Queue<Command> commands = new ConcurrentLinkedQueue<>();
    private final List<Upkeep> upkeep = new ArrayList<>();
    private final List<JoinWatch> watches = new ArrayList<>();
    /** Empty if the thread blocks in the transport. */
    private Optional<IdleStrategy> idleStrategy = Optional.empty();
    /** What the first command threw, until it has been told. */
    private Throwable failureOfFirst;

    /** Completes with true when the members have confirmed the node's leave, and with false when it ended without that. */
    final CompletableFuture<Boolean> farewell = new CompletableFuture<>();
    /** Completes when nothing of this run moves any more. */
    final CompletableFuture<Void> ended = new CompletableFuture<>();

    private volatile long dueNs;
    /** Begin of the last cycle that did not throw. */
    private volatile long turnedNs;

    private volatile boolean isEndRequested;
    private volatile boolean isOver;

    /**
     * Something another thread wants.
     *
     * @param action run on the protocol thread, once
     * @param result failed with what the action throws, or when it was not run
     */
    private record Command(BiConsumer<GossipNode, Long> action, CompletableFuture<?> result) {}

    /** What others are told, on the protocol thread. */
    interface Effects {
        /**
         * A cycle is over, whatever it did.
         *
         * @param nowNs when it began
         */
        void onCycle(long nowNs);

        /** A cycle did something, or there was something to be seen by it, or the run has ended. */
        void onProgress();

        /** Nothing of this run moves any more; once. */
        void onEnd();
    }

    /** @param effects told of what comes of it */
    NodeAgent(
            final GossipNode node,
            final Transport transport,
            final Surroundings surroundings,
            final Doorbell doorbell,
            final CountedFailures failures,
            final Effects effects) {
        this.node = node;
        this.transport = transport;
        this.clock = surroundings.monotonicClock();
        this.suspensions = surroundings.suspensions();
        this.doorbell = doorbell;
        this.failures = failures;
        this.effects = effects;
        this.dueNs = clock.nanoTime();
        this.turnedNs = dueNs;
    }

    /**
     * Has something done on the protocol thread. Any thread.
     *
     * @param result failed with what the action throws; on the calling thread when it comes too late
     */
    void submit(final CompletableFuture<?> result, final BiConsumer<GossipNode, Long> action) {
        commands.add(new Command(action, result));
        doorbell.run();
        if (isOver) {
            failCommands();
        }
    }

    /** The run ends with the cycle under way, or else the next. Any thread, the protocol thread too. */
    void requestEnd() {
        isEndRequested = true;
        doorbell.run();
    }

    boolean isEndRequested() {
        return isEndRequested;
    }

    /** @return whether the run has ended; any thread */
    boolean isOver() {
        return isOver;
    }

    /** Is done before each cycle from now on. Before the first. */
    void add(final Upkeep task) {
        upkeep.add(task);
    }

    /** Makes the thread poll, and pause as the strategy decides, instead of blocking in the transport. Before the first cycle. */
    void pollWith(final IdleStrategy strategy) {
        idleStrategy = Optional.of(strategy);
    }

    /** Completes with the next cycle that finds it done. Protocol thread, or before the first cycle. */
    void watch(final JoinWatch watch) {
        watches.add(watch);
    }

    /** On a thread of its own: works, and sleeps when idle, until it is asked to end. */
    @Override
    public void run() {
        UserCode.run(this);
    }

    @Override
    public boolean tryStep() {
        if (isOver) {
            return false;
        }
        final int work = cycle();
        if (isEndRequested) {
            end();
        } else {
            rest(work);
        }
        return true;
    }

    /** Of a transport that waits, or there was no memory even to handle what a cycle threw. */
    @Override
    public void onFailure(final Throwable thrown) {
        failures.onFailure(thrown);
        LockSupport.parkNanos(PAUSE_NS);
    }

    private void rest(final int work) {
        // Interrupts mean nothing here, and an interrupted thread would not wait.
        Thread.interrupted();
        if (work == FAILED) {
            LockSupport.parkNanos(PAUSE_NS);
        } else if (idleStrategy.isPresent()) {
            // A write or a command that has arrived during the cycle is work.
            idleStrategy.get().idle(work == 0 && doorbell.isRung() ? 1 : work);
        } else {
            // After some work, too: what waits ends the wait at once, and costs less to find so than by another cycle.
            transport.await(Math.min(idleNs(), MAX_SLEEP_NS));
        }
    }

    /** @return things done, 0 when idle, negative when it failed; does not sleep, does not throw */
    int cycle() {
        final boolean wasRung = doorbell.answer();
        int work = FAILED;
        try {
            work = unguardedCycle();
        } catch (final Throwable e) {
            failures.onFailure(e);
        }
        // Not all that is seen is work: nobody else is told what this node writes while it takes no part.
        if (wasRung || work != 0) {
            effects.onProgress();
        }
        return work;
    }

    private int unguardedCycle() {
        final long nowNs = clock.nanoTime();
        cycleNs = nowNs;
        final long suspendedNs = suspensions.spanNs(nowNs);
        if (suspendedNs > 0) {
            node.onSuspended(suspendedNs);
        }
        int work = runCommands(nowNs);
        for (int i = 0; i < upkeep.size(); i++) { // an iterator would be garbage in every cycle
            work += upkeep.get(i).run(node, nowNs);
        }
        try {
            work += node.doWork(nowNs);
            transport.flush();
        } finally {
            // Those who wait have their time, whatever becomes of the cycle.
            completeWatches(nowNs);
            if (node.isStopped()) {
                farewell.complete(node.isLeaveConfirmed());
            }
        }
        dueNs = nextDueNs();
        turnedNs = nowNs;
        effects.onCycle(nowNs);
        return work;
    }

    private int runCommands(final long nowNs) {
        int count = 0;
        for (Command first = commands.peek(); first != null; first = commands.peek()) {
            count++;
            if (failureOfFirst == null) {
                failureOfFirst = failureOf(first, nowNs);
            }
            if (failureOfFirst != null) {
                // May throw when there is no memory at all. Then it is told with the next cycle: it is the first until
                // then.
                first.result().completeExceptionally(failureOfFirst);
                failureOfFirst = null;
            }
            commands.remove();
        }
        return count;
    }

    private Throwable failureOf(final Command command, final long nowNs) {
        try {
            command.action().accept(node, nowNs);
            return null;
        } catch (final Throwable e) {
            return e;
        }
    }

    private void completeWatches(final long nowNs) {
        for (int i = watches.size() - 1; i >= 0; i--) {
            if (watches.get(i).tryComplete(node, nowNs)) {
                watches.remove(i);
            }
        }
    }

    private long nextDueNs() {
        long earliestNs = node.nextDeadlineNs();
        for (int i = 0; i < upkeep.size(); i++) {
            earliestNs = Math.min(earliestNs, upkeep.get(i).deadlineNs());
        }
        for (int i = 0; i < watches.size(); i++) {
            earliestNs = Math.min(earliestNs, watches.get(i).deadlineNs());
        }
        return earliestNs;
    }

    /** @return time since the cycle under way began; in a cycle */
    long inCycleNs() {
        return clock.nanoTime() - cycleNs;
    }

    /** @return how long nothing is due, as of the last cycle; 0 when something is, or waits. Any thread */
    public long idleNs() {
        if (doorbell.isRung()) {
            return 0;
        }
        final long due = dueNs;
        return due == Long.MAX_VALUE ? Long.MAX_VALUE : Math.max(0, due - clock.nanoTime());
    }

    /**
     * @param isOwnThread whether its thread wakes up in between, and does not sleep until something is due
     * @return for how long there should have been another cycle that does not throw, 0 when there need not be one yet; any thread
     */
    long overdueNs(final boolean isOwnThread) {
        final long turned = turnedNs;
        final long due = dueNs;
        if (!isOwnThread && due == Long.MAX_VALUE) {
            return 0;
        }
        return Math.max(0, clock.nanoTime() - (isOwnThread ? turned : Math.max(turned, due)));
    }

    /** The run is over, for good. Whoever drives it, once it does nothing else any more; idempotent, does not throw. */
    void end() {
        if (isOver) {
            return;
        }
        isOver = true;
        for (int step = 0; step < END_STEPS; step++) {
            try {
                end(step);
            } catch (final Throwable e) {
                failures.onFailure(e);
            }
        }
        farewell.complete(false);
        ended.complete(null);
        // Who was woken by the end itself may have looked before this, and would wait on.
        effects.onProgress();
    }

    /** What one step throws keeps nobody waiting, and no socket open. */
    private void end(final int step) {
        switch (step) {
            case 0 -> {
                node.stop();
                // A leave that is cut short is announced by the stop.
                transport.flush();
            }
            case 1 -> transport.close();
            case 2 -> effects.onEnd();
            case 3 -> failCommands();
            default -> failWatches();
        }
    }

    private void failCommands() {
        for (Command command = commands.poll(); command != null; command = commands.poll()) {
            command.result().completeExceptionally(stopped());
        }
    }

    private void failWatches() {
        watches.forEach(watch -> watch.fail(stopped()));
        watches.clear();
    }

    private LifecycleException stopped() {
        return new LifecycleException(
                "the node has stopped, nodeId=" + node.config().nodeId());
    }
}
