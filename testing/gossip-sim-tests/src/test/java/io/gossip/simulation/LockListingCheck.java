package io.gossip.simulation;

import io.gossip.duties.Duties;
import io.gossip.duties.FencedLock;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.swarm.SwarmRun;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.random.RandomGenerator;

/**
 * Checks that a process removes released locks from its record in time. It acquires a batch of locks, holds them until they are listed, and
 * releases them one by one. The size of a batch lies on either side of the number above which releases are published in steps.
 */
final class LockListingCheck {
    private static final int MAX_BATCH = 64;
    private static final int STEPS_PER_BATCH = 3_000;
    private static final int HOLD_STEPS = 200;
    /** The 200 ms of a publication, and a margin for the drift of the clock. */
    private static final int MAX_LISTED_STEPS = 22;

    private final SwarmRun run;
    private final VirtualNode node;
    private final Duties duties;
    private final RandomGenerator random;
    private final Queue<FencedLock> held = new ArrayDeque<>();
    private final Queue<Release> releases = new ArrayDeque<>();
    /** Counts only the steps in which the process has run. */
    private long step;

    private long releaseStep;

    private record Release(FencedLock lock, long step) {}

    LockListingCheck(final SwarmRun run, final VirtualNode node, final Duties duties) {
        this.run = run;
        this.node = node;
        this.duties = duties;
        this.random = run.random("listing/" + node.id() + "/" + node.life());
    }

    /** Called in each step in which the node is usable. */
    void onStep() {
        step++;
        if (!releases.isEmpty() && step - releases.element().step > MAX_LISTED_STEPS) {
            checkUnlisted(releases.remove().lock);
        }
        if (step < releaseStep) {
            return;
        }
        if (!held.isEmpty()) {
            if (random.nextInt(4) == 0) {
                run.countOperations(1);
                releases.add(new Release(held.element(), step));
                held.remove().close();
            }
        } else if (run.phase().isActive() && random.nextInt(STEPS_PER_BATCH) == 0) {
            acquire(1 + random.nextInt(MAX_BATCH));
        }
    }

    private void acquire(final int count) {
        run.note(node.id() + " acquires " + count + " locks");
        run.countOperations(count);
        releaseStep = step + HOLD_STEPS;
        for (int i = 0; i < count; i++) {
            final Object _ = duties.lock(node.id() + "-" + i, LeaseCluster.HOUR)
                    .acquireAsync(Duration.ZERO)
                    .thenAccept(attempt -> attempt.lock().ifPresent(held::add));
        }
    }

    private void checkUnlisted(final FencedLock lock) {
        final DutyRecord record = node.store().value(node.id(), DutyRecord.KEY).orElse(DutyRecord.NONE);
        if (record.holds(new DutyPart(lock.duty(), 0), lock.fencingToken())) {
            run.fail(node.id() + " still lists the released lock " + lock.duty());
        }
    }
}
