package io.gossip.core.messenger.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.StoreLimits;
import io.gossip.Subscription;
import io.gossip.Topic;
import io.gossip.core.callback.ListenerScheduler;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.fixture.Tripwire;
import io.gossip.store.KeyedHash;
import io.gossip.store.OwnerStore;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** Which subscriptions a message reaches, and in which order. */
class TopicRoutingTest {
    private static final NodeId SELF = NodeId.of("a");
    private static final Topic<String> ORDERS = Topic.utf8("orders");
    private static final Topic<String> PRICES = Topic.utf8("prices");

    private final OwnerStore store =
            OwnerStore.create(SELF, new Generation(1, 7), KeyedHash.of("shop", "v1"), StoreLimits.defaults(), 3);
    private final ListenerScheduler scheduler = new ListenerScheduler(new NodeCounters());
    private final TopicDispatcher dispatcher =
            new TopicDispatcher(store.self(), store.reader(), scheduler, 10, shown -> true, () -> {});
    private final List<String> calls = new ArrayList<>();

    TopicRoutingTest() {
        store.self().events().open(64, 1 << 20, Duration.ofSeconds(3));
    }

    private Subscription subscribe(final TopicFilter<?> filter, final String name) {
        return dispatcher.subscribe(filter, message -> calls.add(name), false);
    }

    private void publish(final Topic<String> topic, final String value) {
        store.self().events().release(dispatcher.publish(topic, value));
    }

    /** Takes the path of a peer's event, up to the end of the duty cycle. */
    private void receive(final Topic<String> topic) {
        store.self().publish(topic, "");
        dispatcher.read(SELF);
    }

    private void tell(final Topic<String> topic) {
        dispatcher.onDirectMessage(SELF, topic.name().getBytes(StandardCharsets.UTF_8), new byte[0]);
    }

    @Test
    void shouldNotVisitTheSubscriptionsOfOtherTopics() {
        final Subscription other = subscribe(TopicFilter.of(PRICES), "prices");
        subscribe(TopicFilter.of(ORDERS), "orders");
        Tripwire.assertUnvisited(
                () -> {
                    publish(ORDERS, "");
                    receive(ORDERS);
                    dispatcher.deliver();
                    tell(ORDERS);
                    assertTrue(dispatcher.areListenersKeepingUp());
                },
                other);
        assertEquals(List.of("orders", "orders", "orders"), calls);
    }

    @Test
    void shouldCallTheListenersInTheOrderOfSubscription() {
        subscribe(TopicFilter.of(PRICES), "prices");
        subscribe(TopicFilter.of(ORDERS), "first");
        subscribe(TopicFilter.all(), "all");
        subscribe(TopicFilter.of(ORDERS), "last");
        tell(ORDERS);
        assertEquals(List.of("first", "all", "last"), calls);

        calls.clear();
        receive(ORDERS);
        receive(PRICES);
        dispatcher.deliver();
        assertEquals(List.of("prices", "first", "all", "all", "last"), calls);
    }

    @Test
    void shouldNotDeliverAnEventThatWasReadBeforeTheSubscription() {
        subscribe(TopicFilter.of(ORDERS), "early");
        receive(ORDERS);
        subscribe(TopicFilter.of(ORDERS), "late");
        dispatcher.deliver();
        assertEquals(List.of("early"), calls);
    }

    @Test
    void shouldNeitherLoseNorRepeatAnEventWhenItsDeliveryFailsHalfway() {
        subscribe(TopicFilter.of(ORDERS), "first");
        final Subscription second = subscribe(TopicFilter.of(ORDERS), "second");
        receive(ORDERS);
        // The failure stands for a lack of memory.
        assertThrows(NullPointerException.class, () -> Tripwire.assertUnvisited(dispatcher::deliver, second));
        dispatcher.deliver();
        assertEquals(List.of("first", "second"), calls);
    }

    @Test
    void shouldReportAGapToTheSubscriptionsOfAllTopics() {
        final Subscription other = subscribe(TopicFilter.of(PRICES), "prices");
        for (int i = 0; i < 65; i++) {
            store.self().events().release(store.self().publish(ORDERS, ""));
        }
        dispatcher.read(SELF);
        dispatcher.deliver();
        assertTrue(other.droppedCount() > 0);
        assertEquals(List.of(), calls);
    }

    @Test
    void shouldKeepTheOtherSubscriptionsOfATopicWhenOneCloses() {
        final Subscription first = subscribe(TopicFilter.of(ORDERS), "first");
        final Subscription second = subscribe(TopicFilter.of(ORDERS), "second");
        first.close();
        first.close();
        publish(ORDERS, "");
        assertEquals(List.of("second"), calls);
        second.close();
        assertFalse(dispatcher.isListening());
    }

    @Test
    void shouldCountAListenerAsLaggingUntilItCatchesUpOrCloses() {
        final Queue<Runnable> tasks = new ArrayDeque<>();
        scheduler.runOn(tasks::add, failure -> {});
        subscribe(TopicFilter.of(ORDERS), "orders");
        final Subscription prices = subscribe(TopicFilter.of(PRICES), "prices");
        for (int i = 0; i < 10; i++) {
            publish(ORDERS, "x".repeat(30_000));
            publish(PRICES, "x".repeat(30_000));
        }
        prices.close();
        prices.close();
        assertFalse(dispatcher.areListenersKeepingUp());
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
        assertTrue(dispatcher.areListenersKeepingUp());
    }
}
