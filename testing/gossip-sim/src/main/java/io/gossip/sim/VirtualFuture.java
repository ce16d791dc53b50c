package io.gossip.sim;

import io.gossip.Gossiper;
import io.gossip.core.shell.DrivenTask;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The future of a delay on a simulated node, or a stage that depends on it. On the thread that runs the cluster, and in a task that
 * precedes a leave, waiting advances virtual time. Other threads just block. Time advances only until the delay is over, so an
 * asynchronous stage cannot affect the run.
 */
final class VirtualFuture<T> extends CompletableFuture<T> {
    /** Twice the longest drain time. Only a paused node takes longer. */
    private static final Duration MAX_WAIT = Duration.ofHours(2);

    private record Delay(VirtualCluster cluster, VirtualNode node, Gossiper process, CompletableFuture<Void> end) {
        void await(final long timeoutNs) {
            process.await(store -> end.isDone(), Duration.ofNanos(timeoutNs));
            if (!node.isRunning() || !node.gossiper().equals(process)) {
                // The timer has ended with its process.
                end.complete(null);
            }
        }
    }

    private final Delay delay;

    private VirtualFuture(final Delay delay) {
        this.delay = delay;
    }

    static CompletableFuture<Void> of(
            final VirtualCluster cluster, final VirtualNode node, final CompletableFuture<Void> end) {
        final VirtualFuture<Void> start = new VirtualFuture<>(new Delay(cluster, node, node.gossiper(), end));
        start.complete(null);
        return start.thenCompose(_ -> end);
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new VirtualFuture<>(delay);
    }

    @Override
    public T join() {
        advanceToEnd();
        return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        advanceToEnd();
        return super.get();
    }

    @Override
    public T get(final long timeout, final TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        final long timeoutNs = Math.min(unit.toNanos(timeout), MAX_WAIT.toNanos());
        return super.get(timeoutNs > 0 && timesOut(timeoutNs) ? 0 : timeout, unit);
    }

    private void advanceToEnd() {
        if (timesOut(MAX_WAIT.toNanos())) {
            throw delay.cluster.failure(
                    "a future has not completed, nodeId=" + delay.node.id() + " waited=" + MAX_WAIT
                            + "; resume the node before you wait",
                    null);
        }
    }

    /** Advances virtual time if this thread may, and returns whether the whole timeout has passed in vain. */
    private boolean timesOut(final long timeoutNs) {
        if (isDone() || delay.end.isDone()) {
            return false;
        }
        if (Thread.currentThread() instanceof DrivenTask) {
            delay.await(timeoutNs);
        } else if (!delay.cluster.tryDrive(() -> delay.await(timeoutNs))) {
            return false;
        }
        return !isDone() && !delay.end.isDone();
    }
}
