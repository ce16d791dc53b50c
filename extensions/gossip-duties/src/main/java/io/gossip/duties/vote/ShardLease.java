package io.gossip.duties.vote;

import io.gossip.spi.duty.DutyPart;

/** The lease on a shard of an offered duty, with the progress of the application's callbacks. */
public final class ShardLease extends Lease {
    /** The callback that has been requested and has not returned. */
    enum Call {
        NONE,
        BEGIN,
        END
    }

    Call call = Call.NONE;
    /** Since when the shard is assigned to another member, or {@link Holder#NEVER}. */
    long reassignedNs = Holder.NEVER;

    long endingSinceNs;
    boolean hasResigned;

    ShardLease(final DutyPart part, final Claim claim) {
        super(part, claim);
    }

    /** Returns whether a {@code begin} callback that had to wait for a thread should still be made. */
    public boolean mayBegin(final DutyTimes times, final long nowNs) {
        return state == State.HELD && !isExpiring(times, nowNs);
    }

    /** Returns whether renewal has failed for so long that the application must stop now. */
    public boolean isExpiring(final DutyTimes times, final long nowNs) {
        return claim.remainingNs(nowNs) <= times.stopNs();
    }

    @Override
    boolean needsRenewal(final long nowNs) {
        return isGranted() && claim.isValid(nowNs);
    }

    @Override
    boolean isPublished() {
        return isGranted();
    }
}
