package io.gossip.duties.vote;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The durations that follow from a duty time. Because clocks differ in speed, a holder relies on a grant for less time than a voter keeps it.
 *
 * @param grantNs how long a grant lasts at a voter, and how long a voter refuses requests after its start
 * @param validityNs how long a lease is valid for its holder, counted from before the request
 * @param timeoutNs how long to wait for the replies to one request
 */
public record DutyTimes(long grantNs, long validityNs, long timeoutNs) {
    /** The longest duty time. */
    public static final Duration LONGEST = Duration.ofMinutes(10);

    /** The clocks of two members may differ in speed by less than 1 part in 20. */
    private static final int MARGIN = 20;

    private static final long MAX_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long MAX_WRITE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int RENEWALS_PER_LEASE = 3;
    private static final int STOP_EARLY = 10;
    private static final long NS_PER_MS = 1_000_000;

    /** Returns the durations for a duty time. */
    public static DutyTimes of(final Duration dutyTime) {
        final long grantNs = dutyTime.toNanos();
        return new DutyTimes(grantNs, grantNs - grantNs / MARGIN, Math.min(MAX_TIMEOUT_NS, grantNs / 4));
    }

    /** Returns the duration of a grant in milliseconds, rounded up. */
    long grantMs() {
        return (grantNs + NS_PER_MS - 1) / NS_PER_MS;
    }

    /** Returns how long before the end of a lease the application is told to stop. */
    long stopNs() {
        return grantNs / STOP_EARLY;
    }

    /** Returns how long to wait for replies that a voter sends only after a write to its disk. */
    public long writeTimeoutNs() {
        return Math.min(grantNs / 2, MAX_WRITE_TIMEOUT_NS);
    }

    /** Returns the interval between two renewals. */
    public long renewalNs() {
        return grantNs / RENEWALS_PER_LEASE;
    }
}
