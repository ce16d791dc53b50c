package io.gossip.simulation;

import static io.gossip.simulation.LeaseCluster.HOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LimitExceededException;
import io.gossip.NodeHealth;
import io.gossip.StoreKey;
import io.gossip.duties.Duties;
import io.gossip.duties.Duty;
import io.gossip.duties.FencedLock;
import io.gossip.duties.LockAttempt;
import io.gossip.duties.Term;
import io.gossip.sim.VirtualCluster;
import io.gossip.spi.duty.DutyRecord;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members whose lists of voters or lease durations differ. */
@Tag("long")
class LeaseSettingsSimulation {
    private static final String THREE = "n[0-2]";
    private static final String FOUR = "n[0-3]";
    private static final String FIVE = "n[0-4]";
    private static final int SHARDS = 12;

    private final VirtualCluster cluster =
            VirtualCluster.builder().nodes(6).failOnListenerError().start();
    private final Map<String, Duties> duties = new TreeMap<>();
    private final Set<Term> terms = new HashSet<>();

    @Test
    void shouldNeitherVoteNorBeReadyWhenOneRolloutGoesFromThreeVotersToFive() {
        start(THREE, "n0", "n1", "n2");
        final FencedLock lock = tryLock("n0").orElseThrow();
        for (final String id : List.of("n4", "n3", "n2")) {
            start(FIVE, id);
            assertBlocked(id);
        }
        assertEquals(Optional.empty(), tryLock("n4"));
        start(THREE, "n2");
        assertReady("n0", "n1", "n2");
        assertTrue(lock.holds());
    }

    /** If the voter with the oldest list restarts at the same time, neither side may rely on the voters in between. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStopARolloutThatBeginsBeforeThePreviousOneHasEnded(final boolean doesOldestRestart) {
        start(THREE, "n0", "n1", "n2");
        for (final String id : List.of("n3", "n2", "n1")) {
            start(FOUR, id);
            assertReady(id);
        }
        if (doesOldestRestart) {
            open("n0", THREE, 3);
        }
        start(FIVE, "n4");
        assertBlocked("n4");

        start(FOUR, "n0");
        assertReady("n0", "n4");
    }

    @Test
    void shouldLetEachVoterStartWhenOneNameChangesAtATimeForwardAndBack() {
        start(THREE, "n0", "n1", "n2");
        for (final int count : List.of(4, 5, 4, 3)) {
            final boolean isGrowing = !duties.containsKey("n" + (count - 1));
            final String list = "n[0-" + (count - 1) + "]";
            for (int member = count - 1; member >= 0; member--) {
                start(list, "n" + member);
                assertReady("n" + member);
            }
            if (!isGrowing) {
                start(list, "n" + count);
            }
            tryLock("n0").orElseThrow().close();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "n[0-4], n2 n3 n4, n[0-2], n0 n1",
        "n[0-4], n3 n4, n[0-2], n0 n1",
        "n[3-5], n3 n4, n[0-2], n0 n1 n2",
        "n[0-2], n1 n2, n0, n0"
    })
    void shouldNotVoteWhenVotersReturnWithAnOldList(
            final String list, final String running, final String oldList, final String returning) {
        start(list, running.split(" ", -1));
        start(oldList, returning.split(" ", -1));
        assertBlocked("n0");
        assertEquals(Optional.empty(), tryLock("n0"));
    }

    @Test
    void shouldLetOneSideVoteWhenBothStartTogetherAndLetItsVotersRestart() {
        List.of("n0", "n1").forEach(id -> open(id, THREE, 3));
        start(FIVE, "n2", "n3", "n4");
        assertBlocked("n0");
        cluster.crash("n2");
        run(20);
        start(FIVE, "n2");
        assertReady("n2", "n3", "n4");
        assertBlocked("n0");
        assertTrue(tryLock("n2").isPresent());
    }

    @Test
    void shouldRejoinTheMajorityWhenAStaleVoterVotes() {
        start(THREE, "n0", "n1", "n2");
        cluster.partition("n2", "n3", "n4");
        start(FIVE, "n2", "n3", "n4");
        assertTrue(tryLock("n2").isPresent(), "a partition defeats the check");
        List.of("n3", "n4").forEach(cluster::crash);
        cluster.heal();
        run(30);
        start(THREE, "n0");
        assertReady("n0");
        assertTrue(tryLock("n0").isPresent());
    }

    @Test
    void shouldWaitForTheLeasesOfTheOtherListWhenItsVotersHaveStopped() {
        start(THREE, "n0", "n1", "n2", "n5");
        final FencedLock old = tryLock("n5").orElseThrow();
        start("n[3-4]", "n3", "n4");
        final CompletableFuture<LockAttempt> next =
                duties.get("n3").lock("job", HOUR).acquireAsync(HOUR);
        for (final String id : List.of("n0", "n1", "n2")) {
            cluster.crash(id);
            cluster.restart(id);
        }
        cluster.await("the new voters grant the lock", next::isDone, Duration.ofSeconds(10));
        assertFalse(old.holds());
        assertTrue(next.join().lock().isPresent());
    }

    @ParameterizedTest
    @CsvSource({"3, 10", "10, 3"})
    void shouldKeepAllShardsHeldWhileTheLeaseDurationChanges(final int before, final int after) {
        LeaseCluster.VOTERS.forEach(id -> offer(id, THREE, before));
        run(30);
        for (final String id : LeaseCluster.VOTERS) {
            cluster.node(id).gossiper().stop();
            run(20);
            assertEquals(SHARDS, terms.stream().filter(Term::holds).count(), "without " + id);
            offer(id, THREE, after);
            run(30);
            assertEquals(SHARDS, terms.stream().filter(Term::holds).count(), "with " + id);
        }
        for (final String id : LeaseCluster.VOTERS) {
            assertEquals(List.of(), codes(id));
            assertEquals(
                    SHARDS / 3,
                    cluster.node(id)
                            .store()
                            .value(cluster.node(id).id(), DutyRecord.KEY)
                            .orElseThrow()
                            .held()
                            .size());
        }
    }

    @ParameterizedTest
    @CsvSource({"n[0-2], 10, duty-times-differ", "n[0-4], 3, voters-differ"})
    void shouldMoveNoShardWhenTheVotersRefuseANewMember(
            final String voters, final int leaseSeconds, final String code) {
        LeaseCluster.VOTERS.forEach(id -> offer(id, THREE, 3));
        run(20);
        final Set<Term> before = Set.copyOf(terms);
        offer("n5", voters, leaseSeconds);
        run(90);
        assertEquals(SHARDS, before.stream().filter(Term::holds).count());
        assertEquals(List.of(code), codes("n5"));
    }

    @Test
    void shouldReportNoProblemWhenTheLastSettingsCheckOfAnIdleMemberWasLost() {
        LeaseCluster.VOTERS.forEach(id -> offer(id, THREE, 3));
        start(THREE, "n5");
        cluster.partition("n5");
        offer(duties.get("n5"));
        cluster.run(Duration.ofMillis(100));
        duties.get("n5").withdraw("orders");
        run(1);
        cluster.heal();
        run(30);
        assertEquals(List.of(), codes("n5"));
    }

    @Test
    void shouldNameTheKeyLimitWhenTheApplicationFillsTheRecordsOfTheVoters() {
        start(THREE, "n0", "n1", "n2");
        for (final String id : LeaseCluster.VOTERS) {
            assertThrows(
                    LimitExceededException.class,
                    () -> IntStream.iterate(0, user -> user + 1)
                            .forEach(user -> cluster.node(id).store().updateSelf(StoreKey.int64("user" + user), 1L)));
        }
        final CompletableFuture<LockAttempt> attempt =
                duties.get("n0").lock("job", HOUR).reserved().acquireAsync(Duration.ZERO);
        run(8);
        assertEquals(LockAttempt.Outcome.LIMIT_REACHED, attempt.join().outcome());
        final List<NodeHealth.Problem> problems = cluster.node("n0").reportedProblems();
        assertTrue(
                problems.stream().anyMatch(problem -> problem.remedy().contains("maxKeysPerOwner")),
                problems::toString);
    }

    private Duties open(final String id, final String voters, final int leaseSeconds) {
        if (cluster.node(id).isRunning()) {
            cluster.crash(id);
        }
        cluster.restartInNextGeneration(id);
        duties.put(id, Duties.of(cluster.node(id), Duration.ofSeconds(leaseSeconds), voters));
        return duties.get(id);
    }

    private void start(final String voters, final String... ids) {
        List.of(ids).forEach(id -> open(id, voters, 3));
        run(20);
    }

    private void offer(final String id, final String voters, final int leaseSeconds) {
        offer(open(id, voters, leaseSeconds));
    }

    private void offer(final Duties member) {
        member.offer("orders", SHARDS, new Duty() {
            @Override
            public void begin(final Term term) {
                terms.add(term);
            }

            @Override
            public void end(final Term term) {
                terms.remove(term);
            }
        });
    }

    private Optional<FencedLock> tryLock(final String id) {
        final CompletableFuture<LockAttempt> attempt =
                duties.get(id).lock("job", HOUR).acquireAsync(Duration.ofSeconds(5));
        cluster.await("a result", attempt::isDone, Duration.ofMinutes(1));
        return attempt.join().lock();
    }

    private void run(final int seconds) {
        cluster.run(Duration.ofSeconds(seconds));
    }

    private List<String> codes(final String id) {
        return cluster.node(id).reportedProblems().stream()
                .map(NodeHealth.Problem::code)
                .toList();
    }

    private void assertReady(final String... ids) {
        for (final String id : ids) {
            final NodeHealth health = cluster.node(id).gossiper().health();
            assertTrue(health.ready(), id + ": " + health.summary());
        }
    }

    private void assertBlocked(final String id) {
        final NodeHealth health = cluster.node(id).gossiper().health();
        assertFalse(health.ready(), id);
        assertTrue(health.summary().contains("differs by more than one name"), health.summary());
        assertTrue(codes(id).contains("voters-differ"));
        assertTrue(duties.get(id).isVoterStarting());
    }
}
