package io.gossip.bench.peers;

import java.io.IOException;
import java.util.OptionalLong;

/**
 * Searches for the longest pause that a cluster tolerates. Failure detectors probe at random, so the result is the longest pause that
 * passed several trials in a row, and not a guarantee.
 */
final class PauseSearch {
    private static final long RESOLUTION_MS = 100;
    private static final long STEP_PERCENT = 5;

    /** One pause of the cluster under test. */
    @FunctionalInterface
    interface Trial {
        /** Returns the time from the start of the pause to the first verdict on a paused node, or nothing if there was none. */
        OptionalLong firstVerdictMs(long pauseMs) throws IOException, InterruptedException;
    }

    private PauseSearch() {}

    /**
     * Starts just below the time of the first verdict on a long pause, and shortens the pause after each further verdict.
     *
     * @param trials the number of consecutive pauses that must pass without a verdict
     * @param limitMs the length of the first pause
     * @return the pause in seconds, which is 0 if none was tolerated, and infinite if the first one was
     */
    static double longestToleratedSeconds(final Trial trial, final int trials, final long limitMs)
            throws IOException, InterruptedException {
        final OptionalLong verdictMs = trial.firstVerdictMs(limitMs);
        if (verdictMs.isEmpty()) {
            return Double.POSITIVE_INFINITY;
        }
        long pauseMs = roundDown(verdictMs.getAsLong());
        int passed = 0;
        while (passed < trials && pauseMs > 0) {
            if (trial.firstVerdictMs(pauseMs).isEmpty()) {
                passed++;
            } else {
                passed = 0;
                pauseMs -= Math.max(RESOLUTION_MS, roundDown(pauseMs * STEP_PERCENT / 100));
            }
        }
        return Math.max(0, pauseMs) / 1e3;
    }

    private static long roundDown(final long millis) {
        return millis - millis % RESOLUTION_MS;
    }
}
