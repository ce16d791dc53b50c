package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.duties.DutyLock;
import io.gossip.duties.LockAttempt;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shards move evenly, and only after their holder has stopped. */
class HandOverSimulation {
    private static final String[] VOTERS = {"n0", "n1", "n2"};

    private static DutyLab withVoters(final int nodes, final int shards) {
        final DutyLab lab = new DutyLab(nodes, shards, Duration.ofSeconds(3), false, 1);
        List.of(VOTERS).forEach(voter -> lab.vote(voter, VOTERS));
        return lab;
    }

    /** Returns a cluster in which n4 has just joined n3, whose {@code end} returns after the given time. */
    private static DutyLab scaledUp(final Duration endTime, final Duration handOverTimeout) {
        final DutyLab lab = withVoters(5, 2);
        lab.serve("n3", VOTERS);
        lab.duties.get("n3").handOverTimeout(handOverTimeout);
        lab.run(Duration.ofSeconds(6));
        lab.callbackDelays.put("n3", endTime);
        lab.serve("n4", VOTERS);
        return lab;
    }

    @Test
    void shouldRenewAShardUntilItsEndReturns() {
        final DutyLab lab = scaledUp(Duration.ofSeconds(8), Duration.ofSeconds(30));
        lab.run(Duration.ofMillis(8_500));
        assertEquals(List.of(2, 0), List.of(lab.count("n3"), lab.count("n4")));
        lab.run(Duration.ofSeconds(2));
        assertEquals(List.of(1, 1), List.of(lab.count("n3"), lab.count("n4")));
    }

    @Test
    @Tag("long")
    void shouldMoveAShardAfterTheHandOverTimeout() {
        final DutyLab lab = scaledUp(Duration.ofHours(1), Duration.ofSeconds(5));
        lab.run(Duration.ofMillis(5_500));
        assertEquals(List.of(2, 0), List.of(lab.count("n3"), lab.count("n4")));
        lab.run(Duration.ofSeconds(2));
        assertEquals(List.of(1, 1), List.of(lab.count("n3"), lab.count("n4")));
    }

    @Tag("long")
    @Test
    void shouldGiveEveryNewMemberItsShareWithTheFewestMoves() {
        final DutyLab lab = new DutyLab(21, 64, Duration.ofSeconds(3), false, 1);
        IntStream.range(0, 16).forEach(member -> lab.serve("n" + member, VOTERS));
        lab.run(Duration.ofSeconds(8));
        final int before = lab.moves;
        IntStream.range(16, 21).forEach(member -> lab.serve("n" + member, VOTERS));
        lab.run(Duration.ofSeconds(5));
        final IntSummaryStatistics loads =
                IntStream.range(0, 21).map(member -> lab.count("n" + member)).summaryStatistics();
        assertTrue(loads.getSum() == 64 && loads.getMin() == 3 && loads.getMax() == 4, loads::toString);
        assertEquals(15, lab.moves - before);
    }

    static long[] seeds() {
        return Seeds.dear(2);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNeverOverlapWorkDuringDeployments(final long seed) {
        new Schedule(seed).play();
    }

    /**
     * Graceful shutdowns, slow callbacks and cancelled requests on a working network. No lease may be lost then, so the work itself must not
     * overlap, although it never looks at its lease.
     */
    private static final class Schedule {
        private static final List<String> WORKERS = List.of("n3", "n4", "n5");
        private static final int SHARDS = 6;
        private static final Duration HOUR = Duration.ofHours(1);

        private final DutyLab lab;
        private final Set<String> closed = new HashSet<>();
        /** The members that are running the locked job. */
        private final List<String> runners = new ArrayList<>();

        private int runs;

        Schedule(final long seed) {
            lab = new DutyLab(6, SHARDS, Duration.ofSeconds(3), false, seed);
            List.of(VOTERS).forEach(voter -> lab.vote(voter, VOTERS));
            WORKERS.forEach(id -> lab.serve(id, VOTERS));
        }

        void play() {
            for (int step = 0; step < 120; step++) {
                act(WORKERS.get(lab.random.nextInt(WORKERS.size())));
                run(lab.random.nextInt(1, 150));
            }
            assertTrue(runs >= 3 && lab.moves > SHARDS, () -> "runs=" + runs + " moves=" + lab.moves);
            lab.callbackDelays.clear();
            run(2_000);
            List.copyOf(closed).forEach(this::restartIfIdle);
            run(600);
            assertEquals(List.of(2, 2, 2), WORKERS.stream().map(lab::count).toList());
            final List<DutyLock> taken = new ArrayList<>();
            lab.take("n0", "job", Duration.ZERO, taken);
            run(100);
            assertEquals(1, taken.size(), "no cancelled request has left the lock held");
        }

        private void run(final int ticks) {
            for (int tick = 0; tick < ticks; tick++) {
                lab.run(Duration.ofMillis(10));
                assertTrue(runners.size() <= 1, runners::toString);
                IntStream.range(0, SHARDS)
                        .mapToObj(lab::workers)
                        .forEach(workers -> assertTrue(workers.size() <= 1, workers::toString));
            }
        }

        private void act(final String id) {
            if (closed.contains(id)) {
                restartIfIdle(id);
                return;
            }
            switch (lab.random.nextInt(6)) {
                case 0 -> {
                    closed.add(id);
                    lab.duties.get(id).close();
                }
                case 1 -> lab.callbackDelays.put(id, Duration.ofSeconds(4L * lab.random.nextInt(3)));
                default -> requestJob(id);
            }
        }

        private void restartIfIdle(final String id) {
            if (!runners.contains(id)
                    && IntStream.range(0, SHARDS)
                            .noneMatch(shard -> lab.workers(shard).contains(id))) {
                closed.remove(id);
                lab.restart(id, VOTERS);
            }
        }

        private void requestJob(final String id) {
            final VirtualNode node = lab.cluster.node(id);
            final Duration runTime = Duration.ofMillis(lab.random.nextInt(7_000));
            final CompletableFuture<LockAttempt> attempt =
                    lab.duties.get(id).lock("job", HOUR).acquireAsync(Duration.ofSeconds(lab.random.nextInt(3)));
            final Object _ = attempt.thenAccept(result -> result.lock().ifPresent(lock -> {
                runs++;
                runners.add(id);
                node.runAfter(runTime, () -> {
                    runners.remove(id);
                    lock.close();
                });
            }));
            if (lab.random.nextInt(3) == 0) {
                node.runAfter(Duration.ofNanos(lab.random.nextInt(1_000_000)), () -> attempt.cancel(false));
            }
        }
    }
}
