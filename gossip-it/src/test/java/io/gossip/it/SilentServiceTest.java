package io.gossip.it;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.AgentMode;
import io.gossip.GossipIntervals;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.NodeId;
import io.gossip.services.Services;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real node whose only peer falls silent cannot tell that from a fault of its own network. */
@Tag("long")
class SilentServiceTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static GossiperBuilder node(final String id) {
        return Gossiper.node(id)
                .transport("udp")
                .bind("127.0.0.1:0")
                .intervals(GossipIntervals.local())
                .joinTime(Duration.ZERO);
    }

    @Test
    void shouldKeepTheLastKnownInstance() {
        try (Gossiper caller = node("a").build();
                Gossiper server = node("b").agentMode(AgentMode.INVOKER).build()) {
            joinAndFallSilent(caller, server);

            assertEquals(Set.of("billing"), Services.of(caller).names());
        }
    }

    /** The confirmation changes neither a value nor a status, so no event accompanies it. */
    @Test
    void shouldTellAWatcherWhenTheFailureIsConfirmedLater() {
        final List<Integer> sizes = new CopyOnWriteArrayList<>();
        try (Gossiper caller = node("a").build()) {
            final Services services = Services.of(caller);
            try (Gossiper server = node("b").agentMode(AgentMode.INVOKER).build()) {
                joinAndFallSilent(caller, server);
                await().atMost(TIMEOUT).until(() -> caller.moduleSupport().isFailureUnconfirmed(server.nodeId()));
                services.watch("billing", instances -> sizes.add(instances.size()));
                await().atMost(TIMEOUT).until(() -> !sizes.isEmpty());
                server.stop(Duration.ZERO);
            }

            await().atMost(TIMEOUT).until(() -> sizes.size() > 1);
            assertEquals(List.of(1, 0), sizes);
            assertFalse(caller.moduleSupport().hasLeft(NodeId.of("b")));
        }
    }

    private static void joinAndFallSilent(final Gossiper caller, final Gossiper server) {
        final Services services = Services.of(caller);
        caller.start();
        Services.of(server).offer("billing", 80);
        server.start(caller.address());
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .atMost(TIMEOUT)
                .until(() -> {
                    server.doWork();
                    return !services.liveInstances("billing").isEmpty();
                });
        // Without calls of doWork() the server is silent, but its port stays open.
        await().atMost(TIMEOUT).until(() -> services.liveInstances("billing").isEmpty());
    }
}
