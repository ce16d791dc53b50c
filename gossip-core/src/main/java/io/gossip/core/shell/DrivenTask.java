package io.gossip.core.shell;

import io.gossip.LifecycleException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Runs a task that may block on a node in virtual time. The task has a thread of its own, but takes turns with the host's thread, so the run
 * stays deterministic. It never calls the host itself: the host's thread makes those calls when the task waits for the node or ends.
 *
 * <p>A task that blocks on anything else keeps virtual time from passing. It is abandoned after {@value #TURN_SECONDS} seconds of real time.
 */
public final class DrivenTask extends Thread {
    private static final int TURN_SECONDS = 2;
    private static final Wait END = new Wait(() -> true, Duration.ZERO, new CompletableFuture<>());

    private final Runnable task;
    private final Queue<Runnable> deferred = new ConcurrentLinkedQueue<>();
    private final BlockingQueue<Wait> waits = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> abandoned = new CompletableFuture<>();

    private record Wait(BooleanSupplier condition, Duration timeout, CompletableFuture<Void> resume) {
        boolean isOver() {
            try {
                return condition.getAsBoolean();
            } catch (final RuntimeException | Error e) {
                // The task tests its condition again, and gets the exception then.
                return true;
            }
        }
    }

    DrivenTask(final String name, final Runnable task) {
        super(name);
        this.task = task;
        setDaemon(true);
    }

    /** Calls the host now or, on the thread of a task, at the end of that task's turn. */
    public static void callHost(final Runnable call) {
        if (!(Thread.currentThread() instanceof DrivenTask current)) {
            call.run();
        } else if (!current.abandoned.isDone()) {
            current.deferred.add(call);
        }
    }

    /** Lets virtual time pass as {@link DrivenGossiper.Host#runUntil} does, on the host's thread or that of a task. */
    static void runUntil(final DrivenGossiper.Host host, final BooleanSupplier condition, final Duration timeout) {
        if (Thread.currentThread() instanceof DrivenTask current) {
            final Wait wait = new Wait(condition, timeout, new CompletableFuture<>());
            current.waits.add(wait);
            CompletableFuture.anyOf(wait.resume, current.abandoned).join();
        } else {
            host.runUntil(condition, timeout);
        }
    }

    @Override
    public void run() {
        try {
            task.run();
        } catch (final RuntimeException | Error e) {
            // As on a real node, a failed task does not affect the leave.
        } finally {
            waits.add(END);
        }
    }

    /** Runs the task until it ends or no time is left, and returns whether it has ended. Called by the host's thread. */
    boolean drive(final DrivenGossiper.Host host, final LongSupplier remainingNs) {
        start();
        try {
            while (true) {
                final Wait wait = waits.poll(TURN_SECONDS, TimeUnit.SECONDS);
                for (int count = deferred.size(); count > 0; count--) {
                    deferred.remove().run();
                }
                final Duration remaining = Duration.ofNanos(remainingNs.getAsLong());
                if (wait == null || END.equals(wait) || remaining.isZero()) {
                    return END.equals(wait);
                }
                // Each wait takes some time, so that a polling task reaches the deadline.
                final Duration timeout = Collections.max(List.of(wait.timeout, Duration.ofMillis(1)));
                host.runUntil(wait::isOver, Collections.min(List.of(timeout, remaining)));
                wait.resume.complete(null);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            abandoned.completeExceptionally(new LifecycleException("the node has left without waiting for this task"));
            interrupt();
        }
    }
}
