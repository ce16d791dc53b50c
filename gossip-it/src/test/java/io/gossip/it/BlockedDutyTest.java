package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.duties.Duties;
import io.gossip.duties.Duty;
import io.gossip.duties.Term;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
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
}
