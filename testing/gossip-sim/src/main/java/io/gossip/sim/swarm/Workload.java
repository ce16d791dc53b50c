package io.gossip.sim.swarm;

import io.gossip.sim.VirtualNode;
import java.util.Optional;

/**
 * Operations and checks that take part in a swarm run. An instance serves one run, on one thread. It must take its randomness from
 * {@link SwarmRun#random}, and reports a violation with {@link SwarmRun#fail} or by throwing.
 */
public interface Workload {
    /** Called when a process has started: initially, after a restart, and for a joiner. */
    default void onNodeStarted(final VirtualNode node) {}

    /** Called at the start of each phase. */
    default void onPhase(final Phase phase) {}

    /** Called every {@link SwarmRun#STEP} in all phases, except during the long idle periods of {@link Phase#FAULTS}. */
    default void onStep() {}

    /** {@return what the repaired members have not finished yet} The last two phases fail unless this becomes empty in time. */
    default Optional<String> pending() {
        return Optional.empty();
    }

    /** Makes the final checks and stops everything that causes traffic. The cluster must be idle afterwards. */
    default void onEnd() {}
}
