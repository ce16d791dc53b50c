package io.gossip.core.messenger.event;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.management.ThreadMXBean;
import io.gossip.Generation;
import io.gossip.Message;
import io.gossip.MessageListener;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.Subscription;
import io.gossip.Topic;
import io.gossip.core.callback.ListenerScheduler;
import io.gossip.core.counters.NodeCounters;
import io.gossip.store.ChunkBuffer;
import io.gossip.store.KeyedHash;
import io.gossip.store.OwnerDigest;
import io.gossip.store.OwnerStore;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** The cost of subscriptions, and the delivery to a slow listener. */
class TopicDispatcherTest {
    private static final NodeId SELF = NodeId.of("a");
    private static final Topic<Long> TOPIC = Topic.int64("count");
    private static final StoreKey<Long> KEY = StoreKey.int64("k");
    private static final int SLOTS = 64;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final OwnerStore store =
            OwnerStore.create(SELF, new Generation(1, 7), KeyedHash.of("orders", "v1"), StoreLimits.defaults(), 3);
    private final ListenerScheduler scheduler = new ListenerScheduler(new NodeCounters());
    private final TopicDispatcher dispatcher =
            new TopicDispatcher(store.self(), store.reader(), scheduler, 10, shown -> true, () -> {});

    TopicDispatcherTest() {
        store.self().events().open(SLOTS, 1 << 20, Duration.ofSeconds(3));
    }

    private void publish(final long value) {
        store.self().publish(TOPIC, value);
        store.self().events().release(value);
        dispatcher.deliverOwn(value);
    }

    private long bytesForPlainWrites(final int count) {
        final long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < count; i++) {
            dispatcher.read(SELF);
            dispatcher.deliver();
        }
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void shouldCostNothingWhileNothingIsPublished() {
        for (int i = 0; i < 100; i++) {
            dispatcher.subscribe(TopicFilter.of(Topic.int64("t" + i)), message -> {}, false);
        }
        for (long i = 1; i <= SLOTS; i++) {
            publish(i);
        }
        long fewest = Long.MAX_VALUE;
        for (int round = 0; round < 20 && fewest > 0; round++) {
            store.self().put(KEY, (long) round);
            fewest = Math.min(fewest, bytesForPlainWrites(100));
        }
        assertEquals(0, fewest);
    }

    @Test
    void shouldReportUncertainEventsAsMissedWhenTheirPublisherIsDeclaredLater() {
        final AtomicBoolean isDeclared = new AtomicBoolean();
        final KeyedHash hash = store.hash();
        final OwnerStore joiner =
                OwnerStore.create(NodeId.of("b"), new Generation(1, 8), hash, StoreLimits.defaults(), 3);
        final TopicDispatcher receiver =
                new TopicDispatcher(joiner.self(), joiner.reader(), scheduler, 10, shown -> isDeclared.get(), () -> {});
        final Subscription subscription = receiver.subscribe(TopicFilter.of(TOPIC), message -> {}, false);
        publish(1);
        publish(2);
        final OwnerDigest digest = new OwnerDigest();
        final ChunkBuffer delta = ChunkBuffer.unlimited();
        joiner.replica().hold(SELF);
        joiner.replica().digest(hash.of(SELF), digest);
        store.replica().cut(digest, delta);
        joiner.replica().merge(delta);
        receiver.release(SELF, receiver.holdOrNull(SELF), OptionalLong.empty());
        receiver.deliver();
        assertEquals(0, subscription.droppedCount());

        isDeclared.set(true);
        receiver.read(SELF);
        receiver.deliver();
        assertEquals(2, subscription.droppedCount());
    }

    @Test
    void shouldCountEachEventOnceWhenSeveralThreadsWrite() {
        final AtomicBoolean isDone = new AtomicBoolean();
        final CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            while (!isDone.get()) {
                dispatcher.deliverOwn(store.self().events().last());
            }
        });
        try {
            for (long i = 1; i <= 50_000; i++) {
                publish(i);
            }
        } finally {
            isDone.set(true);
        }
        writer.join();
        assertEquals(50_000, scheduler.counters().value(NodeCounter.EVENTS_PUBLISHED));
    }

    @Test
    void shouldTellASlowListenerAllThatFitsAndCountTheRest() {
        final Queue<Runnable> later = new ArrayDeque<>();
        scheduler.runOn(later::add, failure -> {});
        final List<Long> heard = new ArrayList<>();
        final List<Long> missed = new ArrayList<>();
        final Subscription subscription = dispatcher.subscribe(
                TopicFilter.of(TOPIC),
                new MessageListener<>() {
                    @Override
                    public void onMessage(final Message<Long> message) {
                        heard.add(message.value());
                    }

                    @Override
                    public void onMissed(final NodeId from, final long atMost) {
                        missed.add(atMost);
                    }
                },
                false);
        final long published = 100_000;
        for (long i = 1; i <= published; i++) {
            publish(i);
        }
        while (!later.isEmpty()) {
            later.remove().run();
        }
        assertEquals(published, heard.size() + missed.get(0));
        assertEquals(heard.size(), heard.get(heard.size() - 1), "the first ones, in their order");
        assertEquals(1, missed.size());
        assertEquals(missed.get(0), subscription.droppedCount());
        publish(published + 1);
        later.remove().run();
        assertEquals(published + 1, heard.get(heard.size() - 1));
    }
}
