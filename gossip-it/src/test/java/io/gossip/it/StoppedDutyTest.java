package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.duties.Duties;
import io.gossip.duties.DutyLock;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node that is stopped with a good-bye and started again in the same process has duties and locks as before. */
@Timeout(60)
@Tag("long")
class StoppedDutyTest {
    private static final Duration LEAVE_TIME = Duration.ofSeconds(2);
    private static final int TRIES = 10;

    /**
     * Each try waits for the voter for a while.
     *
     * @param name another one each time: a voter that says good-bye may miss that the last lock was given back, and keeps it for the duty time
     */
    private static boolean canTake(final Duties duties, final String name) {
        for (int i = 0; i < TRIES; i++) {
            final Optional<DutyLock> lock = duties.tryTake(name, Duration.ofMinutes(1));
            if (lock.isPresent()) {
                lock.get().close();
                return true;
            }
        }
        return false;
    }

    @Test
    void shouldTakeLocksAfterAStopAndAStart() {
        try (Gossiper voter = DutyNodes.node("a", 2);
                Gossiper node = DutyNodes.node("b", 2);
                Duties voting = Duties.of(voter, "a");
                Duties duties = Duties.of(node, "a")) {
            voter.start();
            node.start(voter.address());
            assertTrue(canTake(voting, "first"));
            assertTrue(canTake(duties, "second"));
            node.stop(LEAVE_TIME);
            node.start(voter.address());
            assertTrue(canTake(duties, "third"));
            voter.stop(LEAVE_TIME);
            voter.start(node.address());
            assertTrue(canTake(voting, "fourth"));
        }
    }
}
