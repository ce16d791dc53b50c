package io.gossip.it;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.AgentMode;
import io.gossip.GossipIntervals;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.services.Services;
import java.time.Duration;
import java.util.Set;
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
            await().atMost(TIMEOUT)
                    .until(() -> services.liveInstances("billing").isEmpty());
            assertEquals(Set.of("billing"), services.names());
        }
    }
}
