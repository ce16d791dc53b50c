package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.services.Endpoint;
import io.gossip.services.Instance;
import io.gossip.services.Services;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node that is stopped with a good-bye and started again in the same process offers the services that it offered before. */
@Timeout(60)
@Tag("long")
class StoppedServiceTest {
    private static final Duration LEAVE_TIME = Duration.ofSeconds(4);
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static Gossiper node(final String id) {
        return Gossiper.node(id)
                .transport("udp")
                .bind("127.0.0.1:0")
                .expectedMembers(2)
                .build();
    }

    private static void awaitNames(final Gossiper node, final Services services, final String... names) {
        assertTrue(
                node.await(seen -> services.names().equals(Set.of(names)), PATIENCE),
                () -> services.names().toString());
    }

    @Test
    void shouldOfferAgainWhatOnlyTheStopHasDrained() {
        try (Gossiper asking = node("a");
                Gossiper billing = node("b")) {
            final Services seen = Services.of(asking);
            final Services offered = Services.of(billing);
            asking.start();
            billing.start(asking.address());
            offered.zone("eu-1").offer("billing", Endpoint.at(8443).version("2.3"));
            offered.offer("drained", 80);
            offered.offer("moved", 80);
            offered.offer("withdrawn", 80);
            awaitNames(asking, seen, "billing", "drained", "moved", "withdrawn");
            offered.drain("drained").join();
            for (int i = 0; i < 2; i++) {
                billing.stop(LEAVE_TIME);
                assertEquals(Set.of(), offered.names());
                awaitNames(asking, seen);
                Services.of(billing).withdraw("withdrawn");
                offered.offer("moved", 81);
                billing.start(asking.address());
                awaitNames(asking, seen, "billing", "moved");
            }
            final Instance instance = seen.choose("billing").orElseThrow();
            assertEquals(List.of("eu-1", "2.3"), List.of(instance.zone(), instance.version()));
            assertEquals(81, seen.choose("moved").orElseThrow().address().port());
        }
    }
}
