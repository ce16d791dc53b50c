package io.gossip.simulation;

import static io.gossip.simulation.LeaseCluster.HOUR;
import static io.gossip.simulation.LeaseCluster.VOTERS;
import static java.time.Duration.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.duties.FencedLock;
import io.gossip.duties.LockAttempt;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reservations and fencing tokens when voters restart with wrong wall clocks. */
@Tag("long")
class WrongClockSimulation {
    private static final Duration AT_MOST = Duration.ofSeconds(60);
    private static final Duration DAY = Duration.ofDays(1);

    private final LeaseCluster lab = new LeaseCluster(5, 1);

    /** Reserves a name for a holder that then crashes. The result is the time by which a waiter gets the name after the deadline. */
    private CompletableFuture<Duration> reserveAndWait() {
        final Duration end = lab.cluster.elapsed().plus(AT_MOST);
        lab.acquire(lab.duties("n3").lock("job", AT_MOST).reserved());
        lab.cluster.crash("n3");
        lab.run(2);
        return lab.duties("n4").lock("job", HOUR).acquireAsync(HOUR).thenApply(attempt -> {
            assertEquals(LockAttempt.Outcome.ACQUIRED, attempt.outcome());
            return lab.cluster.elapsed().minus(end);
        });
    }

    private void assertOnTime(final CompletableFuture<Duration> delay) {
        final long lateMs = lab.await(delay).toMillis();
        assertTrue(lateMs >= 0 && lateMs < 3_000, () -> "lateMs=" + lateMs);
    }

    @ParameterizedTest
    @CsvSource({"PT12M, true", "PT12M, false", "PT20S, true", "P1D, false", "-P1D, true"})
    void shouldKeepAReservationWhenOneVoterReturnsWithAWrongClockAndTheOthersRestart(
            final Duration step, final boolean haveOthersDisks) {
        final CompletableFuture<Duration> delay = reserveAndWait();
        lab.restartVoter("n0", true, step);
        lab.restartVoter("n1", haveOthersDisks, ZERO);
        lab.restartVoter("n2", haveOthersDisks, ZERO);
        assertOnTime(delay);
    }

    @Test
    void shouldKeepAReservationWhenEachVoterInTurnReturnsWithAClockThatIsAhead() {
        final CompletableFuture<Duration> delay = reserveAndWait();
        VOTERS.forEach(voter -> lab.restartVoter(voter, true, Duration.ofMinutes(12)));
        assertOnTime(delay);
    }

    /** The header of n1 is as old as the outage, although its node is up. That of n2 counts as at most 15 minutes old. */
    @Test
    void shouldLimitTheGrowthOfAReservationWhenAStartingVoterReadsOnlyOldHeaders() {
        final Duration reserved = Duration.ofMinutes(18);
        final Duration end = lab.cluster.elapsed().plus(reserved);
        lab.acquire(lab.duties("n3").lock("job", reserved).reserved());
        lab.cluster.crash("n3");
        lab.run(3);
        lab.cluster.crash("n2");
        lab.duties("n1").close();
        lab.cluster.run(Duration.ofMinutes(17));

        lab.restartTogether(List.of("n0"), Duration.ofSeconds(1));
        lab.run(15);
        lab.open("n1");
        lab.cluster.run(end.plusMinutes(15).plusSeconds(5).minus(lab.cluster.elapsed()));

        assertEquals(LockAttempt.Outcome.ACQUIRED, lab.probe("n4", "job"));
    }

    /** By the clock of n0, the pages of a voter that has crashed seem a day old. */
    @Test
    void shouldKeepAReservationWhenItsSourcesCrashWhileAVoterWithAWrongClockIsStarting() {
        final CompletableFuture<Duration> delay = reserveAndWait();
        lab.cluster.stepClock("n0", DAY);
        lab.restartTogether(List.of("n0"), ZERO);
        lab.run(1);
        lab.cluster.crash("n1");
        lab.cluster.stepClock("n2", DAY);
        lab.restartTogether(List.of("n2"), Duration.ofSeconds(1));
        assertOnTime(delay);
    }

    /** The pages of such a voter still show the remaining time of the moment at which it stopped. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldNotExtendAReservationToTheDeadlineOfAVoterThatHasStopped(final boolean isNodeRunning) {
        final CompletableFuture<Duration> delay = reserveAndWait();
        if (isNodeRunning) {
            lab.duties("n2").close();
        } else {
            lab.cluster.crash("n2");
        }
        lab.run(20);
        lab.restartVoter("n0", true, ZERO);
        lab.restartVoter("n1", false, ZERO);
        assertOnTime(delay);
    }

    @Test
    void shouldReportTokensThatAreAheadOfTheClockUntilAllVotersCanSafelyRestartAtOnce() {
        VOTERS.forEach(voter -> assertEquals(List.of(), lab.problems(voter)));
        lab.restartVoter("n0", false, DAY);
        lab.cluster.stepClock("n0", DAY.negated());
        VOTERS.forEach(voter -> lab.restartVoter(voter, false, ZERO));
        final long before = takeToken("n3");
        VOTERS.forEach(voter -> assertEquals(List.of("tokens-ahead-of-clock"), lab.problems(voter)));

        final Matcher time = Pattern.compile("before (\\S+Z)")
                .matcher(lab.health("n1").problems().toString());
        assertTrue(time.find());
        final Duration wait =
                Duration.between(Instant.ofEpochMilli(lab.cluster.node("n1").epochMs()), Instant.parse(time.group(1)));
        assertTrue(wait.minus(DAY).abs().toMinutes() < 2, wait::toString);
        VOTERS.forEach(voter -> lab.cluster.stepClock(voter, wait));
        lab.run(2);
        VOTERS.forEach(voter -> assertEquals(List.of(), lab.problems(voter)));
        lab.restartTogether(VOTERS, Duration.ofSeconds(1));
        VOTERS.forEach(lab::awaitReady);
        assertTrue(takeToken("n4") > before);
    }

    private long takeToken(final String id) {
        final FencedLock lock = lab.acquire(lab.duties(id).lock("job", HOUR));
        assertTrue(lock.unlock());
        lab.run(2);
        return lock.fencingToken();
    }
}
