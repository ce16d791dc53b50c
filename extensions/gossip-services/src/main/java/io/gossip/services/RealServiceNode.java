package io.gossip.services;

import io.gossip.GossipStore;
import io.gossip.Gossiper;
import io.gossip.Messenger;
import io.gossip.StoreKey;
import io.gossip.Subscription;
import io.gossip.spi.ModuleSupport;
import io.gossip.spi.name.ZoneRecord;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** Runs service discovery on a {@link Gossiper} in real time. It relies on listeners and starts no thread. */
record RealServiceNode(Gossiper node) implements ServiceNode {
    @Override
    public GossipStore store() {
        return node;
    }

    @Override
    public Messenger messenger() {
        return node.messenger();
    }

    @Override
    public ModuleSupport support() {
        return node.moduleSupport();
    }

    @Override
    public RandomGenerator random() {
        return ThreadLocalRandom.current();
    }

    @Override
    public String zone() {
        return ZoneRecord.of(node.nodeId(), node.moduleSupport().zone());
    }

    @Override
    public CompletableFuture<Void> after(final Duration delay) {
        return new CompletableFuture<Void>().completeOnTimeout(null, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public Subscription onChange(final StoreKey<?> key, final Runnable task) {
        // A suspicion changes no value, so membership events are needed as well.
        final Subscription values = node.watch(StoreKey.bytes(key.name()), all -> task.run());
        final Subscription members = node.subscribe(event -> task.run());
        return new Subscription() {
            @Override
            public void close() {
                values.close();
                members.close();
            }

            @Override
            public long droppedCount() {
                return values.droppedCount() + members.droppedCount();
            }
        };
    }

    @Override
    public void beforeLeaving(final Runnable task) {
        node.moduleSupport().beforeLeaving(task);
    }

    @Override
    public void onNextStart(final Runnable task) {
        RestartListener.register(node, task);
    }
}
