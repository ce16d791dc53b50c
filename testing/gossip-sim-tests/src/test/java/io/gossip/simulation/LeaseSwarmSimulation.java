package io.gossip.simulation;

import io.gossip.sim.swarm.SwarmKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the {@link LeaseWorkload} under the swarm test's random settings, links and faults. */
@Tag("long")
class LeaseSwarmSimulation {
    static long[] seeds() {
        return Seeds.few(3);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldGrantFreeLocksAndNeverHaveTwoHolders(final long seed) {
        SwarmKind.LOCKS.run(seed);
    }
}
