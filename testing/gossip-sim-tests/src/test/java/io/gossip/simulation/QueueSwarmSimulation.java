package io.gossip.simulation;

import io.gossip.sim.swarm.SwarmKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Fills the queue between two zones under the swarm test's random settings, links and faults. */
@Tag("long")
class QueueSwarmSimulation {
    static long[] seeds() {
        return Seeds.dear(3, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldDeclareNoMemberDownBehindAQueue(final long seed) {
        SwarmKind.QUEUES.run(seed);
    }
}
