package io.gossip.simulation;

import io.gossip.sim.swarm.SwarmKind;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the faults of the swarm test behind MTU black holes. */
@Tag("long")
class BlackHoleSwarmSimulation {
    static LongStream seeds() {
        return LongStream.of(Seeds.dear(8));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldMakeProgressWhenLongPacketsAreDropped(final long seed) {
        SwarmKind.HOLE.run(seed);
    }
}
