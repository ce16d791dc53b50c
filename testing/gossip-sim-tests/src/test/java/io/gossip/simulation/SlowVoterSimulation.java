package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.duties.DistributedLock;
import io.gossip.duties.FencedLock;
import io.gossip.duties.LockAttempt;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Locks while the third voter is far away. */
class SlowVoterSimulation {
    private static final long SEED = Seeds.few(1)[0];

    private static LeaseCluster withThirdVoterAt(final int roundTripMs) {
        final LeaseCluster leases = new LeaseCluster(4, SEED);
        if (roundTripMs > 0) {
            leases.cluster.link("n2", LinkModel.fixed(Duration.ofMillis(roundTripMs / 2)));
        }
        leases.run(10);
        return leases;
    }

    private static LockContention contend(final LeaseCluster leases, final int timeoutMs) {
        final LockContention contention = new LockContention(leases, SEED);
        contention.contend("n0", Duration.ofMillis(timeoutMs));
        contention.contend("n1", Duration.ofMillis(timeoutMs));
        leases.run(30);
        return contention;
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"150, 10000", "600, 10000", "150, 10", "400, 10", "150, 0", "600, 0"})
    void shouldGrantAsManyLocksAsWithNearVoters(final int roundTripMs, final int timeoutMs) {
        final int near = contend(withThirdVoterAt(0), timeoutMs).grants();
        final LockContention far = contend(withThirdVoterAt(roundTripMs), timeoutMs);
        assertTrue(far.grants() >= 0.9 * near, far.grants() + " instead of " + near);
        assertTrue(far.longestGapMs() < 1_500, "no grant for " + far.longestGapMs() + " ms");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3, 100, 10_000})
    void shouldGrantALockThatNeedsTheFarVoter(final int timeoutMs) {
        final LeaseCluster leases = withThirdVoterAt(400);
        final FencedLock previous = leases.acquire(leases.duties("n3").lock("job", LeaseCluster.HOUR));
        leases.cluster.run(Duration.ofMillis(300));
        // The second voter misses the release, and refuses the lock until its grant expires.
        leases.cluster.cut("n3", "n1");
        previous.close();
        leases.cluster.run(Duration.ofMillis(5));
        leases.cluster.pause("n3");

        final CompletableFuture<LockAttempt> attempt =
                leases.duties("n0").lock("job", LeaseCluster.HOUR).acquireAsync(Duration.ofMillis(timeoutMs));
        final Duration took =
                leases.cluster.await("a result", attempt::isDone, Duration.ofMillis(timeoutMs == 0 ? 1_000 : 500));
        assertEquals(LockAttempt.Outcome.ACQUIRED, attempt.join().outcome());
        assertTrue(took.toMillis() >= 400, "the far voter was not needed");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 150, 400})
    void shouldLetExactlyOneOfTwoSimultaneousSingleAttemptsWin(final int roundTripMs) {
        final LeaseCluster leases = withThirdVoterAt(roundTripMs);
        final List<CompletableFuture<LockAttempt>> attempts = Stream.of("n0", "n1")
                .map(id -> leases.duties(id)
                        .lock("job", LeaseCluster.HOUR)
                        .reserved()
                        .acquireAsync(Duration.ZERO))
                .toList();
        assertEquals(
                1,
                attempts.stream()
                        .filter(attempt -> leases.await(attempt).lock().isPresent())
                        .count());
    }

    @Test
    void shouldNotBlockALockForAWaiterWhoseRepliesAreAllTooLate() {
        final LeaseCluster leases = withThirdVoterAt(600);
        final CompletableFuture<LockAttempt> slow =
                leases.duties("n2").lock("job", LeaseCluster.HOUR).acquireAsync(LeaseCluster.HOUR);
        leases.run(5);
        for (int i = 0; i < 30; i++) {
            assertEquals(LockAttempt.Outcome.ACQUIRED, leases.probe("n0", "job"));
            leases.cluster.run(Duration.ofMillis(100));
        }
        leases.cluster.link("n2", LinkModel.lan());
        leases.cluster.await("the waiter is served", slow::isDone, Duration.ofSeconds(1));
        assertEquals(LockAttempt.Outcome.ACQUIRED, slow.join().outcome());
    }

    @Test
    void shouldKeepAShortTimeoutWhenTheRequesterWasCutOff() {
        final LeaseCluster leases = withThirdVoterAt(600);
        final DistributedLock lock = leases.duties("n2").lock("job", LeaseCluster.HOUR);
        assertEquals(
                LockAttempt.Outcome.VOTERS_UNREACHABLE,
                leases.await(lock.acquireAsync(Duration.ofMillis(1))).outcome());
        leases.run(6);
        leases.cluster.link("n2", LinkModel.fixed(Duration.ofMillis(150)));

        final CompletableFuture<LockAttempt> attempt = lock.acquireAsync(Duration.ofMillis(1));

        leases.cluster.await("a result", attempt::isDone, Duration.ofMillis(500));
        assertEquals(LockAttempt.Outcome.ACQUIRED, attempt.join().outcome());
    }
}
