package io.gossip.simulation;

import static io.gossip.duties.LockAttempt.Outcome.ACQUIRED;
import static io.gossip.duties.LockAttempt.Outcome.HELD_BY_ANOTHER;
import static io.gossip.duties.LockAttempt.Outcome.SHUTTING_DOWN;
import static io.gossip.duties.LockAttempt.Outcome.VOTERS_UNREACHABLE;
import static io.gossip.simulation.LeaseCluster.HOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.InvalidValueException;
import io.gossip.duties.DistributedLock;
import io.gossip.duties.Duties;
import io.gossip.duties.DutyLock;
import io.gossip.duties.FencedLock;
import io.gossip.duties.LockAttempt;
import io.gossip.sim.VirtualCluster;
import java.time.Duration;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Waiting for, extending, cancelling, losing and releasing locks. */
@Tag("long")
class LockSimulation {
    private final LeaseCluster lab = new LeaseCluster(5, 1);
    private final VirtualCluster cluster = lab.cluster;
    private final AtomicInteger losses = new AtomicInteger();
    private long lastToken;
    private boolean isInside;
    private int breaches;
    private int timeouts;

    private DistributedLock job(final String id) {
        return lab.duties(id).lock("job", HOUR);
    }

    @Test
    void shouldKeepALockThroughAGracefulShutdownUntilItsOwnerReleasesIt() {
        final FencedLock lock = lab.acquire(job("n3"));
        lab.duties("n3").close();
        lab.run(20);
        assertTrue(lock.holds());
        assertEquals(HELD_BY_ANOTHER, lab.probe("n4", "job"));
        assertEquals(SHUTTING_DOWN, lab.probe("n3", "other"));
        assertTrue(lock.unlock());
        assertEquals(ACQUIRED, lab.probe("n4", "job"));
    }

    @Test
    void shouldReportALossAndLetTheLeaseExpireAfterTheHandOverTimeout() {
        lab.acquire(job("n3")).onLost(losses::incrementAndGet);
        lab.duties("n3").handOverTimeout(Duration.ofSeconds(5)).close();
        cluster.await("the loss", () -> losses.get() == 1, Duration.ofSeconds(6));
        assertEquals(HELD_BY_ANOTHER, lab.probe("n4", "job"), "it was not released");
        lab.run(3);
        assertEquals(ACQUIRED, lab.probe("n4", "job"));
    }

    @Test
    void shouldFreeAPlainLockOneDutyTimeAfterItsHolderPauses() {
        final FencedLock lock = lab.acquire(job("n3"));
        lock.onLost(losses::incrementAndGet);
        cluster.pause("n3");
        lab.run(3);
        assertTrue(lab.acquire(job("n4")).fencingToken() > lock.fencingToken());
        cluster.resume("n3");
        assertFalse(lock.holds());
        lab.run(1);
        assertEquals(1, losses.get());
    }

    @Test
    void shouldTellAHeldLockFromUnreachableVoters() {
        lab.acquire(job("n3"));
        final Duration start = cluster.elapsed();
        assertEquals(
                HELD_BY_ANOTHER,
                lab.await(job("n4").acquireAsync(Duration.ofSeconds(10))).outcome());
        assertEquals(10, cluster.elapsed().minus(start).toSeconds());
        cluster.partition("n4");
        assertEquals(
                VOTERS_UNREACHABLE,
                lab.await(job("n4").acquireAsync(Duration.ofSeconds(10))).outcome());
        assertEquals(VOTERS_UNREACHABLE, lab.probe("n4", "job"));
    }

    /** The first token of a member whose clock is behind is too low. */
    @Test
    void shouldGrantAFreeLockHoweverShortTheWait() {
        cluster.stepClock("n4", Duration.ofMinutes(-5));
        lab.acquire(job("n3")).unlock();
        assertEquals(
                ACQUIRED, lab.await(job("n4").acquireAsync(Duration.ofNanos(1))).outcome());
    }

    @Test
    void shouldServeAllWaitersInTurnWhateverTheirClocksSay() {
        cluster.stepClock("n2", Duration.ofMinutes(5));
        cluster.stepClock("n3", Duration.ofMinutes(-5));
        final int[] turns = new int[6];
        for (int caller = 0; caller < turns.length; caller++) {
            contend("n" + (2 + caller / 2), turns, caller);
        }
        lab.run(20);
        final IntSummaryStatistics spread = Arrays.stream(turns).summaryStatistics();
        assertTrue(spread.getMin() >= 20 && spread.getMax() - spread.getMin() <= 1, Arrays.toString(turns));
        assertEquals(0, timeouts);
        assertEquals(0, breaches);
    }

    private void contend(final String id, final int[] turns, final int caller) {
        final Object _ = job(id).acquireAsync(Duration.ofSeconds(2)).thenAccept(attempt -> {
            if (attempt.lock().isEmpty()) {
                timeouts++;
                return;
            }
            final FencedLock lock = attempt.lock().get();
            breaches += isInside || lock.fencingToken() <= lastToken ? 1 : 0;
            isInside = true;
            lastToken = lock.fencingToken();
            turns[caller]++;
            cluster.node(id).runAfter(Duration.ofMillis(20), () -> {
                isInside = false;
                lock.close();
                contend(id, turns, caller);
            });
        });
    }

    @Test
    void shouldSkipAWaiterThatHasCrashed() {
        final FencedLock lock = lab.acquire(job("n2"));
        final CompletableFuture<LockAttempt> first = job("n3").acquireAsync(HOUR);
        lab.run(1);
        final CompletableFuture<LockAttempt> second = job("n4").acquireAsync(HOUR);
        lab.run(1);
        cluster.crash("n3");
        lock.close();
        lab.run(2);
        assertFalse(first.isDone());
        assertTrue(second.isDone());
        assertEquals(ACQUIRED, second.join().outcome());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldExtendALockAndReportItsExpiry(final boolean isReserved) {
        final DistributedLock brief = lab.duties("n3").lock("job", Duration.ofSeconds(2));
        final FencedLock lock = lab.acquire(isReserved ? brief.reserved() : brief);
        lock.onLost(losses::incrementAndGet);
        assertTrue(lock.extend(Duration.ofSeconds(10), Duration.ZERO));
        lab.run(9);
        assertTrue(lock.holds());
        assertEquals(HELD_BY_ANOTHER, lab.probe("n4", "job"));
        lab.run(2);
        assertFalse(lock.holds());
        assertFalse(lock.extend(HOUR, Duration.ZERO));
        assertEquals(ACQUIRED, lab.probe("n4", "job"));
        lock.onLost(losses::incrementAndGet);
        assertEquals(2, losses.get(), "a late callback runs at once");
    }

    @Test
    void shouldReleaseALockWhoseFutureWasCancelledOrTimedOut() {
        final Duties duties = lab.duties("n3");
        duties.takeLater("cancelled", HOUR, HOUR).cancel(true);
        final CompletableFuture<Optional<DutyLock>> late = duties.takeLater("late", HOUR, Duration.ZERO);
        late.completeExceptionally(new TimeoutException());
        lab.run(1);
        assertEquals(ACQUIRED, lab.probe("n4", "cancelled"));
        assertEquals(ACQUIRED, lab.probe("n4", "late"));
    }

    @Test
    void shouldRefuseANameThatEndsInHalfASurrogatePair() {
        final String name = "title \uD83D\uDE00";
        final String cut = name.substring(0, name.length() - 1);
        final Duties duties = lab.duties("n3");
        assertThrows(InvalidValueException.class, () -> duties.tryTake(cut, HOUR));
        assertThrows(InvalidValueException.class, () -> duties.election(cut));
        assertThrows(InvalidValueException.class, () -> duties.application(cut));
        assertThrows(InvalidValueException.class, () -> duties.offer(cut, DutyHealthSimulation.IDLE));
        assertEquals(ACQUIRED, lab.probe("n3", name));
    }
}
