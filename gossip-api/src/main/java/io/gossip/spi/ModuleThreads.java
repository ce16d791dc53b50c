package io.gossip.spi;

import io.gossip.Batch;
import io.gossip.spi.annotation.Internal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The threads that a node in a real process offers to modules. Thread-safe.
 *
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public interface ModuleThreads {
    /** Does the same as {@link io.gossip.Gossiper#durable}, but completes on a thread that the application's callbacks cannot occupy. */
    CompletableFuture<Void> durable();

    /** Does the same as {@link ModuleSupport#daemonThreads}, but the threads inherit thread-locals if the node has a thread factory. */
    ThreadFactory withApplicationContext(String name);

    /** Runs a check on the protocol thread at intervals of at least a second while the node runs, until it returns false. It must not block. */
    default void checkEverySecond(final BooleanSupplier check) {}

    /**
     * Does the same as {@link io.gossip.GossipStore#updateSelf(Consumer)}, for one caller at a time, so that a batch can depend on what it
     * reads. Listeners are notified after the lock has been released. The consumer must not block.
     */
    void updateExclusively(Consumer<Batch> writes);
}
