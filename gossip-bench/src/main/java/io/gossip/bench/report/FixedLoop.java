package io.gossip.bench.report;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Locale;

/**
 * The timing of a fixed arithmetic loop. Comparing it before and after a run shows whether the machine's speed was stable.
 *
 * @param millis the median time of the loop
 * @param cores the share of a core that the loop received, which is 1 on an idle machine
 */
public record FixedLoop(double millis, double cores) {
    private static final int REPEATS = 15;
    private static final int WARM_UP = 5;
    private static final int STEPS = 20_000_000;
    private static final double TOLERANCE = 0.1;

    /** {@return a new measurement} It takes about a second. */
    public static FixedLoop measure() {
        final double[] times = new double[REPEATS];
        long blackHole = 0;
        for (int i = 0; i < WARM_UP; i++) {
            blackHole += loop(i);
        }
        final var threads = ManagementFactory.getThreadMXBean();
        final long cpuBegin = threads.getCurrentThreadCpuTime();
        final long begin = System.nanoTime();
        for (int i = 0; i < REPEATS; i++) {
            final long start = System.nanoTime();
            blackHole += loop(i);
            times[i] = (System.nanoTime() - start) / 1e6;
        }
        final double cores = (double) (threads.getCurrentThreadCpuTime() - cpuBegin) / (System.nanoTime() - begin);
        Arrays.sort(times);
        // Never true: it keeps the compiler from leaving out the loops.
        return new FixedLoop(blackHole == 0 ? 0 : times[REPEATS / 2], cores);
    }

    private static long loop(final long seed) {
        long value = seed + 1;
        for (int i = 0; i < STEPS; i++) {
            value ^= value << 13;
            value ^= value >>> 7;
            value ^= value << 17;
        }
        return value;
    }

    /**
     * Compares this measurement with a later one.
     *
     * @param after the measurement after a run
     * @return the reason why the run's figures are unreliable, or an empty string
     */
    public String faultUntil(final FixedLoop after) {
        if (Math.max(millis, after.millis) > (1 + TOLERANCE) * Math.min(millis, after.millis)) {
            return String.format(
                    Locale.ROOT, "a fixed loop took %.1f ms before and %.1f ms after the run", millis, after.millis);
        }
        final double least = Math.min(cores, after.cores);
        return least < 1 - TOLERANCE
                ? String.format(Locale.ROOT, "other programs took %.0f %% of the core", 100 * (1 - least))
                : "";
    }
}
