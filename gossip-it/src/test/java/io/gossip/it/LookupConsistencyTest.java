package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Gossiper;
import io.gossip.StoreKey;
import io.gossip.services.Services;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A lookup on an application thread is never behind that thread's read of the store, while the protocol thread merges offers. */
@Timeout(120)
class LookupConsistencyTest {
    private static final int OFFERS = 300;
    private static final StoreKey<String> OFFER = StoreKey.utf8("gossip.service:web");

    @Test
    void shouldListAnOfferAsSoonAsTheStoreShowsIt() {
        try (Gossiper caller = DutyNodes.node("caller", 2);
                Gossiper server = DutyNodes.node("server", 2)) {
            caller.start();
            server.start(caller.address());
            final Services offers = Services.of(server);
            final Services lookups = Services.of(caller);
            for (int port = 1; port <= OFFERS; port++) {
                offers.offer("web", port);
                final String expected = "up http " + port + " ";
                while (!caller.value(server.nodeId(), OFFER).orElse("").startsWith(expected)) {
                    // Keeps the cache current up to the moment of the merge.
                    final Object _ = lookups.candidates("web");
                }
                assertEquals(port, lookups.candidates("web").get(0).address().port());
            }
        }
    }
}
