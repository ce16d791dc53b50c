package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.gossip.Gossiper;
import io.gossip.NodeHealth;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.duties.Duties;
import io.gossip.duties.Duty;
import io.gossip.duties.Term;
import io.gossip.services.Services;
import io.gossip.sim.VirtualCluster;
import io.gossip.spi.ModuleSupport;
import java.io.IOException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the same programs on a real and on a simulated node. */
@Timeout(120)
class ModuleHostTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final List<Gossiper> nodes = new ArrayList<>();

    enum Host {
        REAL,
        SIMULATED
    }

    /** Starts "a" and "b", and returns "a". */
    private Gossiper start(final Host host) {
        if (host == Host.SIMULATED) {
            VirtualCluster.builder()
                    .nodes("a", "b")
                    .seed(1)
                    .start()
                    .nodes()
                    .forEach(node -> nodes.add(node.gossiper()));
        } else {
            Stream.of("a", "b")
                    .forEach(id -> nodes.add(Gossiper.node(id)
                            .transport("udp")
                            .members("a", "b")
                            .toleratedPause(TIMEOUT)
                            .build()));
            nodes.get(0).start();
            nodes.get(1).start(nodes.get(0).address());
        }
        nodes.forEach(node -> assertTrue(node.awaitStatus(NodeStatus.UP, TIMEOUT)));
        return nodes.get(0);
    }

    @AfterEach
    void closeAll() {
        nodes.forEach(Gossiper::close);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void shouldHandOverAndDrainBeforeLeaving(final Host host) {
        final Gossiper node = start(host);
        final Gossiper peer = nodes.get(1);
        final Services seen = Services.of(peer);
        Services.of(node).offer("billing", 8_080);
        Duties.of(node, "a").offer("job", new Duty() {
            @Override
            public void begin(final Term term) {
                calls.add("begin");
            }

            @Override
            public void end(final Term term) {
                calls.add("end");
            }
        });
        node.moduleSupport().beforeLeaving(() -> {
            node.await(
                    store -> calls.contains("end") && seen.instances("billing").isEmpty(), TIMEOUT);
            node.updateSelf(StoreKey.utf8("last"), "peer sees " + peer.nodes().size());
        });
        node.moduleSupport()
                .onClose(() -> ModuleHostTest.<RuntimeException>throwUnchecked(new IOException("as in Kotlin")));
        node.moduleSupport().onClose(() -> calls.add("close"));
        assertTrue(peer.await(
                store -> !calls.isEmpty() && !seen.instances("billing").isEmpty(), TIMEOUT));
        assertFalse(peer.moduleSupport().hasLeft(node.nodeId()));

        assertTrue(node.stop(TIMEOUT));

        assertEquals(List.of("begin", "end"), calls);
        assertEquals(Optional.of("peer sees 2"), peer.value(node.nodeId(), StoreKey.utf8("last")));
        assertTrue(peer.await(store -> peer.moduleSupport().hasLeft(node.nodeId()), TIMEOUT));
        node.close();
        node.close();
        assertEquals(List.of("begin", "end", "close"), calls);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void shouldLeaveAlthoughTasksThrowOrBlock(final Host host) {
        final Gossiper node = start(host);
        final CompletableFuture<Void> never = new CompletableFuture<>();
        node.moduleSupport().beforeLeaving(() -> fail("expected"));
        node.moduleSupport().beforeLeaving(never::join);
        node.moduleSupport().beforeLeaving(() -> node.await(store -> false, Duration.ofDays(1)));
        node.moduleSupport().beforeLeaving(() -> calls.add("last"));
        try {
            assertTrue(node.stop(Duration.ofSeconds(6)));
            assertEquals(List.of("last"), calls);
        } finally {
            never.complete(null);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldLetTasksWaitForEachOther(final Host host) {
        final Gossiper node = start(host);
        node.moduleSupport().beforeLeaving(() -> calls.add("first " + node.await(store -> !calls.isEmpty(), TIMEOUT)));
        node.moduleSupport()
                .beforeLeaving(() -> calls.add("second " + node.await(store -> false, Duration.ofMillis(20))));
        assertTrue(node.stop(TIMEOUT));
        assertEquals(List.of("second false", "first true"), calls);
    }

    @ParameterizedTest
    @EnumSource
    void shouldRunNoTaskWhenStoppedAbruptly(final Host host) {
        final Gossiper node = start(host);
        node.moduleSupport().beforeLeaving(() -> calls.add("leaving"));
        assertFalse(node.stop(Duration.ZERO));
        assertEquals(List.of(), calls);
    }

    @ParameterizedTest
    @EnumSource
    void shouldShowProblemsAndDelayReadiness(final Host host) {
        final Gossiper node = start(host);
        final NodeHealth.Problem problem = new NodeHealth.Problem("cold", "the cache is cold", "wait");
        node.moduleSupport().reportProblems("cache", List.of(problem));
        node.moduleSupport().delayReadiness("cache", "loading");
        assertTrue(node.health().problems().contains(problem));
        assertFalse(node.health().ready());
        node.moduleSupport().delayReadiness("cache", "");
        assertTrue(node.await(store -> node.health().ready(), TIMEOUT));
    }

    @Test
    void shouldInheritNoDefaultMethodInAnyHost() throws Exception {
        for (final String host : List.of(
                "io.gossip.core.shell.NodeSupport",
                "io.gossip.sim.VirtualNode",
                "io.gossip.duties.ThreadedModuleNode")) {
            for (final Method method : ModuleSupport.class.getMethods()) {
                assertFalse(
                        Class.forName(host)
                                .getMethod(method.getName(), method.getParameterTypes())
                                .isDefault(),
                        host + " lacks " + method);
            }
        }
    }

    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void throwUnchecked(final Throwable thrown) throws T {
        throw (T) thrown;
    }
}
