package io.gossip.simulation;

import io.gossip.sim.swarm.KnownFailures;
import io.gossip.sim.time.RandomStreams;
import java.util.stream.LongStream;

/**
 * The seeds of a simulation: in the build as few as it names, with {@code -Dseeds=1000} so many, with
 * {@code -Dseeds.first=77} others.
 */
public final class Seeds {
    /** The value of {@code -Dseeds.shift}, which the simulator adds to every seed. */
    public static final long SHIFT = new RandomStreams(0).seed();

    private Seeds() {}

    /** Returns the argument with which the simulator uses exactly this seed, whatever the shift. */
    public static long pinned(final long seed) {
        return seed - SHIFT;
    }

    /** @return this many, unless the command line says how many */
    public static long[] few(final int count) {
        return range(0, count);
    }

    /** Returns consecutive seeds. The command line can override the first seed and the count. */
    public static long[] range(final long first, final int count) {
        final long from = Long.getLong("seeds.first", first);
        return LongStream.range(from, from + Integer.getInteger("seeds", count)).toArray();
    }

    /** @return one, where all would take several seconds; with {@code -Dfull} this many */
    public static long[] dear(final int count) {
        return dear(1, count);
    }

    /** Returns the first count of seeds in the default build, the second with {@code -Dfull}, and a quarter of that with {@code -Dlong} alone. */
    public static long[] dear(final int defaultCount, final int fullCount) {
        final int quarter = Math.max(defaultCount, (fullCount + 3) / 4);
        return few(isLong() ? usualOrFull(quarter, fullCount) : defaultCount);
    }

    /** Returns the second number with {@code -Dfull}, and otherwise the first. */
    public static int usualOrFull(final int usual, final int full) {
        return Boolean.getBoolean("full") ? full : usual;
    }

    /** Returns whether this build runs the long simulations. */
    static boolean isLong() {
        return Boolean.getBoolean("long");
    }

    /** Returns the seeds, and with {@code -Dlong} also those that are known to fail, unless the command line chooses other seeds. */
    static LongStream withListed(final long[] seeds, final KnownFailures known) {
        final boolean runsListed = isLong() && SHIFT == 0 && Long.getLong("seeds.first") == null;
        return LongStream.concat(LongStream.of(seeds), runsListed ? known.seeds() : LongStream.empty())
                .distinct();
    }
}
