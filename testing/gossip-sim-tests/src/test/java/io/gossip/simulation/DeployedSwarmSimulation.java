package io.gossip.simulation;

import io.gossip.sim.swarm.SwarmKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs consecutive seeds of the swarm test with drawn timers and layouts. */
@Tag("long")
class DeployedSwarmSimulation {
    static long[] lightSeeds() {
        return Seeds.dear(80);
    }

    static long[] seeds() {
        return Seeds.dear(12);
    }

    @ParameterizedTest
    @MethodSource("lightSeeds")
    void shouldKeepTheQuorumInAnyLayout(final long seed) {
        SwarmKind.LAYOUTS.run(seed);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldMakeProgressWithAnyTimers(final long seed) {
        SwarmKind.DEPLOYED.run(seed);
    }
}
