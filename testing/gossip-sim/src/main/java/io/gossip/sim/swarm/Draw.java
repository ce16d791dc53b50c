package io.gossip.sim.swarm;

import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** Draws random values from lists and ranges. */
final class Draw {
    private Draw() {}

    static int oneOf(final RandomGenerator random, final int... values) {
        return values[random.nextInt(values.length)];
    }

    static <T> T oneOf(final RandomGenerator random, final List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    /** Draws from a closed range, with equal probability for each order of magnitude. Each end is drawn once in ten times. */
    static long between(final RandomGenerator random, final long min, final long max) {
        final double exponent = Math.min(1, Math.max(0, 1.25 * random.nextDouble() - 0.125));
        return Math.round(min * StrictMath.pow((double) max / min, exponent));
    }

    static Duration millis(final RandomGenerator random, final long min, final long max) {
        return Duration.ofMillis(between(random, min, max));
    }
}
