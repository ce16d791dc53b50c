package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.duties.FencedLock;
import io.gossip.duties.LockAttempt;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member restarts while the voters still queue the request of its previous process. */
class RestartedWaiterSimulation {
    private final LeaseCluster members = new LeaseCluster(6, 1);
    private final VirtualCluster cluster = members.cluster;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldServeTheNextWaiterWithFewPackets(final boolean waitsAgain) {
        final FencedLock held = members.acquire(members.duties("n3").lock("job", LeaseCluster.HOUR));
        assertFalse(request("n4").isDone());
        final CompletableFuture<LockAttempt> next = request("n5");
        cluster.crash("n4");
        cluster.restart("n4");
        members.open("n4");
        cluster.run(Duration.ofMillis(300));
        if (waitsAgain) {
            assertFalse(request("n4").isDone());
        }
        // A withdrawal that overtakes the release finds the lock held, and leaves the old request to expire.
        cluster.link("n4", LinkModel.fixed(Duration.ofMillis(5)));
        final long before = cluster.totalTraffic(Lane.BEST_EFFORT).packetsSent();

        held.close();

        // Without a withdrawal, the old request expires after 1.5 s.
        cluster.await("the next waiter is served", next::isDone, Duration.ofMillis(waitsAgain ? 1_500 : 50));
        assertTrue(next.join().lock().isPresent());
        members.run(2);
        final long packets = cluster.totalTraffic(Lane.BEST_EFFORT).packetsSent() - before;
        assertTrue(packets < 500, "packets=" + packets);
    }

    private CompletableFuture<LockAttempt> request(final String id) {
        final CompletableFuture<LockAttempt> result =
                members.duties(id).lock("job", LeaseCluster.HOUR).acquireAsync(LeaseCluster.HOUR);
        cluster.run(Duration.ofMillis(100));
        return result;
    }
}
