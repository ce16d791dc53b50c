package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.StoreKey;
import io.gossip.duties.Duties;
import io.gossip.duties.FencedLock;
import io.gossip.duties.LockAttempt;
import io.gossip.services.Places;
import io.gossip.services.Services;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a journal restores of the modules' records. */
class RestoredRecordTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final String LEASES = "offer 2 report\naway 1 report\nhold:7:8 0 report\n";
    private static final String PROMISES = "rest:5:k3:60000 0 nightly\nbound 99\ntime 1000\nrevision 3\n";

    @TempDir
    Path directory;

    private GossiperBuilder node(final String id) {
        return Gossiper.node(id)
                .transport("udp")
                .dutyTime(Duration.ofSeconds(1))
                .toleratedPause(TIMEOUT)
                .durableDirectory(directory.resolve(id));
    }

    private void store(final Map<String, String> values) {
        try (Gossiper node = node("b").build()) {
            values.forEach((key, value) -> node.updateSelf(StoreKey.utf8(key), value));
        }
    }

    private Map<String, String> restored() {
        final Map<String, String> values = new HashMap<>();
        try (Gossiper node = node("b").build()) {
            node.storeKeys()
                    .forEach(key -> values.put(
                            key, node.value(node.nodeId(), StoreKey.utf8(key)).orElseThrow()));
        }
        return values;
    }

    @Test
    void shouldDropOnlyTheLeasesOffersAndPlacesOfAnEarlierProcess() {
        store(Map.of(
                "gossip.duties", LEASES + PROMISES,
                "gossip.service:billing", "up http 80 by=before",
                "gossip.place:accounts", "1000 by=before",
                "load", "7"));

        assertEquals(Map.of("gossip.duties", PROMISES, "load", "7"), restored());
    }

    @Test
    void shouldKeepValuesThatOnlyResembleThoseOfAModule() {
        final Map<String, String> values = Map.of(
                "gossip.duties", "bound x", "gossip.service:a", "x", "gossip.service:", "x", "gossip.place:a b", "x");
        store(values);

        assertEquals(values, restored());
    }

    @Test
    void shouldKeepServicesAndPlacesWhenTheNodeIsRebuiltInTheSameJvm() {
        try (Gossiper node = node("b").build()) {
            Services.of(node).offer("billing", 80);
            Places.of(node, "accounts", 1).join();
        }

        assertEquals(
                Set.of("gossip.service:billing", "gossip.place:accounts"),
                restored().keySet());
    }

    @Test
    @Tag("long")
    void shouldElectAnotherLeaderWhenTheLastReturnsWithoutDuties() throws InterruptedException {
        store(Map.of("gossip.duties", LEASES, "load", "7"));
        try (Gossiper a = node("a").build();
                Gossiper b = node("b").build();
                Duties duties = Duties.of(a, "a")) {
            a.start();
            b.start(a.address());
            assertTrue(a.await(store -> !store.values(StoreKey.utf8("load")).isEmpty(), TIMEOUT));

            assertTrue(duties.election("report").awaitLeadership(TIMEOUT));
        }
    }

    @Test
    @Tag("long")
    void shouldKeepReservationsWhenANewVersionClearsTheValuesOfTheApplication() throws InterruptedException {
        for (final String version : new String[] {"v1", "v2"}) {
            try (Gossiper node = node("a").gossipVersion(version).build()) {
                node.storeKeys().stream()
                        .filter(key -> !key.startsWith("gossip."))
                        .forEach(key -> node.removeSelf(StoreKey.bytes(key)));
                try (Duties duties = Duties.of(node, "a")) {
                    node.start();
                    Awaitility.await().atMost(TIMEOUT).until(() -> node.health().ready());
                    if (version.equals("v1")) {
                        final LockAttempt job = duties.lock("payout", HOUR)
                                .reserved()
                                .atLeast(HOUR)
                                .tryAcquire(TIMEOUT);
                        job.lock().ifPresent(FencedLock::unlock);
                    }
                    assertTrue(duties.reservation("payout").isPresent(), version);
                }
            }
        }
    }
}
