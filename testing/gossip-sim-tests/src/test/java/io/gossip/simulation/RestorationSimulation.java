package io.gossip.simulation;

import static io.gossip.simulation.LeaseCluster.HOUR;
import static io.gossip.simulation.LeaseCluster.VOTERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.duties.FencedLock;
import io.gossip.duties.LockAttempt;
import io.gossip.duties.LockReservation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A living holder restores its reserved locks when the voters have restarted without disks. */
@Tag("long")
class RestorationSimulation {
    private static final int WANTED = 20;

    private final LeaseCluster lab = new LeaseCluster(5, 1);

    /** No two locks have a similar maximum hold time. */
    private static Duration atMost(final int number) {
        return HOUR.plusMinutes(number);
    }

    private List<FencedLock> reserve(final int count) {
        final List<CompletableFuture<LockAttempt>> attempts = IntStream.range(0, count)
                .mapToObj(i -> lab.duties("n3")
                        .lock("tenant-" + i, atMost(i))
                        .reserved()
                        .acquireAsync(HOUR))
                .toList();
        return attempts.stream()
                .map(attempt -> lab.await(attempt).lock().orElseThrow())
                .toList();
    }

    /** The phase is the time of the restart within the interval between two renewals. */
    @ParameterizedTest
    @CsvSource({"2000, 0, 0, false", "2000, 400, 0, true", "500, 800, 5, false"})
    void shouldRestoreEveryReservationBeforeAWaiterGetsItsName(
            final int count, final int phaseMs, final int downSeconds, final boolean isOneVoterSilent) {
        final List<FencedLock> held = reserve(count);
        final List<CompletableFuture<LockAttempt>> waiters = IntStream.range(0, WANTED)
                .mapToObj(i -> lab.duties("n4")
                        .lock("tenant-" + (i + 1) * (count - 1) / WANTED, HOUR)
                        .acquireAsync(HOUR))
                .toList();
        lab.cluster.run(Duration.ofMillis(2_000 + phaseMs));
        lab.restartTogether(VOTERS, Duration.ofSeconds(downSeconds));
        if (isOneVoterSilent) {
            lab.cluster.pause("n2");
        }
        lab.run(7);
        assertEquals(0, waiters.stream().filter(CompletableFuture::isDone).count());
        assertEquals(count, held.stream().filter(FencedLock::holds).count());
    }

    /** The holder crashes before its lease lapses, so that only the first replies can have started the restoration. */
    @Test
    void shouldRestoreEachNameWithItsOwnDeadlineAsSoonAsAReplyShowsTheRestart() throws InterruptedException {
        final List<FencedLock> held = reserve(100);
        assertTrue(held.get(50).extend(Duration.ofMinutes(5), Duration.ZERO));
        assertTrue(held.get(51).unlock());
        lab.restartTogether(VOTERS, Duration.ZERO);
        lab.cluster.run(Duration.ofMillis(1_500));
        assertTrue(held.get(0).holds());
        lab.cluster.crash("n3");
        VOTERS.forEach(lab::awaitReady);
        for (int i = 0; i < held.size(); i++) {
            final Duration expected = i == 50 ? Duration.ofMinutes(5) : i == 51 ? Duration.ZERO : atMost(i);
            final Duration remaining = lab.duties("n4")
                    .reservation("tenant-" + i)
                    .map(LockReservation::remaining)
                    .orElse(Duration.ZERO);
            final long passedMs = expected.minus(remaining).toMillis();
            assertTrue(passedMs >= 0 && passedMs < 10_000, "name=" + i + " remaining=" + remaining);
        }
    }
}
