package io.gossip.duties;

import io.gossip.GossipStore;
import io.gossip.Gossiper;
import io.gossip.LifecycleException;
import io.gossip.Messenger;
import io.gossip.NodeHealth;
import io.gossip.StoreKey;
import io.gossip.Subscription;
import io.gossip.spi.ModuleNode;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** A node in earnest as its duties see it: one thread for them, and more for the user's code while it runs. */
final class NodeThread implements ModuleNode, AutoCloseable {
    private static final int IDLE_SECONDS = 5;
    private static final Duration RETRY = Duration.ofMillis(100);

    private final Gossiper node;
    private final ScheduledThreadPoolExecutor own;
    private final ThreadPoolExecutor aside;
    /** From the system's entropy: no other process draws the same. */
    private final RandomGenerator random = new SplittableRandom(new SecureRandom().nextLong());

    NodeThread(final Gossiper node) {
        this(node, task -> thread(node, task, "-duty"));
    }

    /** @param threads make those for the user's code */
    NodeThread(final Gossiper node, final ThreadFactory threads) {
        this.node = node;
        this.own = new ScheduledThreadPoolExecutor(1, task -> thread(node, task, "-duties"));
        this.aside = new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), threads);
        own.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    private static Thread thread(final Gossiper node, final Runnable task, final String suffix) {
        final Thread thread = new Thread(task, "gossip-" + node.nodeId() + suffix);
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public GossipStore store() {
        return node;
    }

    @Override
    public Messenger messenger() {
        return node.messenger();
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long suspendedTimeNs() {
        return node.moduleSupport().suspendedTimeNs();
    }

    @Override
    public boolean isOnlooker() {
        return node.moduleSupport().isOnlooker();
    }

    @Override
    public long epochMs() {
        return System.currentTimeMillis();
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public CompletableFuture<Void> durable() {
        return node.configuration().durableDirectory().isPresent()
                ? node.durable()
                : CompletableFuture.completedFuture(null);
    }

    @Override
    public void runAfter(final Duration delay, final Runnable task) {
        try {
            final Object unused = own.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (final RejectedExecutionException e) {
            throw new LifecycleException("these duties are closed, nodeId=" + node.nodeId());
        }
    }

    @Override
    public Subscription onNews(final StoreKey<?> key, final Runnable task) {
        return node.subscribe(event -> task.run(), key);
    }

    /** Later, when there is no thread to be had now: a part whose call never ends has nobody at work. */
    @Override
    public void runAside(final Runnable task) {
        try {
            aside.execute(task);
        } catch (final OutOfMemoryError e) {
            runAfter(RETRY, () -> runAside(task));
        }
    }

    @Override
    public void reportProblems(final String source, final List<NodeHealth.Problem> problems) {
        node.moduleSupport().reportProblems(source, problems);
    }

    /** What waits is dropped; the user's code that runs is let finish. */
    @Override
    public void close() {
        own.shutdown();
        aside.shutdown();
    }
}
