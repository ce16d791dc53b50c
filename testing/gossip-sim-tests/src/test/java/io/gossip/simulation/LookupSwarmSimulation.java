package io.gossip.simulation;

import io.gossip.sim.swarm.SwarmKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares cached and uncached lookups of services and leaders under the swarm test's random settings, links and faults. */
@Tag("long")
class LookupSwarmSimulation {
    static long[] seeds() {
        return Seeds.dear(3, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNeverReturnAStaleResult(final long seed) {
        SwarmKind.LOOKUPS.run(seed);
    }
}
