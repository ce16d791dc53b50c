package io.gossip.duties.vote;

import io.gossip.spi.duty.DutyPart;

/** This member's lease on one shard or lock, from the first request to the release. Not thread-safe unless a method says so. */
public abstract sealed class Lease permits ShardLease, LockLease {
    enum State {
        /** Waits for the next attempt. */
        FREE,
        /** Waits for the voters' replies. */
        ASKING,
        /** A lock has been granted and waits for the voters to record its reservation. */
        RESERVING,
        /** Belongs to the application. */
        HELD,
        /** A shard is being handed over, and is renewed until the application has stopped. */
        ENDING,
        /** Released or lost. */
        OVER
    }

    private final DutyPart part;
    final Claim claim;
    State state = State.FREE;
    long token;
    long sinceMs;
    /** When to try again if another member is listed as the holder. */
    long retryAfterExpiryNs;
    /** When to try again otherwise. */
    long earliestRetryNs;

    private volatile boolean isRevoked;

    Lease(final DutyPart part, final Claim claim) {
        this.part = part;
        this.claim = claim;
    }

    /** Returns the shard or the name of the lock. */
    public final DutyPart part() {
        return part;
    }

    /** Returns the fencing token, which is final once the lease has been granted. */
    public final long token() {
        return token;
    }

    /** Returns whether the application may rely on the lease at this time. Thread-safe. */
    public boolean isValid(final long nowNs) {
        return !isRevoked && claim.isValid(nowNs);
    }

    /** Makes the lease invalid for the application from now on, without releasing it. Thread-safe. */
    public final void revoke() {
        isRevoked = true;
    }

    final boolean isRevoked() {
        return isRevoked;
    }

    /** Returns whether a majority has granted the lease and it has not been released. */
    final boolean isGranted() {
        return state == State.HELD || state == State.ENDING || state == State.RESERVING;
    }

    /** Returns whether the periodic renewal includes this lease. */
    abstract boolean needsRenewal(long nowNs);

    /** Returns whether the member's record lists this lease. */
    abstract boolean isPublished();
}
