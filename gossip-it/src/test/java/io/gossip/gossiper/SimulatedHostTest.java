package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.services.Services;
import io.gossip.sim.SimulationException;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualClusterBuilder;
import io.gossip.spi.service.ServiceRecord;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks what only the simulated host promises: virtual time, determinism, and that it reports failed listeners. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SimulatedHostTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static VirtualCluster start(final VirtualClusterBuilder builder) {
        final VirtualCluster cluster = builder.nodes("a", "b", "c").seed(1).start();
        cluster.run(TIMEOUT);
        return cluster;
    }

    private static List<Object> chooseDrainAndStop() {
        final VirtualCluster cluster = start(VirtualCluster.builder());
        cluster.nodes().forEach(node -> Services.of(node.gossiper()).offer("billing", 80));
        cluster.run(TIMEOUT);
        final Gossiper node = cluster.node("a").gossiper();
        assertEquals(
                "simulated",
                node.value(node.nodeId(), ServiceRecord.key("billing"))
                        .orElseThrow()
                        .process(),
                "the same in every JVM");
        final Services services = Services.of(node).drainTime(Duration.ofMinutes(1));
        final List<NodeId> chosen = Stream.generate(
                        () -> services.choose("billing").orElseThrow().node())
                .limit(50)
                .toList();
        assertEquals(
                60,
                cluster.await("drained", services.drain("billing")::isDone, Duration.ofMinutes(2))
                        .toSeconds());

        node.moduleSupport().beforeLeaving(() -> {
            for (long i = 0; ; i++) {
                node.updateSelf(StoreKey.int64("polls"), i);
                node.await(store -> false, Duration.ofMillis(100));
            }
        });
        final Duration before = cluster.elapsed();
        assertTrue(node.stop(TIMEOUT));
        assertEquals(5, cluster.elapsed().minus(before).toSeconds(), "tasks get half of the timeout");
        return List.of(chosen, cluster.traceHash());
    }

    @Test
    void shouldGiveOneRunForOneSeed() {
        assertEquals(chooseDrainAndStop(), chooseDrainAndStop());
    }

    private static CompletableFuture<Void> drain(final VirtualCluster cluster, final String id) {
        final Services services = Services.of(cluster.node(id).gossiper()).drainTime(Duration.ofSeconds(3));
        services.offer("billing", 80);
        return services.drain("billing");
    }

    private static Object waitForDrains() throws Exception {
        final VirtualCluster cluster = start(VirtualCluster.builder());
        final CompletableFuture<Void> drained = drain(cluster, "a");
        assertThrows(TimeoutException.class, () -> drained.get(1_234, TimeUnit.MILLISECONDS));
        assertEquals(TIMEOUT.plusMillis(1_234), cluster.elapsed());
        drained.get(1, TimeUnit.MINUTES);
        drain(cluster, "b").get();
        assertEquals("done", drain(cluster, "c").thenApplyAsync(_ -> "done").join());
        assertEquals(9, cluster.elapsed().minus(TIMEOUT).toSeconds());
        return List.of(cluster.elapsed(), cluster.traceHash());
    }

    @Test
    void shouldAdvanceTimeRepeatablyWhenTheDrivingThreadWaitsForADrain() throws Exception {
        assertEquals(waitForDrains(), waitForDrains());
    }

    @Test
    void shouldNotAdvanceTimeWhenAnotherThreadWaitsForADrain() {
        final VirtualCluster cluster = start(VirtualCluster.builder());
        final CompletableFuture<Void> drained = drain(cluster, "a");

        CompletableFuture.runAsync(
                        () -> assertThrows(TimeoutException.class, () -> drained.get(10, TimeUnit.MILLISECONDS)),
                        task -> new Thread(task).start())
                .join();

        assertEquals(TIMEOUT, cluster.elapsed());
    }

    @Test
    void shouldEndTheWaitForADrainWhenItsNodeStaysPausedOrHasCrashed() {
        final VirtualCluster cluster = VirtualCluster.builder().nodes("a").start();
        final CompletableFuture<Void> drained = drain(cluster, "a");

        cluster.pause("a");
        assertThrows(SimulationException.class, drained::join);
        cluster.crash("a");
        assertNull(drained.join());
    }

    @Test
    @Tag("long")
    void shouldLogOnlyTheTasksThatAStopAbandons() {
        final VirtualCluster cluster = start(VirtualCluster.builder());
        final Gossiper node = cluster.node("a").gossiper();
        node.moduleSupport().beforeLeaving(drain(cluster, "a")::join);
        node.moduleSupport().beforeLeaving(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
        });

        final List<String> lines = warningsOf(() -> node.stop(TIMEOUT)).stream()
                .map(LogRecord::getMessage)
                .filter(line -> line.startsWith("a beforeLeaving task is abandoned, nodeId=a"))
                .toList();

        assertEquals(1, lines.size(), lines::toString);
        assertTrue(lines.get(0).contains("Gossiper.await"), lines::toString);
    }

    private static void throwInListener(final VirtualCluster cluster, final Error error) {
        cluster.node("a").messenger().subscribe(Topic.utf8("t"), message -> {
            throw error;
        });
        cluster.node("b").messenger().publish(Topic.utf8("t"), "");
        cluster.run(TIMEOUT);
    }

    @Test
    void shouldLogTheErrorOfAListener() {
        final Error error = new AssertionError("expected");
        assertTrue(warningsOf(() -> throwInListener(start(VirtualCluster.builder()), error)).stream()
                .anyMatch(line -> error.equals(line.getThrown())));
    }

    private static List<LogRecord> warningsOf(final Runnable action) {
        final List<LogRecord> logged = new CopyOnWriteArrayList<>();
        final Logger logger = Logger.getLogger("io.gossip");
        final java.util.logging.Level level = logger.getLevel();
        logger.setLevel(java.util.logging.Level.WARNING);
        logger.setFilter(line -> !logged.add(line));
        try {
            action.run();
        } finally {
            logger.setFilter(null);
            logger.setLevel(level);
        }
        return logged;
    }

    @Test
    void shouldFailTheRunWhenAskedTo() {
        final Error error = new AssertionError("expected");
        final VirtualCluster cluster = start(VirtualCluster.builder().failOnListenerError());
        assertSame(
                error,
                assertThrows(SimulationException.class, () -> throwInListener(cluster, error))
                        .getCause());

        final VirtualCluster other = start(VirtualCluster.builder().failOnListenerError());
        other.node("a").gossiper().watch(StoreKey.utf8("k"), values -> {
            throw error;
        });
        assertSame(
                error,
                assertThrows(SimulationException.class, () -> other.run(TIMEOUT))
                        .getCause());
    }
}
