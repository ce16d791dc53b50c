package io.gossip.duties.vote;

/**
 * Counts the voters' grants for one lease. The lease is valid once a majority has granted one request, for a time that counts from
 * <i>before</i> that request was sent. Only replies to the open request count, and only one of each voter. Not thread-safe, except for {@link
 * #isValid} and {@link #remainingNs}.
 */
final class Claim {
    private final int voterCount;
    private final long validityNs;
    private long request;
    private long sentNs;
    /** A bit for each voter. */
    private long grants;

    private volatile Validity validity = new Validity(false, 0);

    /** One object, so that other threads read both fields together. */
    private record Validity(boolean isGranted, long untilNs) {}

    Claim(final int voterCount, final long validityNs) {
        this.voterCount = voterCount;
        this.validityNs = validityNs;
    }

    /**
     * Opens a request and closes the previous one.
     *
     * @param number identifies the request; not 0
     * @param nowNs read before the request is sent to the first voter
     */
    void ask(final long number, final long nowNs) {
        request = number;
        sentNs = nowNs;
        grants = 0;
    }

    /**
     * Counts a grant.
     *
     * @param number the request that it answers
     * @param voter the index of the voter
     * @return whether it completed the majority
     */
    boolean onGrant(final long number, final int voter, final long nowNs) {
        if (number != request) {
            return false;
        }
        grants |= 1L << voter;
        final long untilNs = sentNs + validityNs;
        if (Long.bitCount(grants) <= voterCount / 2 || untilNs - nowNs <= 0) {
            return false;
        }
        request = 0;
        final Validity before = validity;
        validity = before.isGranted && before.untilNs - untilNs > 0 ? before : new Validity(true, untilNs);
        return true;
    }

    /** Returns whether that request is the open one and has not reached a majority. */
    boolean awaits(final long number) {
        return request == number;
    }

    /** Ignores further replies to the open request. */
    void closeRequest() {
        request = 0;
    }

    /** Ends the lease. The voters may be sent a release after this call, and never before it. */
    void end() {
        request = 0;
        validity = new Validity(false, 0);
    }

    /** Returns whether the lease is valid at this time. */
    boolean isValid(final long nowNs) {
        final Validity now = validity;
        return now.isGranted && now.untilNs - nowNs > 0;
    }

    /** Returns how long the lease stays valid without a renewal, or 0. */
    long remainingNs(final long nowNs) {
        final Validity now = validity;
        return now.isGranted ? Math.max(0, now.untilNs - nowNs) : 0;
    }
}
