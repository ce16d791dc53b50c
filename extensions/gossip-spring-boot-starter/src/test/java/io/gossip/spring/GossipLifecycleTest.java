package io.gossip.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.Subscription;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.GenericApplicationContext;

/** When the starter gives notice of a leave. A node that is stopped without a leave stands for a killed process. */
@Timeout(120)
class GossipLifecycleTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final StoreKey<String> KEY = StoreKey.utf8("key");
    private static final NodeId APPLICATION = NodeId.of("application");

    private final Gossiper peer = node("peer");
    private final GenericApplicationContext context = new GenericApplicationContext();
    private final CompletableFuture<Void> isBlocking = new CompletableFuture<>();
    private final CompletableFuture<Void> mayContinue = new CompletableFuture<>();
    private final Gossiper node = node(APPLICATION.value());

    private static Gossiper node(final String id) {
        return Gossiper.node(id)
                .transport("udp")
                .toleratedPause(TIMEOUT)
                .leaveAtClose(Duration.ZERO)
                .build();
    }

    @AfterEach
    void closeAll() {
        mayContinue.complete(null);
        node.close();
        peer.close();
        context.close();
    }

    private void start(final Duration leaveTimeout) {
        peer.start();
        context.registerBean(GossipLifecycle.class, () -> new GossipLifecycle(List.of(node), context, leaveTimeout));
        context.refresh();
        node.joinAsync(List.of(peer.address())).join();
        assertTrue(peer.await(store -> store.view().up().contains(APPLICATION), TIMEOUT));
    }

    /** Begins to close the context, up to a listener that is registered before the starter's and blocks. */
    private void startAndBeginToClose(final Duration leaveTimeout) {
        context.addApplicationListener(new ApplicationListener<ContextClosedEvent>() {
            @Override
            public void onApplicationEvent(final ContextClosedEvent event) {
                isBlocking.complete(null);
                mayContinue.join();
            }
        });
        start(leaveTimeout);
        new Thread(context::close).start();
        isBlocking.join();
    }

    /** Returns whether the peer reports a leave for a node that has stayed a member until it is killed. */
    private boolean isKillALeave() {
        // The second write is sent in a later duty cycle than a notice that precedes the first.
        for (final String value : List.of("first", "second")) {
            node.updateSelf(KEY, value);
            assertTrue(peer.await(store -> store.values(KEY).containsValue(value), TIMEOUT));
        }
        assertEquals(NodeStatus.UP, node.selfStatus());
        // The peer also needs this time to open the connection by which it notices the kill before the tolerated pause
        // ends.
        await().pollInterval(Duration.ofMillis(10))
                .during(Duration.ofMillis(150))
                .until(() -> peer.view().quorum().up() == 2);

        node.stop(Duration.ZERO);

        assertTrue(peer.await(store -> !store.view().up().contains(APPLICATION), TIMEOUT.multipliedBy(3)));
        return peer.moduleSupport().hasLeft(APPLICATION);
    }

    @Test
    void shouldGiveNoticeBeforeOtherListenersWhenItsContextCloses() {
        startAndBeginToClose(TIMEOUT);

        assertTrue(isKillALeave());
    }

    @Test
    void shouldGiveNoticeWhenTheExecutorOfTheEventsIsBusy() {
        final SimpleApplicationEventMulticaster multicaster =
                new SimpleApplicationEventMulticaster(context.getBeanFactory());
        multicaster.setTaskExecutor(task -> {});
        context.getBeanFactory()
                .registerSingleton(GenericApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME, multicaster);
        start(TIMEOUT);

        context.publishEvent(new ContextClosedEvent(context));

        assertTrue(isKillALeave());
    }

    @Test
    void shouldGiveNoNoticeWhenTheLeaveTimeoutIsZero() {
        startAndBeginToClose(Duration.ZERO);

        assertFalse(isKillALeave());
    }

    @Test
    void shouldGiveNoNoticeWhenAChildContextCloses() {
        start(TIMEOUT);
        try (GenericApplicationContext child = new GenericApplicationContext(context)) {
            child.refresh();
        }

        assertFalse(isKillALeave());
    }

    @Test
    void shouldLeaveAndKeepNoNoticeWhenItsContextIsStoppedAndStartedAgain() {
        start(TIMEOUT);
        context.stop();
        assertTrue(peer.await(store -> peer.moduleSupport().hasLeft(APPLICATION), TIMEOUT));
        context.start();
        node.joinAsync(List.of(peer.address())).join();
        assertTrue(peer.await(store -> store.view().up().contains(APPLICATION), TIMEOUT));

        assertFalse(isKillALeave());
    }

    /** An application's test may replace the node by a mock, whose other methods return null or false. */
    @Test
    void shouldLetOtherListenersRunWhenTheNodeIsAMock() {
        final Subscription subscription = node.subscribe(event -> {});
        final Gossiper mock = (Gossiper) Proxy.newProxyInstance(
                Gossiper.class.getClassLoader(),
                new Class<?>[] {Gossiper.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "subscribe" -> subscription;
                    case "stop" -> false;
                    default -> null;
                });
        context.registerBean(GossipLifecycle.class, () -> new GossipLifecycle(List.of(mock), context, TIMEOUT));
        context.addApplicationListener(new ApplicationListener<ContextClosedEvent>() {
            @Override
            public void onApplicationEvent(final ContextClosedEvent event) {
                isBlocking.complete(null);
            }
        });
        context.refresh();

        context.close();

        assertTrue(isBlocking.isDone());
    }
}
