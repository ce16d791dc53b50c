package io.gossip.it;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.LifecycleException;
import io.gossip.duties.Duties;
import io.gossip.duties.Duty;
import io.gossip.duties.DutyLock;
import io.gossip.duties.FencedLock;
import io.gossip.duties.LeaderElection;
import io.gossip.duties.LeadershipListener;
import io.gossip.duties.LockAttempt;
import io.gossip.duties.LockAttempt.Outcome;
import io.gossip.duties.Term;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The behaviour of leases that only real threads and a real logger show. */
@Tag("long")
@Timeout(120)
class DutyThreadsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration HOUR = Duration.ofHours(1);

    private final Logger logger = Logger.getLogger("io.gossip");
    private final Level formerLevel = logger.getLevel();
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final Handler handler = new Handler() {
        @Override
        public void publish(final LogRecord line) {
            lines.add(line.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    private final Gossiper node = Gossiper.node("threads")
            .transport("udp")
            .bind("127.0.0.1:0")
            .dutyTime(Duration.ofSeconds(2))
            .build();

    @BeforeEach
    void start() {
        logger.setLevel(Level.INFO);
        logger.setUseParentHandlers(false);
        logger.addHandler(handler);
        node.start();
    }

    @AfterEach
    void stop() {
        node.close();
        logger.removeHandler(handler);
        logger.setUseParentHandlers(true);
        logger.setLevel(formerLevel);
    }

    private void awaitLine(final String start) {
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertTrue(lines.stream().anyMatch(line -> line.startsWith(start)), lines::toString));
    }

    @Test
    void shouldLogVotersThatDoNotExist() {
        try (Duties duties = Duties.of(node, "misspelled")) {
            duties.election("report");
            awaitLine("voters not reached, node=threads");
        }
    }

    @Test
    void shouldLogLeadershipChangesAndLostLocks() throws InterruptedException {
        try (Duties duties = Duties.of(node, "threads")) {
            try (LeaderElection election = duties.election("report")) {
                assertTrue(election.awaitLeadership(TIMEOUT));
                awaitLine("leadership acquired, node=threads name='report'");
            }
            awaitLine("leadership released, node=threads name='report'");
            assertEquals(
                    Outcome.ACQUIRED,
                    duties.lock("job", Duration.ofMillis(1)).tryAcquire(TIMEOUT).outcome());
            awaitLine("lock lost, node=threads name='job'");
        }
    }

    @Test
    void shouldWaitInCloseUntilTheLockIsReleasedAndIgnoreASecondClose() throws InterruptedException {
        final Duties duties = Duties.of(node, "threads");
        final FencedLock lock =
                duties.lock("job", HOUR).tryAcquire(TIMEOUT).lock().orElseThrow();
        final Thread closing = new Thread(duties::close);
        closing.start();
        closing.join(3_000);
        assertTrue(closing.isAlive());
        awaitLine("shutdown waits for lock, node=threads name='job'");
        assertTrue(lock.holds(), "renewed for longer than the duty time");
        assertEquals(
                Outcome.SHUTTING_DOWN,
                duties.lock("other", HOUR).tryAcquire(Duration.ZERO).outcome());
        assertTrue(lock.unlock());
        closing.join(TIMEOUT.toMillis());
        assertFalse(closing.isAlive());

        duties.close();
        lock.close();
        assertThrows(LifecycleException.class, () -> duties.tryTake("job", HOUR));
    }

    @Test
    void shouldNotWaitOutTheHandOverTimeoutForALockThatTheClosingThreadTook() {
        final Duties duties = Duties.of(node, "threads").handOverTimeout(HOUR);
        final DutyLock lock = await().atMost(TIMEOUT)
                .pollInSameThread()
                .until(() -> duties.tryTake("job", HOUR), Optional::isPresent)
                .orElseThrow();
        duties.close();
        assertFalse(lock.holds());
        awaitLine("lock lost, node=threads name='job'");
        lock.close();
        awaitLine("unlock failed, node=threads name='job'");
    }

    @Test
    void shouldReturnFromACloseInsideOnRevoked() throws InterruptedException {
        final Duties duties = Duties.of(node, "threads").handOverTimeout(HOUR);
        final CountDownLatch closed = new CountDownLatch(1);
        final LeaderElection election = duties.election("report", new LeadershipListener() {
            @Override
            public void onRevoked() {
                duties.close();
                closed.countDown();
            }
        });
        assertTrue(election.awaitLeadership(TIMEOUT));
        election.resign();
        assertTrue(closed.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThrows(LifecycleException.class, () -> duties.withdraw("report")));
    }

    @Test
    void shouldEndAllWaitsWhenTheNodeIsClosed() throws Exception {
        try (Duties duties = Duties.of(node, "absent")) {
            final LeaderElection election = duties.election("report");
            final CompletableFuture<LockAttempt> attempt =
                    duties.lock("job", HOUR).acquireAsync(HOUR);
            node.close();
            assertFalse(election.awaitLeadership(HOUR));
            assertFalse(duties.election("later").awaitLeadership(HOUR));
            assertEquals(Outcome.SHUTTING_DOWN, attempt.get().outcome());
        }
    }

    @Test
    void shouldWithdrawTheRequestOfAnInterruptedThread() throws InterruptedException {
        try (Duties duties = Duties.of(node, "threads")) {
            Thread.currentThread().interrupt();
            assertThrows(
                    InterruptedException.class, () -> duties.lock("job", HOUR).tryAcquire(TIMEOUT));
            assertTrue(duties.lock("job", HOUR)
                    .tryAcquire(TIMEOUT)
                    .lock()
                    .orElseThrow()
                    .unlock());
        }
    }

    @Test
    void shouldNotStartAThreadForEachOfAThousandSlowShards() throws InterruptedException {
        final Set<Thread> threads = ConcurrentHashMap.newKeySet();
        final CountDownLatch begun = new CountDownLatch(1_000);
        try (Duties duties = Duties.of(node, "threads")) {
            duties.offer("big", 1_000, new Duty() {
                @Override
                public void begin(final Term term) {
                    threads.add(Thread.currentThread());
                    new CompletableFuture<Boolean>()
                            .completeOnTimeout(true, 1, TimeUnit.SECONDS)
                            .join();
                    begun.countDown();
                }

                @Override
                public void end(final Term term) {}
            });
            assertTrue(begun.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
            assertTrue(threads.size() < 500, () -> "threads=" + threads.size());
        }
    }
}
