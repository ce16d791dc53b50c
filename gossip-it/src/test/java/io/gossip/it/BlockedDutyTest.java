package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.duties.DistributedLock;
import io.gossip.duties.Duties;
import io.gossip.duties.Duty;
import io.gossip.duties.FencedLock;
import io.gossip.duties.Term;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** On real threads: a call of the user's that does not come back holds up its own duty alone, and is reported. */
@Timeout(60)
@Tag("long")
class BlockedDutyTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final CountDownLatch never = new CountDownLatch(1);

    private void block() {
        try {
            never.await();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private final Duty beginsForEver = new Duty() {
        @Override
        public void begin(final Term term) {
            block();
        }

        @Override
        public void end(final Term term) {
            // Has nothing to stop.
        }
    };

    private final Duty endsForEver = new Duty() {
        @Override
        public void begin(final Term term) {
            // Has nothing to do.
        }

        @Override
        public void end(final Term term) {
            block();
        }
    };

    @AfterEach
    void release() {
        never.countDown();
    }

    @Test
    void shouldGoOnWithOtherDutiesAndTellWhichOneBlocks() {
        try (Gossiper node = DutyNodes.node("a", 1);
                Duties duties = Duties.of(node, "a")) {
            node.start();
            duties.handOverTimeout(Duration.ofSeconds(1)).offer("stuck", beginsForEver);
            assertTrue(node.await(seen -> duties.holder("stuck").isPresent(), PATIENCE));
            duties.offer("report", DutyNodes.IDLE);
            assertTrue(node.await(
                    seen -> node.health().problems().stream()
                            .anyMatch(problem -> problem.code().equals("duty-blocks")
                                    && problem.fact().contains("stuck")),
                    PATIENCE));
            assertEquals(Optional.of(NodeId.of("a")), duties.holder("report"));
        }
    }

    @Test
    void shouldLeaveADutyToOthersWhenItsEndDoesNotComeBackAtTheClose() {
        try (Gossiper voter = DutyNodes.node("a", 2);
                Gossiper node = DutyNodes.node("b", 2);
                Duties voting = Duties.of(voter, "a")) {
            voter.start();
            node.start(voter.address());
            try (Duties duties = Duties.of(node, "a")) {
                duties.handOverTimeout(Duration.ofSeconds(1)).offer("report", endsForEver);
                assertTrue(voter.await(seen -> voting.holder("report").isPresent(), PATIENCE));
            }
            voting.offer("report", DutyNodes.IDLE);
            assertTrue(voter.await(seen -> voting.holder("report").equals(Optional.of(NodeId.of("a"))), PATIENCE));
        }
    }

    @Test
    void shouldReportABlockedLeaseThreadAndItsShardsUntilItResumes() throws InterruptedException {
        try (Gossiper voter = DutyNodes.node("a", 2);
                Gossiper node = DutyNodes.node("b", 2);
                Duties voting = Duties.of(voter, "a");
                Duties duties = Duties.of(node, "a")) {
            voter.start();
            node.start(voter.address());
            duties.offer("report", DutyNodes.IDLE);
            assertTrue(voter.await(seen -> voting.holder("report").isPresent(), PATIENCE));
            // The lock is taken, so that the action is added before the future completes.
            final FencedLock taken =
                    voting.lock("job", PATIENCE).tryAcquire(PATIENCE).lock().orElseThrow();
            final CompletableFuture<String> thread = duties.lock("job", PATIENCE)
                    .acquireAsync(PATIENCE)
                    .thenApply(attempt -> {
                        block();
                        attempt.lock().ifPresent(FencedLock::close);
                        return Thread.currentThread().getName();
                    });
            taken.close();
            try {
                assertTrue(node.await(
                        seen -> reports(node, "duty-blocks") && node.health().ready(), PATIENCE));
                assertTrue(voter.await(
                        seen -> reports(voter, "duty-without-holder")
                                && voter.health().ready(),
                        PATIENCE));
            } finally {
                never.countDown();
            }
            assertTrue(thread.join().startsWith("gossip-b-duties"), thread.join());
            assertTrue(node.await(
                    seen -> !reports(node, "duty-blocks") && !reports(voter, "duty-without-holder"), PATIENCE));
        }
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // as in the guide
    void shouldAcquireLeasesWhileAJobBlocksOnAnExecutor() throws InterruptedException {
        final Executor executor = task -> new Thread(task).start();
        final Duration timeout = PATIENCE;
        final CountDownLatch started = new CountDownLatch(1);
        final Consumer<FencedLock> job = held -> {
            started.countDown();
            block();
            held.close();
        };
        try (Gossiper node = DutyNodes.node("a", 1);
                Duties duties = Duties.of(node, "a")) {
            final DistributedLock lock = duties.lock("job", PATIENCE);
            lock.acquireAsync(timeout).thenAcceptAsync(attempt -> attempt.lock().ifPresent(job), executor);
            node.start();
            started.await();
            duties.offer("report", DutyNodes.IDLE);
            assertTrue(node.await(seen -> duties.holder("report").isPresent(), PATIENCE));
            never.countDown();
        }
    }

    private static boolean reports(final Gossiper node, final String code) {
        return node.health().problems().stream()
                .anyMatch(problem -> problem.code().equals(code));
    }
}
