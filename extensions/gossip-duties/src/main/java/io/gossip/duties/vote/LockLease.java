package io.gossip.duties.vote;

import io.gossip.spi.duty.DutyPart;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The lease on a lock, from the application's request to the release. */
public final class LockLease extends Lease {
    /** How a request ended. */
    public enum Result {
        /** The lock is held. */
        ACQUIRED,
        /** Another owner holds the lock, has reserved it or is ahead in the queue. */
        CONTENDED,
        /** No majority of the voters voted. */
        NO_MAJORITY,
        /** The voters have no room for the lock. */
        FULL,
        /** The member is leaving, or the request was cancelled. */
        ABANDONED
    }

    /** Why a lock ended without its owner releasing it. */
    public enum Loss {
        /** Its maximum hold time has passed. */
        EXPIRED,
        /** The lease could not be renewed in time. */
        NOT_RENEWED,
        /** Its reservation was released by force, or was lost and another process may have held the lock since. */
        SUPERSEDED,
        /** This member has stopped taking part. */
        CLOSED
    }

    /**
     * What the application asks for.
     *
     * @param atMostNs the maximum hold time
     * @param atLeastNs the minimum hold time
     * @param waitNs how long to wait while the lock is held by another owner; 0 for a single attempt
     * @param isReserved whether the name stays reserved for the maximum hold time when the lease is not renewed
     */
    public record Request(long atMostNs, long atLeastNs, long waitNs, boolean isReserved) {}

    /** Receives the events of one lock, on the holder's thread. Implementations must not call back into the holder. */
    public interface Listener {
        /** Called once when the request has ended. */
        void onResult(Result result);

        /** Called when a reserved lock's lease lapses. The name is still reserved, and renewal continues. */
        void onLapsed();

        /** Called at most once, after {@link Result#ACQUIRED}. */
        void onLost(Loss loss);

        /** Called once after {@link Result#ACQUIRED}, when a majority has confirmed the release or the wait for that is over. */
        void onReleased(boolean isConfirmed);
    }

    /** Orders locks whose timers are equal. */
    final long sequence;

    final Request request;
    final Listener listener;
    /** When to give up the request. */
    long deadlineNs;
    /** When the last attempt was sent. Earlier requests were for other tokens. */
    long attemptNs;
    /** The outcome of the last attempt. */
    Result lastResult = Result.NO_MAJORITY;

    /** Whether the last attempt was refused because its token was too low. */
    boolean hadLowToken;
    /** Whether the last attempt left the request in the queues of a majority. */
    boolean isQueued;
    /** Whether a voter has reported the lock as available since the last attempt was sent. */
    boolean isNotified;
    /** Whether the last attempt was abandoned in favour of an immediate one. */
    boolean isRetryOwed;

    boolean hasRepeatedLastAttempt;
    /** Whether the voters had no room for a batch with this request. They may have room for a part of it. */
    boolean isSentAlone;
    /** When the tracker next examines this lock. Changed only while the lock is not among its timers. */
    long timerNs = Holder.NEVER;

    /** The first of the consecutive rounds that a single attempt has abandoned because of a split vote, or 0. */
    long splitRound;

    long ticket;
    /** Version of the reservation that was last sent; 0 if none was. */
    long serial;

    long holdUntilNs;
    long reservedUntilNs;
    /** The latest end of any version of the reservation. Voters may have missed the version that shortened it. */
    long longestReservedUntilNs;
    /** A bit for each voter that has recorded the reservation. */
    long reservedBy;
    /** Receives the result of the extension under way. */
    @Nullable
    Consumer<Boolean> extension;

    /** When to list the lock in the member's record. Short locks are never listed. */
    long publishNs = Holder.NEVER;

    boolean isListed;
    boolean hasLapsed;
    /** Whether a majority has named another owner. */
    boolean isSuperseded;

    private volatile long expiryNs = Holder.NEVER;

    LockLease(
            final DutyPart part,
            final Claim claim,
            final Request request,
            final Listener listener,
            final long sequence) {
        super(part, claim);
        this.sequence = sequence;
        this.request = request;
        this.listener = listener;
    }

    @Override
    public boolean isValid(final long nowNs) {
        return nowNs < expiryNs && super.isValid(nowNs);
    }

    /** Returns whether the name stays reserved when the lease is not renewed. */
    public boolean isReserved() {
        return request.isReserved();
    }

    /** Returns whether a waiter whose timeout has only just passed may replace an attempt whose vote has split since. */
    boolean mayRepeatLastAttempt(final Round round, final DutyTimes times, final long nowNs) {
        return !hasRepeatedLastAttempt && round.splitNs() >= deadlineNs && nowNs - deadlineNs < times.timeoutNs() / 2;
    }

    long expiryNs() {
        return expiryNs;
    }

    void expireAt(final long timeNs) {
        expiryNs = timeNs;
    }

    /** Resets the request for a further attempt, and returns an object that stands for the failed one until it has been released. */
    LockLease detachAttempt(final Claim emptyClaim) {
        final LockLease failed = new LockLease(part(), emptyClaim, request, listener, sequence);
        failed.token = token;
        failed.serial = serial;
        failed.reservedUntilNs = reservedUntilNs;
        failed.longestReservedUntilNs = longestReservedUntilNs;
        claim.end();
        state = State.FREE;
        serial = 0;
        ticket = 0;
        isQueued = false;
        reservedBy = 0;
        isSuperseded = false;
        return failed;
    }

    /** Returns the current version of the reservation, with the times that remain of it. */
    LockFields reservation(final LockFields.Mode mode, final long nowNs) {
        return new LockFields(remainingMs(holdUntilNs, nowNs), remainingMs(reservedUntilNs, nowNs), serial, 0, mode);
    }

    private static long remainingMs(final long untilNs, final long nowNs) {
        return untilNs <= nowNs ? 0 : TimeUnit.NANOSECONDS.toMillis(untilNs - nowNs - 1) + 1;
    }

    /** Returns whether the reservation is being made, changed, or restored after a lapse. Those requests renew the lease as well. */
    boolean isReserving() {
        return state == State.RESERVING || (state == State.HELD && (extension != null || hasLapsed));
    }

    @Override
    boolean needsRenewal(final long nowNs) {
        return state == State.HELD && !isReserving();
    }

    @Override
    boolean isPublished() {
        return state == State.HELD && isListed;
    }
}
