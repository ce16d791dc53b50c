package io.gossip.duties;

import io.gossip.LifecycleException;
import io.gossip.spi.ModuleNode;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Runs tasks one at a time on the node's module thread, followed by a duty cycle. Tasks that arrive together share one cycle. */
final class AgentLoop {
    private static final long SHORTEST_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long RECOVERY_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ModuleNode node;
    private final DutyLog log;
    private final LongSupplier cycle;
    private final long originNs;
    private long timerNs = Long.MAX_VALUE;
    private boolean isCycleQueued;

    /** The cycle returns when it is due again, on the clock of {@link #nowNs}. */
    AgentLoop(final ModuleNode node, final DutyLog log, final LongSupplier cycle) {
        this.node = node;
        this.log = log;
        this.cycle = cycle;
        this.originNs = node.nanoTime() + node.suspendedTimeNs();
    }

    /** Returns the holder's time, which includes the time for which the machine was suspended. Thread-safe. */
    long nowNs() {
        // In this order, so that a suspension between the two readings counts.
        return node.nanoTime() + node.suspendedTimeNs() - originNs;
    }

    /**
     * Queues a task. Thread-safe.
     *
     * @throws LifecycleException if the loop has ended
     */
    void execute(final Runnable task) {
        node.runAfter(Duration.ZERO, () -> {
            try {
                task.run();
            } catch (final RuntimeException | Error e) {
                log.onCycleFailure(e);
            }
            if (!isCycleQueued) {
                isCycleQueued = trySchedule(0, () -> {
                    isCycleQueued = false;
                    runCycle();
                });
            }
        });
    }

    /** Queues a task, and returns false if the loop has ended. Thread-safe. */
    boolean tryExecute(final Runnable task) {
        try {
            execute(task);
            return true;
        } catch (final LifecycleException e) {
            return false;
        }
    }

    /** A failure, such as a brief lack of memory, must not end the renewals. */
    private void runCycle() {
        try {
            setTimer(cycle.getAsLong());
        } catch (final RuntimeException | Error e) {
            setTimer(nowNs() + RECOVERY_DELAY_NS);
            log.onCycleFailure(e);
        }
    }

    private void setTimer(final long dueNs) {
        final long nowNs = nowNs();
        final long atNs = Math.max(dueNs, nowNs + SHORTEST_DELAY_NS);
        if (atNs < timerNs
                && trySchedule(atNs - nowNs, () -> {
                    if (timerNs == atNs) {
                        timerNs = Long.MAX_VALUE;
                        runCycle();
                    }
                })) {
            timerNs = atNs;
        }
    }

    private boolean trySchedule(final long delayNs, final Runnable task) {
        try {
            node.runAfter(Duration.ofNanos(delayNs), task);
            return true;
        } catch (final LifecycleException e) {
            return false;
        }
    }
}
