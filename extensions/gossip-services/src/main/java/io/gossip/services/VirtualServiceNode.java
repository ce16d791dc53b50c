package io.gossip.services;

import io.gossip.GossipStore;
import io.gossip.Messenger;
import io.gossip.StoreKey;
import io.gossip.spi.ModuleNode;
import io.gossip.spi.ModuleSupport;
import io.gossip.spi.name.ZoneRecord;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Runs service discovery on a simulated node. Such a node has no listeners, so changes are polled in virtual time. */
record VirtualServiceNode(ModuleNode node) implements ServiceNode {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    @Override
    public GossipStore store() {
        return node.store();
    }

    @Override
    public Messenger messenger() {
        return node.messenger();
    }

    @Override
    public ModuleSupport support() {
        return node;
    }

    @Override
    public RandomGenerator random() {
        return node.random();
    }

    @Override
    public String zone() {
        final GossipStore store = node.store();
        return ZoneRecord.of(
                store.nodeId(), store.value(store.nodeId(), ZoneRecord.KEY).orElse(""));
    }

    @Override
    public CompletableFuture<Void> after(final Duration delay) {
        final CompletableFuture<Void> passed = new CompletableFuture<>();
        node.runAfter(delay, () -> passed.complete(null));
        return passed;
    }

    @Override
    public CompletableFuture<Void> awaitable(final CompletableFuture<Void> delay) {
        return node.awaitable(delay);
    }

    @Override
    public Changes onChange(final StoreKey<?> key, final Runnable task) {
        final PollingSubscription subscription = new PollingSubscription(node, task);
        subscription.run();
        return subscription;
    }

    /** Only the services of a {@link io.gossip.Gossiper} drain by themselves. */
    @Override
    public void beforeLeaving(final Supplier<CompletableFuture<?>> task) {}

    /** A restarted simulated node gets a new {@link Services} object. */
    @Override
    public void onNextStart(final Runnable task) {}

    private static final class PollingSubscription implements Changes, Runnable {
        private final ModuleNode node;
        private final Runnable task;
        private boolean isClosed;

        PollingSubscription(final ModuleNode node, final Runnable task) {
            this.node = node;
            this.task = task;
        }

        @Override
        public void run() {
            if (!isClosed) {
                task.run();
                node.runAfter(POLL_INTERVAL, this);
            }
        }

        /** Counts only the changes of members. Those of values are found by polling. */
        @Override
        public long changeCount() {
            return node.store().view().changeNumber();
        }

        @Override
        public void close() {
            isClosed = true;
        }

        @Override
        public long droppedCount() {
            return 0;
        }
    }
}
