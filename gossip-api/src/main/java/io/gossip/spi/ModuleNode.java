package io.gossip.spi;

import io.gossip.GossipStore;
import io.gossip.Messenger;
import io.gossip.StoreKey;
import io.gossip.Subscription;
import io.gossip.spi.annotation.Internal;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * The runtime of an extension module: the node, clocks and a scheduler. A module that uses no other clock or thread runs unchanged in
 * virtual time, because the simulator's {@code VirtualNode} implements this interface.
 */
public interface ModuleNode extends ModuleSupport {
    /** {@return the node's store} */
    GossipStore store();

    /** {@return the node's messenger} */
    Messenger messenger();

    /** {@return the monotonic clock, as {@link System#nanoTime}; it may stop while the machine is suspended} */
    long nanoTime();

    /** {@return the wall clock in epoch milliseconds, which may jump} */
    long epochMs();

    /** {@return a generator that is seeded differently on each member; use it only in tasks of {@link #runAfter}} */
    RandomGenerator random();

    /** {@return a future that completes when the module's writes are durable, or at once if the node has no durable storage} */
    CompletableFuture<Void> durable();

    /**
     * Schedules a task. Tasks run serially, and none runs after the process has ended.
     *
     * @param delay the delay; with zero, the task runs as soon as possible after this method returns
     * @param task must not block
     * @throws io.gossip.InvalidValueException if an argument is null or the delay is negative
     */
    void runAfter(Duration delay, Runnable task);

    /**
     * Notifies the module when the membership or a peer's value of a key changes. This node's own writes cause no notification.
     *
     * @param key the key to watch
     * @param task must do nothing but call {@link #runAfter}
     * @return the subscription
     * @throws io.gossip.InvalidValueException if an argument is null
     * @throws io.gossip.LifecycleException if the node is closed
     */
    Subscription onNews(StoreKey<?> key, Runnable task);

    /**
     * Runs a task that may block, such as application code. On a real node such tasks run concurrently.
     *
     * @param task must handle its own exceptions
     */
    void runAside(Runnable task);

    /**
     * Returns a future of the same delay for the application. In virtual time, waiting for it advances that time.
     *
     * @param delay completes within about an hour of this node's time, unless the process ends
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
    default CompletableFuture<Void> awaitable(final CompletableFuture<Void> delay) {
        return delay;
    }
}
