package io.gossip.simulation;

import io.gossip.duties.Duties;
import io.gossip.duties.FencedLock;
import io.gossip.sim.swarm.SwarmRun;
import java.time.Duration;

/**
 * Checks that a reservation without a living holder lasts until its deadline. Members acquire a name with a minimum hold time and release it at
 * once. When all voters have stored that, the name must stay blocked as long as a majority of them keeps its disk and its time.
 */
final class MinimumHoldCheck {
    private static final Duration HOLD = Duration.ofSeconds(30);
    /** Allows for the drift of the voters' clocks. */
    private static final Duration CHECKED = Duration.ofSeconds(28);

    private final SwarmRun run;
    private final VoterFaults faults;
    private long token;
    private int restartsBefore;
    private Duration blockedUntil = Duration.ZERO;
    private boolean isStored;
    /** Reported by the next step, because a future would swallow the failure. */
    private String violation = "";

    MinimumHoldCheck(final SwarmRun run, final VoterFaults faults) {
        this.run = run;
        this.faults = faults;
    }

    void attempt(final Duties duties) {
        final Duration asked = run.cluster().elapsed();
        final int restarts = faults.restarts();
        final Object _ = duties.lock("minimum", HOLD)
                .atLeast(HOLD)
                .acquireAsync(Duration.ZERO)
                .thenAccept(attempt -> attempt.lock().ifPresent(lock -> onAcquired(lock, asked, restarts)));
    }

    private void onAcquired(final FencedLock lock, final Duration asked, final int restarts) {
        final Duration early = blockedUntil.minus(run.cluster().elapsed());
        if (isStored
                && lock.fencingToken() > token
                && !early.isNegative()
                && faults.isMajorityIntactSince(restartsBefore)) {
            violation = "a minimum hold time ended " + early.toMillis() + " ms early";
        }
        token = lock.fencingToken();
        restartsBefore = restarts;
        blockedUntil = asked.plus(CHECKED);
        isStored = false;
        lock.close();
    }

    void onStep() {
        if (!violation.isEmpty()) {
            run.fail(violation);
        }
        // After a restart, a voter's entry could be a copy with a wrong deadline.
        if (!isStored && token != 0 && faults.restarts() == restartsBefore && faults.haveAllStored(token)) {
            isStored = true;
            run.note("all voters have stored a minimum hold time");
        }
    }
}
