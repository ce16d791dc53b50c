package io.gossip.simulation;

import static io.gossip.duties.LockAttempt.Outcome.ACQUIRED;
import static io.gossip.duties.LockAttempt.Outcome.HELD_BY_ANOTHER;
import static io.gossip.duties.LockAttempt.Outcome.LIMIT_REACHED;
import static io.gossip.simulation.LeaseCluster.HOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.duties.DistributedLock;
import io.gossip.duties.FencedLock;
import io.gossip.duties.LockAttempt;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.time.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reserved locks and minimum hold times outlast their holders and the restarts of voters. */
@Tag("long")
class ReservationSimulation {
    static long[] seeds() {
        return Seeds.dear(2);
    }

    @Test
    void shouldKeepAReservedLockForAHolderThatPauses() {
        final LeaseCluster lab = new LeaseCluster(5, 1);
        final FencedLock lock = lab.acquire(lab.duties("n3").lock("job", HOUR).reserved());
        lab.cluster.pause("n3");
        lab.run(20);
        assertEquals(HELD_BY_ANOTHER, lab.probe("n4", "job"));
        lab.cluster.resume("n3");
        assertFalse(lock.holds());
        lab.cluster.await("a renewal", lock::holds, Duration.ofSeconds(5));
        assertTrue(lock.unlock());
        assertEquals(ACQUIRED, lab.probe("n4", "job"));
    }

    @Test
    void shouldKeepTheNameOfACrashedHolderThroughRestartsOfAllVotersUntilItsTimeIsOver() {
        final LeaseCluster lab = new LeaseCluster(5, 1);
        final Duration atMost = Duration.ofSeconds(60);
        final Duration end = lab.cluster.elapsed().plus(atMost);
        lab.acquire(lab.duties("n3").lock("job", atMost).reserved());
        lab.cluster.crash("n3");
        lab.restartVotersInTurn();
        assertEquals(
                ACQUIRED,
                lab.await(lab.duties("n4").lock("job", HOUR).acquireAsync(HOUR)).outcome());
        final long lateMs = lab.cluster.elapsed().minus(end).toMillis();
        assertTrue(lateMs >= 0 && lateMs < 3_000, () -> "lateMs=" + lateMs);
    }

    @Test
    void shouldDeliverTheReleaseOfAHolderThatWasCutOff() {
        final LeaseCluster lab = new LeaseCluster(5, 1);
        final FencedLock lock = lab.acquire(lab.duties("n3").lock("job", HOUR).reserved());
        lab.cluster.partition("n3");
        assertFalse(lock.unlock());
        lab.run(10);
        assertEquals(HELD_BY_ANOTHER, lab.probe("n4", "job"));
        lab.cluster.heal();
        lab.run(10);
        assertEquals(ACQUIRED, lab.probe("n4", "job"));
    }

    /** The nodes keep their stores, as they do with durable directories. */
    @Test
    void shouldCountTheTimeForWhichAllVotersWereDown() {
        final LeaseCluster lab = new LeaseCluster(4, 1);
        lab.acquire(lab.duties("n3").lock("brief", HOUR).atLeast(Duration.ofSeconds(14)))
                .unlock();
        lab.acquire(lab.duties("n3").lock("long", HOUR).atLeast(HOUR)).unlock();
        LeaseCluster.VOTERS.forEach(voter -> lab.duties(voter).close());
        lab.run(15);
        LeaseCluster.VOTERS.forEach(lab::open);
        LeaseCluster.VOTERS.forEach(lab::awaitReady);
        assertEquals(ACQUIRED, lab.probe("n3", "brief"));
        assertEquals(HELD_BY_ANOTHER, lab.probe("n3", "long"));
    }

    @Test
    void shouldRememberTenThousandLongNamesThroughRestartsAndRefuseMore() {
        final LeaseCluster lab = new LeaseCluster(4, 1);
        assertEquals(List.of(ACQUIRED), attemptAll(lab, 10_000));
        // A voter that has missed a name copies it within a second, and only then is full.
        lab.run(2);
        final DistributedLock extra = lab.duties("n3").lock("extra", HOUR).atLeast(HOUR);
        assertEquals(LIMIT_REACHED, lab.await(extra.acquireAsync(HOUR)).outcome());
        lab.run(2);
        assertEquals(List.of("duty-parts-too-many"), lab.problems("n3"));
        assertEquals(ACQUIRED, lab.probe("n3", "extra"), "plain locks are not affected");
        lab.restartVotersInTurn();
        assertEquals(List.of(HELD_BY_ANOTHER), attemptAll(lab, 10_000));
    }

    /** Returns the distinct outcomes. */
    private static List<LockAttempt.Outcome> attemptAll(final LeaseCluster lab, final int names) {
        final List<LockAttempt.Outcome> outcomes = new ArrayList<>();
        for (int first = 0; first < names; first += 50) {
            final List<CompletableFuture<LockAttempt>> batch = IntStream.range(first, first + 50)
                    .mapToObj(number -> lab.duties("n3")
                            .lock(number + "x".repeat(190), HOUR)
                            .atLeast(HOUR)
                            .acquireAsync(Duration.ZERO))
                    .toList();
            for (final CompletableFuture<LockAttempt> future : batch) {
                lab.await(future).lock().ifPresent(FencedLock::close);
                outcomes.add(future.join().outcome());
            }
        }
        return outcomes.stream().distinct().toList();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNeverRunAJobTwiceAtOnceWhateverHappensToItsHolder(final long seed) {
        new Schedule(seed).play();
    }

    /** Jobs ignore the state of their lock, as ShedLock's do. Holders fail in any way, while the voters restart one at a time. */
    private static final class Schedule {
        private static final List<String> WORKERS = List.of("n3", "n4", "n5");
        private static final Duration AT_MOST = Duration.ofSeconds(15);

        private final SeededRandom random;
        private final LeaseCluster lab;
        private final VirtualCluster cluster;
        /** Until when no other job may start, by name. */
        private final Map<String, Duration> blockedUntil = new HashMap<>();

        private final List<String> breaches = new ArrayList<>();
        private int runs;

        Schedule(final long seed) {
            random = new SeededRandom(seed);
            lab = new LeaseCluster(6, seed);
            cluster = lab.cluster;
        }

        void play() {
            for (int step = 0; step < 80; step++) {
                WORKERS.stream().filter(id -> cluster.node(id).isLive()).forEach(this::trigger);
                cluster.run(Duration.ofMillis(random.nextBoolean() ? random.nextInt(3) : random.nextInt(1_500)));
                disturb(WORKERS.get(random.nextInt(WORKERS.size())));
                assertEquals(List.of(), breaches);
            }
            assertTrue(runs >= 3, () -> "runs=" + runs);
            cluster.heal();
            WORKERS.forEach(this::revive);
            lab.run(AT_MOST.toSeconds() + 10);
            assertEquals(List.of(), breaches);
            assertEquals(ACQUIRED, lab.probe("n0", "job0"));
            assertEquals(ACQUIRED, lab.probe("n0", "job1"));
        }

        private void trigger(final String id) {
            final String name = "job" + random.nextInt(2);
            final Duration asked = cluster.elapsed();
            final Duration runTime = Duration.ofMillis(random.nextInt(8_000));
            final CompletableFuture<LockAttempt> attempt =
                    lab.duties(id).lock(name, AT_MOST).reserved().acquireAsync(Duration.ZERO);
            final Object _ = attempt.thenAccept(result -> result.lock().ifPresent(lock -> {
                if (cluster.elapsed().compareTo(blockedUntil.getOrDefault(name, Duration.ZERO)) < 0) {
                    breaches.add(id + " started " + name + " at " + cluster.elapsed());
                }
                runs++;
                final Duration deadline = asked.plus(AT_MOST);
                blockedUntil.put(name, deadline);
                cluster.node(id).runAfter(runTime, () -> {
                    blockedUntil.remove(name, deadline);
                    lock.close();
                });
            }));
            if (random.nextInt(5) == 0) {
                cluster.node(id).runAfter(Duration.ofNanos(random.nextInt(2_000_000)), () -> attempt.cancel(false));
            }
        }

        private void disturb(final String id) {
            final int event = random.nextInt(14);
            if (!cluster.node(id).isLive()) {
                revive(id);
                return;
            }
            switch (event) {
                case 0 -> cluster.crash(id);
                case 1, 2 -> cluster.pause(id);
                case 3 -> cluster.partition(id);
                case 4 -> lab.duties(id).handOverTimeout(Duration.ofSeconds(2)).close();
                case 5, 6 -> cluster.heal();
                case 7 -> restartVoter(LeaseCluster.VOTERS.get(random.nextInt(3)));
                case 8 -> restart(id);
                default -> {}
            }
        }

        private void restartVoter(final String voter) {
            cluster.heal();
            WORKERS.forEach(this::revive);
            restart(voter);
            lab.awaitReady(voter);
        }

        private void restart(final String id) {
            cluster.crash(id);
            revive(id);
        }

        private void revive(final String id) {
            if (!cluster.node(id).isRunning()) {
                cluster.restart(id);
                lab.open(id);
            } else if (cluster.node(id).isPaused()) {
                cluster.resume(id);
            }
        }
    }
}
