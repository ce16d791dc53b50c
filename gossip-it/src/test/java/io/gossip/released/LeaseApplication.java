package io.gossip.released;

import io.gossip.spi.ModuleNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** An application of gossip-duties, seen through types that the present build shares with a release. */
public interface LeaseApplication {
    /** Starts to take part, with {@code n0} to {@code n2} as the voters. */
    default void start(final ModuleNode node) {
        start(node, "n[0-2]");
    }

    /** Starts to take part with the given voters. */
    void start(ModuleNode node, String voters);

    /** Offers a share of the shards of the duty {@code work}. */
    void offer(int shards);

    /** Makes one attempt to acquire a lock, and completes with whether it succeeded. */
    CompletableFuture<Boolean> lock(String name, Duration atMost, Duration atLeast);

    /** Waits in the queue of a lock, and completes when the wait ends. The third release cannot wait. */
    CompletableFuture<?> waitFor(String name, Duration timeout);

    /** Releases all locks. */
    void unlock();

    /** Returns the leases that are valid now, as {@code NAME/SHARD}. */
    List<String> held();

    /** Shuts down gracefully. */
    void close();
}
