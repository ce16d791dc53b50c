package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.AgentMode;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.Question;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.services.Services;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;

/** Listeners of running nodes, on real threads. */
class ListenerDeliveryTest {
    private static final StoreKey<String> ROLE = StoreKey.utf8("role");
    private static final Topic<String> NEWS = Topic.utf8("news");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final AtomicReference<Map<NodeId, String>> watched = new AtomicReference<>();

    private static GossiperBuilder builder(final String id) {
        return Gossiper.node(id)
                .clusterId("listeners")
                .transport("udp")
                .bind("127.0.0.1:0")
                .leaveAtClose(Duration.ZERO);
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(5));
    }

    private static boolean reportsDelay(final Gossiper node) {
        return node.health().problems().stream()
                .anyMatch(problem -> problem.code().equals("listeners-delayed"));
    }

    @Test
    void shouldReportAFullExecutorAndResumeWhenItHasRoom() {
        final ExecutorService pool = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>());
        final CompletableFuture<Void> peak = new CompletableFuture<>();
        final List<String> events = new CopyOnWriteArrayList<>();
        final AtomicInteger instances = new AtomicInteger();
        final Question<String, String> echo = Question.utf8("echo");
        pool.execute(peak::join);
        try (Gossiper node = builder("a").listenerExecutor(pool).build()) {
            node.start();
            node.watch(ROLE, watched::set);
            node.messenger().subscribe(NEWS, message -> events.add(message.value()));
            node.messenger().answer(echo, asked -> asked.answer(asked.value()));
            Services.of(node).watch("billing", list -> instances.set(list.size()));
            node.updateSelf(ROLE, "primary");
            node.messenger().publish(NEWS, "during");
            Services.of(node).offer("billing", 8080);
            final CompletableFuture<String> answer = node.messenger().ask(node.nodeId(), echo, "hello", TIMEOUT);
            await().until(() -> reportsDelay(node));

            peak.complete(null);

            await().untilAsserted(() -> {
                assertEquals(Map.of(node.nodeId(), "primary"), watched.get());
                assertEquals(List.of("during"), events);
                assertEquals(1, instances.get());
                assertEquals("hello", answer.getNow(null));
                assertFalse(reportsDelay(node));
            });
        } finally {
            peak.complete(null);
            pool.shutdown();
        }
    }

    @Test
    void shouldReportThatAnOwnKeyHasExpired() {
        try (Gossiper node = builder("a").listenerExecutor(Runnable::run).build()) {
            node.start();
            assertTrue(node.awaitStatus(NodeStatus.UP, TIMEOUT));
            node.updateSelf(ROLE, "primary");
            node.watch(ROLE, watched::set);
            await().until(watched::get, Map.of(node.nodeId(), "primary")::equals);
            node.updateSelf(ROLE, "primary", Duration.ofMillis(200));
            await().until(watched::get, Map::isEmpty);
        }
    }

    @Test
    void shouldReportThatAnOwnKeyWasRemovedAfterARestart() {
        try (Gossiper node = builder("a").listenerExecutor(Runnable::run).build()) {
            node.updateSelf(ROLE, "primary");
            node.watch(ROLE, watched::set);
            node.start();
            node.stop(Duration.ZERO);
            await().until(watched::get, Map::isEmpty);
            node.start();
            assertTrue(node.awaitStatus(NodeStatus.UP, TIMEOUT));
            await().until(watched::get, Map.of(node.nodeId(), "primary")::equals);
            node.removeSelf(ROLE);
            await().until(watched::get, Map::isEmpty);
        }
    }

    @Test
    void shouldCorrectAWatchThatSawAStatusWhichWasUndoneBeforeTheNextDutyCycle() {
        try (Gossiper node = builder("a")
                .agentMode(AgentMode.INVOKER)
                .listenerExecutor(Runnable::run)
                .build()) {
            node.updateSelf(ROLE, "primary");
            node.start();
            assertTrue(node.awaitStatus(NodeStatus.UP, TIMEOUT));
            node.watch(ROLE, values -> {});
            node.updateNodeStatus(node.nodeId(), NodeStatus.DOWN);
            node.watch(ROLE, watched::set);
            assertEquals(Map.of(), watched.get());
            node.updateNodeStatus(node.nodeId(), NodeStatus.UP);
            node.doWork();
            assertEquals(Map.of(node.nodeId(), "primary"), watched.get());
        }
    }

    @Test
    void shouldKeepAThreadForARareWrite() {
        final AtomicReference<Thread> caller = new AtomicReference<>();
        final Thread first;
        try (Gossiper node = builder("a").build()) {
            node.watch(ROLE, values -> caller.set(Thread.currentThread()));
            first = await().until(caller::get, Objects::nonNull);
            // A thread that ends when it is idle would be TIMED_WAITING.
            await().until(first::getState, Thread.State.WAITING::equals);
            caller.set(null);
            node.updateSelf(ROLE, "primary");
            assertSame(first, await().until(caller::get, Objects::nonNull));
        }
        await().until(() -> !first.isAlive());
    }
}
