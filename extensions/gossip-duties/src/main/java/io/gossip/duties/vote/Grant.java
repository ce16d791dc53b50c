package io.gossip.duties.vote;

import org.jspecify.annotations.Nullable;

/**
 * The last grant that a voter made for one shard or lock, and the rules for making the next. A grant is <i>live</i> until it expires or is
 * released. Immutable.
 *
 * @param owner the process that received it; 0 for none
 * @param token its fencing token
 * @param untilNs when it expires
 * @param isReleased whether the owner has released it
 * @param highestToken a new grant needs a token above this one
 */
record Grant(long owner, long token, long untilNs, boolean isReleased, long highestToken) {
    /** Returns the state of a name of which the voter knows only an upper bound of its earlier tokens. */
    static Grant none(final long highestToken, final long nowNs) {
        return new Grant(0, 0, nowNs, true, highestToken);
    }

    boolean isLive(final long nowNs) {
        return !isReleased && untilNs - nowNs > 0;
    }

    /** Returns whether this is the live grant of exactly that request, as it is when a request is retransmitted. */
    boolean isLiveFor(final long requester, final long requestedToken, final long nowNs) {
        return requester == owner && requestedToken == token && isLive(nowNs);
    }

    /** Returns the time until expiry, or 0 if the grant is not live. */
    long remainingNs(final long nowNs) {
        return isLive(nowNs) ? untilNs - nowNs : 0;
    }

    /** Returns the grant for a request to acquire the lease, or null if it is refused. */
    @Nullable
    Grant acquire(final long requester, final long requestedToken, final long nowNs, final long durationNs) {
        final boolean isRefused = (isLive(nowNs) && requester != owner) || requestedToken <= highestToken;
        return isRefused && !isLiveFor(requester, requestedToken, nowNs)
                ? null
                : next(requester, requestedToken, nowNs + durationNs);
    }

    /**
     * Returns the grant for a request to renew the lease, or null if it is refused. A grant that has expired or been forgotten can be renewed
     * as long as no other process has a live one.
     */
    @Nullable
    Grant renew(final long requester, final long requestedToken, final long nowNs, final long durationNs) {
        // A lower token of the same owner belongs to a delayed request.
        final boolean isRefused =
                requester == owner ? requestedToken < token || (requestedToken == token && isReleased) : isLive(nowNs);
        return isRefused ? null : next(requester, requestedToken, nowNs + durationNs);
    }

    /** Returns this grant, released if it belongs to the requester and is not newer than the release. */
    Grant release(final long requester, final long releasedToken) {
        return new Grant(
                owner, token, untilNs, isReleased || (requester == owner && token <= releasedToken), highestToken);
    }

    /** Returns this grant with the additional condition that the next token exceeds the given one. */
    Grant requiringTokenAbove(final long usedToken) {
        return new Grant(owner, token, untilNs, isReleased, Math.max(highestToken, usedToken));
    }

    private Grant next(final long requester, final long requestedToken, final long nextUntilNs) {
        return new Grant(requester, requestedToken, nextUntilNs, false, Math.max(highestToken, requestedToken));
    }
}
