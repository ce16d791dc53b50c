package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.AgentMode;
import io.gossip.BackPressureException;
import io.gossip.GossipIntervals;
import io.gossip.Gossiper;
import io.gossip.LifecycleException;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(120)
class PublishBlockingTest {
    private static final Topic<Long> TOPIC = Topic.int64("t");
    private static final Duration LONG = Duration.ofMinutes(10);

    private static VirtualCluster cluster() {
        final VirtualCluster cluster = VirtualCluster.builder()
                .failOnListenerError()
                .nodes("a", "b", "c")
                .seed(1)
                .start();
        cluster.run(Duration.ofSeconds(10));
        return cluster;
    }

    private static void fill(final Gossiper node) {
        node.updateSelf(batch -> LongStream.range(0, 64).forEach(i -> batch.publish(TOPIC, i)));
    }

    @Test
    void shouldPublishAsFastAsMembersConfirm() {
        final VirtualCluster cluster = cluster();
        final List<Long> received = new ArrayList<>();
        cluster.node("b").messenger().subscribe(TOPIC, message -> received.add(message.value()));
        final Duration start = cluster.elapsed();
        for (long i = 1; i <= 1_000; i++) {
            assertEquals(i, cluster.node("a").gossiper().publishBlocking(TOPIC, i, LONG));
        }
        final Duration taken = cluster.elapsed().minus(start);
        assertTrue(taken.toMillis() < 1_000, taken::toString);
        cluster.run(Duration.ofSeconds(1));
        assertEquals(LongStream.rangeClosed(1, 1_000).boxed().toList(), received);
    }

    @Test
    void shouldPublishNothingWhenTheTimeoutExpires() {
        final VirtualCluster cluster = cluster();
        final Gossiper node = cluster.node("a").gossiper();
        cluster.pause("b");
        fill(node);
        final Duration start = cluster.elapsed();
        assertThrows(BackPressureException.class, () -> node.publishBlocking(TOPIC, 1L, Duration.ofMillis(200)));
        assertEquals(200, cluster.elapsed().minus(start).toMillis());
        assertEquals(65, node.publishBlocking(TOPIC, 1L, LONG));
    }

    @ParameterizedTest
    @EnumSource
    void shouldWaitOnARealNode(final AgentMode mode) {
        try (Gossiper node = Gossiper.node("a").transport("udp").agentMode(mode).build()) {
            node.start();
            for (long i = 1; i <= 1_000; i++) {
                assertEquals(i, node.publishBlocking(TOPIC, i, LONG));
            }
        }
    }

    /** The peer confirms nothing once it is no longer driven, and the long intervals keep it UP. */
    @Test
    void shouldEndOnInterruptOnTheProtocolThreadAndOnStop() throws Exception {
        try (Gossiper node = Gossiper.node("a")
                        .transport("udp")
                        .intervals(GossipIntervals.lan().withTick(Duration.ofSeconds(10)))
                        .toleratedPause(Duration.ofMinutes(2))
                        .listenerExecutor(Runnable::run)
                        .build();
                Gossiper peer = Gossiper.node("b")
                        .transport("udp")
                        .agentMode(AgentMode.INVOKER)
                        .build()) {
            node.start();
            peer.start(node.address());
            assertTrue(peer.await(store -> node.nodes().size() == 2, LONG));
            fill(node);

            Thread.currentThread().interrupt();
            assertThrows(BackPressureException.class, () -> node.publishBlocking(TOPIC, 1L, LONG));
            assertTrue(Thread.interrupted());

            final FutureTask<Long> inHandler = new FutureTask<>(() -> node.publishBlocking(TOPIC, 1L, LONG));
            node.messenger().subscribe(Topic.utf8("run"), message -> inHandler.run());
            node.messenger().tell(node.nodeId(), Topic.utf8("run"), "");
            assertFails(inHandler, "deadlock");

            final FutureTask<Long> waiting = new FutureTask<>(() -> node.publishBlocking(TOPIC, 1L, LONG));
            final Thread thread = new Thread(waiting);
            thread.start();
            Awaitility.await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);
            node.stop(Duration.ZERO);
            assertFails(waiting, "not running");
        }
    }

    private static void assertFails(final Future<Long> call, final String reason) {
        final Throwable cause =
                assertThrows(ExecutionException.class, call::get).getCause();
        assertTrue(cause instanceof LifecycleException && cause.getMessage().contains(reason), cause::toString);
    }
}
