package io.gossip.simulation;

import io.gossip.sim.swarm.FaultyPathWorkload;
import io.gossip.sim.swarm.LeavingServerWorkload;
import io.gossip.sim.swarm.MessageWorkload;
import io.gossip.sim.swarm.RateWarningWorkload;
import io.gossip.sim.swarm.Swarm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the {@link MessageWorkload} under the swarm test's random settings, links and faults. */
@Tag("long")
class MessageSwarmSimulation {
    static long[] seeds() {
        return Seeds.dear(12);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldDeliverAtMostOnceAndLoseNothingAfterTheFaults(final long seed) {
        Swarm.withoutWrites()
                .with(MessageWorkload::new)
                .replayedBy("MessageSwarmSimulation with -Dlong -Dseeds=1 -Dseeds.first=")
                .run(seed);
    }

    static long[] pathSeeds() {
        return Seeds.dear(10);
    }

    @ParameterizedTest
    @MethodSource("pathSeeds")
    void shouldAnswerAllRequestsBehindALastingFault(final long seed) {
        Swarm.withoutWrites()
                .with(FaultyPathWorkload::new)
                .with(LeavingServerWorkload::new)
                .replayedBy("MessageSwarmSimulation with -Dlong -Dseeds=1 -Dseeds.first=")
                .run(seed);
    }

    static long[] rateSeeds() {
        return Seeds.dear(6);
    }

    @ParameterizedTest
    @MethodSource("rateSeeds")
    void shouldNotOverrunWhatTheDefaultRateProtects(final long seed) {
        Swarm.withoutWrites()
                .with(RateWarningWorkload::new)
                .replayedBy("MessageSwarmSimulation with -Dlong -Dseeds=1 -Dseeds.first=")
                .run(seed);
    }
}
