package io.gossip.duties.vote;

import java.util.concurrent.TimeUnit;

/**
 * Estimates the cluster's current fencing token. The estimate advances by one per millisecond from every token that was observed, so a request
 * usually exceeds the tokens that other members have used since, even if their wall clocks differ. Not thread-safe.
 */
final class TokenClock {
    /** The start of 2020. Counting from there keeps tokens below 2^53, and so exact in JSON, until 2089. */
    private static final long ORIGIN_EPOCH_MS = 1_577_836_800_000L;

    /** At this rate, the {@link Voter#BOUND_LEAD} that a restart skips corresponds to less than the shortest duty time. */
    private static final long FLOOR_PER_MS = 4_096;

    private long highest;
    private long offset = Long.MIN_VALUE / 2;

    /** Returns the token floor of a voter that starts without stored state. It grows much faster than tokens are used. */
    static long initialFloor(final long epochMs) {
        return Math.max(0, Math.min(epochMs - ORIGIN_EPOCH_MS, Voter.MAX_TOKEN / 2 / FLOOR_PER_MS)) * FLOOR_PER_MS;
    }

    /** Returns the wall-clock time at which {@link #initialFloor} reaches the token. */
    static long epochMsOfFloor(final long token) {
        return ORIGIN_EPOCH_MS + token / FLOOR_PER_MS + 1;
    }

    /** Makes later tokens higher than the given one, unless it is out of range. */
    void observe(final long token, final long nowNs) {
        if (token > 0 && token < Voter.MAX_TOKEN) {
            highest = Math.max(highest, token);
            offset = Math.max(offset, token - TimeUnit.NANOSECONDS.toMillis(nowNs));
        }
    }

    /** Returns the estimate, which is at least the wall clock. */
    long current(final long nowNs, final long epochMs) {
        return Math.max(Math.max(highest, epochMs), offset + TimeUnit.NANOSECONDS.toMillis(nowNs));
    }

    /** Returns a token above all that were observed or returned before. */
    long next(final long nowNs, final long epochMs) {
        highest = Math.max(highest + 1, current(nowNs, epochMs));
        return highest;
    }
}
