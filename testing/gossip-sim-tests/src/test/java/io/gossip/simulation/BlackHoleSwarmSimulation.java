package io.gossip.simulation;

import io.gossip.sim.swarm.BlackHoleWorkload;
import io.gossip.sim.swarm.Swarm;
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
        Swarm.withoutWrites()
                .withNodes(3)
                .with(BlackHoleWorkload::new)
                .replayedBy("BlackHoleSwarmSimulation with -Dseeds=1 -Dseeds.first=")
                .run(seed);
    }
}
