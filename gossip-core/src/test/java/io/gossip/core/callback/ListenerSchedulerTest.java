package io.gossip.core.callback;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeCounter;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.shell.events.ExecutorShutdown;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class ListenerSchedulerTest {
    private final ListenerScheduler scheduler = new ListenerScheduler(new NodeCounters());
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final List<Throwable> failures = new ArrayList<>();
    private int calls;

    private SerialSubscription start(final Executor executor, final Runnable delivery) {
        scheduler.runOn(executor, failures::add);
        scheduler.retryOn((delay, task) -> timers.add(task));
        final SerialSubscription subscription = new SerialSubscription(scheduler, ListenerKind.EVENT) {
            @Override
            protected boolean deliverNext() {
                delivery.run();
                return false;
            }

            @Override
            protected void onClose() {}

            @Override
            public long droppedCount() {
                return 0;
            }
        };
        subscription.open();
        subscription.signal();
        return subscription;
    }

    private static void reject(final Runnable task) {
        throw new RejectedExecutionException("no room for " + task);
    }

    private DeliveryDelay checkFor(final int seconds) {
        for (int i = 1; i < 2 * seconds; i++) {
            scheduler.check();
        }
        return scheduler.check();
    }

    @Test
    void shouldRetryOnOneTimerAndCountOnceWhenRejected() {
        start(ListenerSchedulerTest::reject, () -> calls++).signal();
        timers.remove().run();
        assertEquals(DeliveryDelay.REJECTED, scheduler.check());
        scheduler.runOn(Runnable::run, failures::add);
        timers.remove().run();
        assertEquals(1, calls);
        assertEquals(0, timers.size());
        assertNull(scheduler.check());
        assertEquals(1, scheduler.counters().value(NodeCounter.LISTENERS_REJECTED));
    }

    @Test
    void shouldStopRetryingWhenTheSubscriptionIsClosed() {
        start(ListenerSchedulerTest::reject, () -> calls++).close();
        timers.remove().run();
        assertEquals(0, timers.size());
        assertNull(scheduler.check());
    }

    @Test
    void shouldEndTheSubscriptionAndSaySoWhenTheExecutorIsShutDown() {
        final ExecutorService pool = Executors.newSingleThreadExecutor();
        pool.shutdown();
        scheduler.endWhen(new ExecutorShutdown());
        assertTrue(start(pool, () -> calls++).isClosed());
        assertEquals(0, timers.size());
        assertEquals(DeliveryDelay.SHUT_DOWN, scheduler.check());
    }

    @Test
    void shouldResubmitWhenTheExecutorDiscardsTasksSilently() {
        start(task -> {}, () -> calls++);
        assertEquals(DeliveryDelay.NOT_STARTED, checkFor(11));
        scheduler.runOn(Runnable::run, failures::add);
        assertNull(checkFor(11));
        assertEquals(1, calls);
    }

    @Test
    void shouldReportAListenerThatBlocksForTenSeconds() {
        final List<DeliveryDelay> delays = new ArrayList<>();
        start(Runnable::run, () -> {
            delays.add(checkFor(9));
            delays.add(checkFor(2));
        });
        assertEquals(Arrays.asList(null, DeliveryDelay.BLOCKED), delays);
        assertNull(scheduler.check());
    }

    /** Opens a subscription that signals itself in each call, which takes a millisecond, until there were 30 calls in all. */
    private void startBusy(final Executor executor, final String name, final List<String> order) {
        scheduler.timeTurnsBy(() -> calls * 1_000_000L);
        final AtomicReference<SerialSubscription> self = new AtomicReference<>();
        self.set(start(executor, () -> {
            order.add(name);
            if (++calls < 30) {
                self.get().signal();
            }
        }));
    }

    @Test
    void shouldLetBusySubscriptionsTakeTurns() {
        final Queue<Runnable> queue = new ArrayDeque<>();
        final List<String> order = new ArrayList<>();
        startBusy(queue::add, "a", order);
        startBusy(queue::add, "b", order);
        while (!queue.isEmpty()) {
            queue.remove().run();
        }
        assertEquals(List.of("a", "b", "a", "b"), order.subList(0, 4));
    }

    @Test
    void shouldLetBusySubscriptionsTakeTurnsOnOneThreadWithoutAQueue() {
        final Queue<Runnable> running = new ArrayDeque<>();
        final Executor single = task -> {
            if (!running.isEmpty()) {
                reject(task);
            }
            running.add(task);
        };
        final List<String> order = new ArrayList<>();
        List.of("a", "b", "c").forEach(name -> startBusy(single, name, order));
        while (order.size() < 7) {
            running.element().run();
            running.remove();
            timers.remove().run();
        }
        assertEquals(Set.of("a", "b", "c"), Set.copyOf(order.subList(1, 4)));
        assertEquals(order.subList(1, 4), order.subList(4, 7));
    }

    @Test
    void shouldRetryWhenADeliveryCannotBePrepared() {
        start(Runnable::run, () -> {
            if (++calls < 3) {
                throw new OutOfMemoryError("simulated");
            }
        });
        assertEquals(DeliveryDelay.FAILED, scheduler.check());
        timers.remove().run();
        assertEquals(3, calls);
        assertEquals(1, failures.size());
        assertNull(scheduler.check());
    }
}
