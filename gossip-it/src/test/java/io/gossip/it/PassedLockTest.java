package io.gossip.it;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.duties.Duties;
import io.gossip.duties.DutyLock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@link Duties#close} waits for the locks that the closing thread has passed to others. Each case has its own node, and all run at once. */
@Tag("long")
@Timeout(120)
class PassedLockTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DUTY_TIME = Duration.ofSeconds(2);

    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** The action of a thread before it closes the duties. */
    private interface Case {
        void run(Member member) throws Exception;
    }

    private static final class Member {
        private final Duties duties;
        private final CountDownLatch working = new CountDownLatch(1);
        private volatile boolean hasFinishedUnderLock;

        Member(final Duties duties) {
            this.duties = duties;
        }

        CompletableFuture<Optional<DutyLock>> takeLater() {
            return duties.takeLater("job", HOUR, Duration.ZERO);
        }

        /** Does not touch the lock until well after the short wait would have ended. */
        void work(final Optional<DutyLock> taken) {
            try (DutyLock lock = taken.orElseThrow()) {
                working.countDown();
                new CompletableFuture<Boolean>()
                        .completeOnTimeout(true, 2 * DUTY_TIME.toMillis(), TimeUnit.MILLISECONDS)
                        .join();
                hasFinishedUnderLock = lock.holds();
            }
        }
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    /** Returns for each case whether its worker still held the lock when it finished, before {@code close} returned. */
    private List<Boolean> runAll(final Case... cases) throws Exception {
        final List<Callable<Boolean>> runs = new ArrayList<>();
        for (final Case one : cases) {
            runs.add(() -> run(one));
        }
        final List<Boolean> results = new ArrayList<>();
        for (final Future<Boolean> result : threads.invokeAll(runs)) {
            results.add(result.get());
        }
        return results;
    }

    private boolean run(final Case one) throws Exception {
        try (Gossiper node = Gossiper.node("a")
                .transport("udp")
                .bind("127.0.0.1:0")
                .dutyTime(DUTY_TIME)
                .build()) {
            final Member member = new Member(Duties.of(node, "a").handOverTimeout(HOUR));
            node.start();
            await().atMost(Duration.ofMinutes(1)).until(() -> node.health().ready());
            one.run(member);
            member.working.await();
            member.duties.close();
            return member.hasFinishedUnderLock;
        }
    }

    @Test
    void shouldWaitForALockThatWasDeliveredToAnotherThreadOrUsedByOne() throws Exception {
        final Case asyncStage = member -> {
            final Object _ = member.takeLater().thenAcceptAsync(member::work, threads);
        };
        final Case stageThatSubmits = member -> {
            final Object _ = member.takeLater().thenAccept(lock -> threads.execute(() -> member.work(lock)));
        };
        final Case composed = member -> {
            final Object _ = CompletableFuture.completedFuture("")
                    .thenCompose(any -> member.takeLater())
                    .thenAcceptAsync(member::work, threads);
        };
        final Case joinedByWorker = member -> {
            final CompletableFuture<Optional<DutyLock>> future = member.takeLater();
            threads.execute(() -> member.work(future.join()));
        };
        final Case usedByWorker = member -> {
            final Optional<DutyLock> lock = member.duties.tryTake("job", HOUR);
            threads.execute(() -> {
                assertTrue(lock.orElseThrow().number() > 0);
                member.work(lock);
            });
        };
        final Case usedOnlyDuringClose = member -> {
            final Optional<DutyLock> lock = member.duties.tryTake("job", HOUR);
            threads.execute(() -> {
                member.working.countDown();
                await().pollInSameThread()
                        .until(() -> member.duties
                                .tryTake("other", HOUR)
                                .map(other -> {
                                    other.close();
                                    return other;
                                })
                                .isEmpty());
                assertTrue(lock.orElseThrow().holds());
                member.work(lock);
            });
        };
        assertEquals(
                List.of(true, true, true, true, true, true),
                runAll(asyncStage, stageThatSubmits, composed, joinedByWorker, usedByWorker, usedOnlyDuringClose));
    }

    /** If a lock counted as passed, {@code close} would wait for an hour. */
    @Test
    void shouldWaitOnlyBrieflyForALockThatTheClosingThreadHasKept() throws Exception {
        final Case joined = member -> {
            assertTrue(member.takeLater().join().orElseThrow().holds());
            member.working.countDown();
        };
        final Case withTimeouts = member -> {
            assertTrue(member.takeLater()
                    .orTimeout(1, TimeUnit.MINUTES)
                    .completeOnTimeout(Optional.empty(), 1, TimeUnit.MINUTES)
                    .get()
                    .isPresent());
            member.working.countDown();
        };
        final Case onlyLoggedByAnother = member -> {
            final DutyLock lock = member.duties.tryTake("job", HOUR).orElseThrow();
            assertFalse(threads.submit(lock::toString).get().isEmpty());
            member.working.countDown();
        };
        assertEquals(List.of(false, false, false), runAll(joined, withTimeouts, onlyLoggedByAnother));
    }
}
