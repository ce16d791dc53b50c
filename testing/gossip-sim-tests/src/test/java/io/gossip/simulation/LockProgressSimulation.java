package io.gossip.simulation;

import static io.gossip.duties.LockAttempt.Outcome.ACQUIRED;
import static io.gossip.duties.LockAttempt.Outcome.HELD_BY_ANOTHER;
import static io.gossip.simulation.LeaseCluster.HOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.duties.DistributedLock;
import io.gossip.duties.FencedLock;
import io.gossip.duties.LeaderElection;
import io.gossip.duties.LockAttempt;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A free lock that has a waiter is granted soon, and waiting harms no other lease. */
@Tag("long")
class LockProgressSimulation {
    private static final Duration ROUND_TRIP = Duration.ofMillis(80);
    private static final Duration PROCESSING_TIME = Duration.ofMillis(10);
    /** {@code -Dnames=9990} tests the limit. */
    private static final int NAMES = Integer.getInteger("names", 1_000);

    private final LeaseCluster lab = new LeaseCluster(8, 1);
    private int grants;

    private DistributedLock job(final String id) {
        return lab.duties(id).lock("job", HOUR);
    }

    private void moveAway(final String far) {
        final LinkModel link = LinkModel.fixed(ROUND_TRIP.dividedBy(2));
        lab.cluster.nodes().stream()
                .map(node -> node.id().value())
                .filter(id -> !id.equals(far))
                .forEach(id -> {
                    lab.cluster.link(id, far, link);
                    lab.cluster.link(far, id, link);
                });
    }

    private void keepTrying(final String id, final Duration timeout, final Duration pause) {
        final Object _ = job(id).acquireAsync(timeout).thenAccept(attempt -> {
            grants += attempt.outcome() == ACQUIRED ? 1 : 0;
            attempt.lock().ifPresent(FencedLock::close);
            lab.cluster.node(id).runAfter(pause, () -> keepTrying(id, timeout, pause));
        });
    }

    @ParameterizedTest
    @CsvSource({"n3, 0, 0", "n3, -200, 100", "n2, -200, 0", "n3, 86400000, 100", "n3, -86400000, 0"})
    void shouldHandALockToItsWaiterInTwoRoundTripsWhileAnotherMemberKeepsTrying(
            final String far, final long skewMs, final long timeoutMs) {
        moveAway(far);
        lab.cluster.stepClock("n3", Duration.ofMillis(skewMs));
        final FencedLock held = lab.acquire(job("n0"));
        final CompletableFuture<LockAttempt> waiter = job("n3").acquireAsync(HOUR);
        keepTrying("n4", Duration.ofMillis(timeoutMs), Duration.ofMillis(20));
        lab.run(1);
        held.close();
        lab.cluster.await("the grant", waiter::isDone, ROUND_TRIP.multipliedBy(2));
        assertEquals(ACQUIRED, waiter.join().outcome());
        assertEquals(0, grants);
    }

    /** The release and the notification take half a round trip each, and the request and the reservation one each. */
    @ParameterizedTest
    @CsvSource({"false, 2", "true, 3"})
    void shouldPassALockAlongItsQueueInThreeRoundTripsAtMost(final boolean isReserved, final int roundTrips) {
        final List<CompletableFuture<LockAttempt>> queue = new ArrayList<>();
        for (int i = 3; i < 8; i++) {
            moveAway("n" + i);
            final DistributedLock lock = job("n" + i);
            queue.add((isReserved ? lock.reserved() : lock).acquireAsync(HOUR));
            lab.run(1);
        }
        final Duration limit = ROUND_TRIP.multipliedBy(roundTrips).plus(PROCESSING_TIME);
        for (int i = 1; i < queue.size(); i++) {
            final CompletableFuture<LockAttempt> next = queue.get(i);
            assertFalse(next.isDone());
            queue.get(i - 1).join().lock().orElseThrow().close();
            lab.cluster.await("the grant", next::isDone, limit);
            assertEquals(ACQUIRED, next.join().outcome());
        }
    }

    @Test
    void shouldKeepGrantingWhenEveryWaiterTimesOutBeforeItsNotification() {
        final FencedLock held = lab.acquire(job("n0"));
        for (int i = 3; i < 8; i++) {
            moveAway("n" + i);
            lab.cluster.stepClock("n" + i, Duration.ofSeconds(i));
            keepTrying("n" + i, Duration.ofMillis(100), Duration.ZERO);
            lab.cluster.run(Duration.ofMillis(47));
        }
        lab.run(1);
        held.close();
        for (int i = 0; i < 20; i++) {
            final int before = grants;
            lab.cluster.await("the next grant", () -> grants > before, ROUND_TRIP.multipliedBy(5));
        }
    }

    @Test
    void shouldSkipAWaiterWhoseRepliesArriveTooLate() {
        final FencedLock held = lab.acquire(job("n0"));
        final CompletableFuture<LockAttempt> slow = job("n3").acquireAsync(HOUR);
        lab.run(1);
        final CompletableFuture<LockAttempt> next = job("n4").acquireAsync(HOUR);
        IntStream.range(0, 8)
                .filter(i -> i != 3)
                .forEach(i -> lab.cluster.link("n" + i, "n3", LinkModel.fixed(Duration.ofMillis(550))));
        held.close();
        lab.cluster.await("the grant", next::isDone, Duration.ofSeconds(3));
        assertEquals(ACQUIRED, next.join().outcome());
        assertFalse(slow.isDone());
    }

    @Test
    void shouldServeAWaiterAfterAllVotersHaveLostTheirQueues() {
        final FencedLock held = lab.acquire(job("n4"));
        final CompletableFuture<LockAttempt> waiter = job("n3").acquireAsync(HOUR);
        lab.restartVotersInTurn();
        assertTrue(held.holds());
        held.close();
        lab.cluster.await("the grant", waiter::isDone, Duration.ofMillis(500));
        assertEquals(ACQUIRED, waiter.join().outcome());
    }

    @Test
    void shouldKeepItsLeasesAndSendLittleWhileItWaitsForManyNames() throws InterruptedException {
        final LeaderElection election = lab.duties("n3").election("leader");
        assertTrue(election.awaitLeadership(Duration.ofSeconds(10)));
        final long term = election.fencingToken().orElseThrow();
        final FencedLock own = lab.acquire(job("n3"));
        final List<FencedLock> held = locks(requestAll("n4", HOUR));
        assertEquals(
                List.of(HELD_BY_ANOTHER),
                requestAll("n3", Duration.ofSeconds(4)).stream()
                        .map(attempt -> lab.await(attempt).outcome())
                        .distinct()
                        .toList());

        final List<CompletableFuture<LockAttempt>> waiting = requestAll("n3", HOUR);
        lab.run(6);
        final long before = bytesSent("n3");
        lab.run(2);
        final long bytes = bytesSent("n3") - before;
        assertTrue(bytes < 10_000, () -> "bytes=" + bytes);
        assertTrue(held.stream().allMatch(FencedLock::holds));

        held.forEach(FencedLock::close);
        final List<FencedLock> taken = locks(waiting);
        lab.run(4);
        assertTrue(taken.stream().allMatch(FencedLock::holds));
        assertTrue(own.holds());
        assertEquals(term, election.fencingToken().orElseThrow());
    }

    private long bytesSent(final String id) {
        return lab.cluster.node(id).traffic(Lane.BEST_EFFORT).bytesSent();
    }

    private List<CompletableFuture<LockAttempt>> requestAll(final String id, final Duration timeout) {
        return IntStream.range(0, NAMES)
                .mapToObj(i -> lab.duties(id).lock("order-" + i, HOUR).acquireAsync(timeout))
                .toList();
    }

    private List<FencedLock> locks(final List<CompletableFuture<LockAttempt>> attempts) {
        return attempts.stream()
                .map(attempt -> lab.await(attempt).lock().orElseThrow())
                .toList();
    }
}
