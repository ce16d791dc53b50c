package io.gossip.sim.swarm;

import java.util.List;
import java.util.random.RandomGenerator;

/** Draws one of several values with equal probability. */
final class Draw {
    private Draw() {}

    static int oneOf(final RandomGenerator random, final int... values) {
        return values[random.nextInt(values.length)];
    }

    static <T> T oneOf(final RandomGenerator random, final List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
