package io.gossip.simulation;

import static io.gossip.duties.LockAttempt.Outcome.ACQUIRED;
import static io.gossip.duties.LockAttempt.Outcome.HELD_BY_ANOTHER;
import static io.gossip.simulation.LeaseCluster.HOUR;
import static io.gossip.simulation.LeaseCluster.VOTERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipException;
import io.gossip.NodeId;
import io.gossip.duties.FencedLock;
import io.gossip.duties.LockAttempt;
import io.gossip.duties.LockReservation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reservations and fencing tokens after voters have lost their state, and after an operator's forced release. */
@Tag("long")
class LockRecoverySimulation {
    private final LeaseCluster lab = new LeaseCluster(5, 1);
    private final AtomicBoolean isLost = new AtomicBoolean();

    private FencedLock reserve() {
        final FencedLock lock = lab.acquire(lab.duties("n3").lock("job", HOUR).reserved());
        lock.onLost(() -> isLost.set(true));
        lab.run(2);
        return lock;
    }

    private static void restartTogether(final LeaseCluster lab, final List<String> voters) {
        lab.restartTogether(voters, Duration.ofSeconds(1));
        lab.run(7);
    }

    @Test
    void shouldRestoreTheReservationOfALivingHolderBeforeAWaiterGetsTheName() {
        final FencedLock lock = reserve();
        final CompletableFuture<LockAttempt> waiter =
                lab.duties("n4").lock("job", HOUR).acquireAsync(HOUR);
        restartTogether(lab, VOTERS);
        assertTrue(lock.holds());
        lab.cluster.pause("n3");
        lab.run(10);
        assertFalse(waiter.isDone());
        lab.cluster.resume("n3");
        lock.close();
        assertTrue(lab.await(waiter).lock().orElseThrow().fencingToken() > lock.fencingToken());
    }

    /** After the longer pause the voters have evicted the other member's grant. */
    @ParameterizedTest
    @ValueSource(ints = {1, 90})
    void shouldNotRestoreALockThatAnotherMemberHasHeldSince(final int pauseSeconds) {
        final FencedLock lock = reserve();
        lab.cluster.pause("n3");
        restartTogether(lab, VOTERS);
        assertEquals(ACQUIRED, lab.probe("n4", "job"));
        lab.run(pauseSeconds);
        lab.cluster.resume("n3");
        lab.cluster.await("the loss", () -> isLost.get() || lock.holds(), Duration.ofSeconds(30));
        assertFalse(lock.holds());
        assertEquals(ACQUIRED, lab.probe("n4", "job"));
    }

    @Test
    void shouldIssueRisingTokensWhenNoRunningMemberKnowsTheEarlierOnes() {
        final LeaseCluster voters = new LeaseCluster(3, 1);
        voters.restartVotersInTurn();
        long token = tokenAbove(voters, 0);
        voters.cluster.pause("n2");
        restartTogether(voters, List.of("n0", "n1"));
        token = tokenAbove(voters, token);
        voters.cluster.resume("n2");
        voters.run(10);
        for (int i = 0; i < 3; i++) {
            token = tokenAbove(voters, token);
            restartTogether(voters, VOTERS);
        }
        assertTrue(tokenAbove(voters, token) < 1L << 53, "exact in JSON");
    }

    private static long tokenAbove(final LeaseCluster lab, final long previous) {
        final FencedLock lock = lab.acquire(lab.duties("n1").lock("job", HOUR));
        assertTrue(lock.fencingToken() > previous, () -> lock + " previous=" + previous);
        assertTrue(lock.unlock());
        return lock.fencingToken();
    }

    @Test
    void shouldShowAndReleaseTheReservationOfACrashedHolder() throws InterruptedException {
        final FencedLock lock = reserve();
        lab.cluster.crash("n3");
        lab.run(10);
        final LockReservation shown = lab.duties("n4").reservation("job").orElseThrow();
        assertEquals(lock.fencingToken(), shown.fencingToken());
        assertEquals(Optional.of(NodeId.of("n3")), shown.holder());
        assertEquals(59, shown.remaining().toMinutes());
        assertEquals(HELD_BY_ANOTHER, lab.probe("n4", "job"));

        lab.cluster.partition("n2");
        assertEquals(
                lock.fencingToken(),
                lab.duties("n4").forceRelease("job").orElseThrow().fencingToken());
        assertEquals(Optional.empty(), lab.duties("n4").forceRelease("job"));
        lab.run(6);
        lab.cluster.heal();
        lab.restartVotersInTurn();
        assertEquals(Optional.empty(), lab.duties("n4").reservation("job"), "the voter that missed it revives nothing");
        assertEquals(ACQUIRED, lab.probe("n4", "job"));
    }

    @Test
    void shouldEndTheLockOfALivingHolderBeforeAForcedReleaseFreesTheName() throws InterruptedException {
        final FencedLock lock = reserve();
        final CompletableFuture<Boolean> overlaps =
                lab.duties("n4").lock("job", HOUR).acquireAsync(HOUR).thenApply(attempt -> lock.holds());
        assertTrue(lab.duties("n0").forceRelease("job").isPresent());
        lab.cluster.await("the grant", overlaps::isDone, Duration.ofSeconds(3));
        assertFalse(overlaps.join());
        assertTrue(isLost.get());
    }

    @Test
    void shouldNameTheMissingVotersWhenNoMajorityAnswersAnOperator() {
        lab.cluster.crash("n0");
        lab.cluster.crash("n1");
        final String message = assertThrows(
                        GossipException.class, () -> lab.duties("n4").forceRelease("job"))
                .getMessage();
        assertTrue(message.contains("n0") && message.contains("n1"), message);
    }

    @Test
    void shouldCountAVoterAsStartingUntilItVotesOrHasFoundNoMajorityForTooLong() {
        assertFalse(lab.duties("n0").isVoterStarting());
        List.of("n0", "n1", "n2", "n3", "n4").forEach(lab.cluster::crash);
        lab.cluster.restart("n0");
        lab.open("n0");
        lab.run(12);
        assertTrue(lab.duties("n0").isVoterStarting());
        lab.run(2);
        assertFalse(lab.duties("n0").isVoterStarting());
    }
}
