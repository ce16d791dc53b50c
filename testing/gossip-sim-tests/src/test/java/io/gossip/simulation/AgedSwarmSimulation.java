package io.gossip.simulation;

import io.gossip.sim.swarm.KnownFailures;
import io.gossip.sim.swarm.Swarm;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs consecutive seeds of the swarm test on clusters with a past. */
@Tag("long")
class AgedSwarmSimulation {
    private static final KnownFailures KNOWN = KnownFailures.none()
            .with(
                    290,
                    "has sent",
                    "while a one-way cut withholds the acks, each of 100 writes a second is broadcast eleven more times");

    private static final KnownFailures WITH_LOCKS = KnownFailures.none()
            .with(
                    10,
                    "was not granted",
                    "not traced; one of three voters competes for the lock over a link of 480 kbit/s")
            .with(
                    21,
                    "has sent",
                    "after loss and reordering, the ballots for five voters are repeated and relayed together");

    static LongStream seeds() {
        return Seeds.withListed(Seeds.range(1, Boolean.getBoolean("long") ? 12 : 1), KNOWN);
    }

    static LongStream seedsWithLocks() {
        return Seeds.withListed(Seeds.range(1, 4), WITH_LOCKS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldBehaveLikeANewCluster(final long seed) {
        KNOWN.check(seed, Swarm.standard().aged()::run);
    }

    @ParameterizedTest
    @MethodSource("seedsWithLocks")
    void shouldGrantLocksLikeANewCluster(final long seed) {
        final Swarm swarm = Swarm.withoutWrites()
                .aged()
                .with(LeaseWorkload::new)
                .withPacketBound()
                .replayedBy("AgedSwarmSimulation with -Dlong -Dseeds=1 -Dseeds.first=");

        WITH_LOCKS.check(seed, swarm::run);
    }
}
