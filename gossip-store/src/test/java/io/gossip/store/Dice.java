package io.gossip.store;

import java.util.List;
import java.util.Random;

/** The random choices of the generators. Listing a choice several times makes it more likely. */
record Dice(Random random) {
    boolean chance(final int percent) {
        return random.nextInt(100) < percent;
    }

    int below(final int bound) {
        return random.nextInt(bound);
    }

    int pick(final int... choices) {
        return choices[below(choices.length)];
    }

    long pickLong(final long... choices) {
        return choices[below(choices.length)];
    }

    <T> T oneOf(final List<T> choices) {
        return choices.get(below(choices.size()));
    }

    int plusOrMinusOne() {
        return pick(-1, 1);
    }
}
