package io.gossip.duties;

import io.gossip.GossipListener;
import io.gossip.GossipStore;
import io.gossip.Gossiper;
import io.gossip.LifecycleException;
import io.gossip.Messenger;
import io.gossip.StoreKey;
import io.gossip.Subscription;
import io.gossip.spi.ForwardingModuleSupport;
import io.gossip.spi.ModuleListener;
import io.gossip.spi.ModuleNode;
import io.gossip.spi.ModuleSupport;
import io.gossip.spi.ModuleThreads;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** Adapts a real node for the duties: one thread runs the lease protocol, and a pool runs the application's callbacks. */
final class ThreadedModuleNode extends ForwardingModuleSupport implements ModuleNode, AutoCloseable {
    private static final int IDLE_SECONDS = 5;
    private static final Duration RETRY = Duration.ofMillis(100);

    private final Gossiper node;
    private final ScheduledThreadPoolExecutor protocol;
    private final ThreadPoolExecutor callbacks;
    /** Seeded from the entropy of the system, so that no other process draws the same id. */
    private final RandomGenerator random = new SplittableRandom(new SecureRandom().nextLong());

    private long taskCount;
    private volatile long runningTask;

    ThreadedModuleNode(final Gossiper node) {
        this(node, threads(node, "-duty"));
    }

    /** The factory creates the threads for the application's callbacks. */
    ThreadedModuleNode(final Gossiper node, final ThreadFactory threads) {
        this.node = node;
        this.protocol = new ScheduledThreadPoolExecutor(1, threads(node, "-duties"));
        this.callbacks = new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), threads);
        protocol.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    private static ThreadFactory threads(final Gossiper node, final String suffix) {
        final String name = "gossip-" + node.nodeId() + suffix;
        return node.moduleSupport()
                .moduleThreads()
                .map(threads -> threads.withApplicationContext(name))
                .orElseGet(() -> node.moduleSupport().daemonThreads(name));
    }

    @Override
    protected ModuleSupport support() {
        return node.moduleSupport();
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
                ? moduleThreads().map(ModuleThreads::durable).orElseGet(node::durable)
                : CompletableFuture.completedFuture(null);
    }

    @Override
    public void runAfter(final Duration delay, final Runnable task) {
        try {
            final Object _ = protocol.schedule(() -> runNumbered(task), delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (final RejectedExecutionException e) {
            throw new LifecycleException("this Duties instance is closed, nodeId=" + node.nodeId());
        }
    }

    private void runNumbered(final Runnable task) {
        runningTask = ++taskCount;
        try {
            task.run();
        } finally {
            runningTask = 0;
        }
    }

    /** Returns the number of the task that the thread of the lease protocol is running, or 0 if it is idle. */
    long runningTask() {
        return runningTask;
    }

    /** Returns whether this instance is closed and its last task has returned. */
    boolean hasEnded() {
        return protocol.isTerminated();
    }

    @Override
    public Subscription onNews(final StoreKey<?> key, final Runnable task) {
        return node.subscribe((GossipListener & ModuleListener) event -> task.run(), key);
    }

    /** Retries if no thread can be created now, because a dropped callback would leave its shard held but idle. */
    @Override
    public void runAside(final Runnable task) {
        try {
            callbacks.execute(task);
        } catch (final OutOfMemoryError e) {
            runAfter(RETRY, () -> runAside(task));
        } catch (final RejectedExecutionException e) {
            // Closed. The last notifications are still owed to the application.
            threads(node, "-duty").newThread(task).start();
        }
    }

    /** Lets the thread of the lease protocol end whenever no task is scheduled. A later task, such as an unlock, starts a new one. */
    void endThreadWhenIdle() {
        protocol.setKeepAliveTime(1, TimeUnit.SECONDS);
        protocol.allowCoreThreadTimeOut(true);
    }

    /** Drops the timers. Callbacks that are running may finish. */
    @Override
    public void close() {
        protocol.shutdown();
        callbacks.shutdown();
    }
}
