package io.gossip.duties.shedlock;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipException;
import io.gossip.StoreLimits;
import io.gossip.duties.Duties;
import io.gossip.sim.VirtualCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class GossipLockProviderTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final List<String> VOTERS = List.of("n0", "n1", "n2");

    private final Map<String, GossipLockProvider> providers = new HashMap<>();
    private VirtualCluster cluster;

    private void start(final StoreLimits limits) {
        cluster = VirtualCluster.builder()
                .nodes(3)
                .storeLimits(limits)
                .keepsEvents(false)
                .start();
        VOTERS.forEach(this::open);
        cluster.run(Duration.ofSeconds(5));
    }

    private void open(final String id) {
        providers.put(id, new GossipLockProvider(Duties.of(cluster.node(id).gossiper(), "n[0-2]")));
    }

    private Optional<SimpleLock> lock(final String id, final String name) {
        return providers.get(id).lock(new LockConfiguration(Instant.now(), name, HOUR, Duration.ZERO));
    }

    @Test
    void shouldThrowFromAnUnconfirmedExtensionAndStillUnlock() {
        start(StoreLimits.defaults());
        final SimpleLock lock = lock("n0", "job").orElseThrow();
        cluster.partition("n0");
        assertThrows(GossipException.class, () -> lock.extend(HOUR, Duration.ZERO));
        cluster.heal();
        cluster.run(Duration.ofSeconds(10));
        assertTrue(lock("n1", "job").isEmpty());
        lock.unlock();
        assertTrue(lock("n1", "job").isPresent());
    }

    @ParameterizedTest
    @CsvSource({"1024, 1024", "256, 1024", "1024, 4"})
    void shouldRunAllJobsInASmallStore(final int maxValueLength, final int maxKeys) {
        start(StoreLimits.defaults().withMaxValueLength(maxValueLength).withMaxKeysPerOwner(maxKeys));
        for (int i = 0; i < 120; i++) {
            final Optional<SimpleLock> lock = lock("n0", "job-" + i % 60);
            assertTrue(lock.isPresent(), "run " + i);
            lock.get().unlock();
            cluster.run(Duration.ofMillis(50));
        }
    }

    @Test
    void shouldKeepReservationsInSmallValuesThroughARollingRestart() {
        start(StoreLimits.defaults().withMaxValueLength(1_024));
        for (int i = 0; i < 60; i++) {
            assertTrue(lock("n0", "job-" + i).isPresent());
        }
        for (final String voter : VOTERS) {
            cluster.crash(voter);
            cluster.restart(voter);
            open(voter);
            cluster.run(Duration.ofSeconds(6));
        }
        for (int i = 0; i < 60; i++) {
            assertTrue(lock("n1", "job-" + i).isEmpty(), "job " + i);
        }
        assertTrue(lock("n1", "other").isPresent());
    }
}
