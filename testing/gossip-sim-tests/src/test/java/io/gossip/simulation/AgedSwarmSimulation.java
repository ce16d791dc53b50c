package io.gossip.simulation;

import io.gossip.sim.swarm.KnownFailures;
import io.gossip.sim.swarm.Swarm;
import io.gossip.sim.swarm.SwarmKind;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs consecutive seeds of the swarm test on clusters with a past. */
@Tag("long")
class AgedSwarmSimulation {
    private static final KnownFailures KNOWN = KnownFailures.none();

    private static final KnownFailures WITH_LOCKS = KnownFailures.none();

    static LongStream seeds() {
        return Seeds.withListed(Seeds.range(1, Seeds.usualOrFull(2, 12)), KNOWN);
    }

    static LongStream seedsWithLocks() {
        return Seeds.withListed(Seeds.range(1, Seeds.usualOrFull(2, 10)), WITH_LOCKS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldBehaveLikeANewCluster(final long seed) {
        KNOWN.check(seed, Swarm.standard().aged()::run);
    }

    @ParameterizedTest
    @MethodSource("seedsWithLocks")
    void shouldGrantLocksLikeANewCluster(final long seed) {
        WITH_LOCKS.check(seed, SwarmKind.AGEDLOCKS::run);
    }
}
