package io.gossip.duties.vote;

import io.gossip.spi.duty.DutyPart;

/** How a member stands with one part of a duty, from the first question until it has given it back. One thread, but for what says else. */
public final class Stake {
    /** What comes next. */
    enum State {
        /** To ask the voters. */
        FREE,
        /** Their answers. */
        ASKING,
        /** The same for the second question, which makes the rest of a lock known. */
        RESTING,
        /** The user's code does its work. */
        HELD,
        /** It has been told to stop. */
        ENDING,
        /** The part is not this member's any more, and the user's code has not come back. */
        OVER
    }

    private final DutyPart part;
    private final Terms terms;
    final Claim claim;
    State state = State.FREE;
    long term;
    long sinceMs;
    /** When to ask again. */
    long nextTryNs;
    /** Earliest time for that if nobody says that it has the part. */
    long soonestTryNs;
    /** Since when somebody else is proposed, or {@link Holder#NEVER}. */
    long otherSinceNs = Holder.NEVER;

    long endingSinceNs;
    /** When a lock ends by itself. */
    long limitNs;
    /** When others are told that this member has the lock: of short ones nobody hears. */
    long showNs;

    boolean isShown;
    /** Since when the user's code runs, or {@link Holder#NEVER}. */
    long busySinceNs = Holder.NEVER;

    boolean isToEnd;
    private volatile boolean isGivenBack;

    /**
     * What a lock is taken for.
     *
     * @param atMostNs how long it lasts unless it is given back
     * @param restMs how long nobody else gets it, whatever becomes of this member
     * @param untilNs when to give up asking
     */
    record Terms(boolean isLock, long atMostNs, long restMs, long untilNs) {
        static final Terms OF_A_DUTY = new Terms(false, 0, 0, 0);
    }

    Stake(final DutyPart part, final Claim claim, final Terms terms) {
        this.part = part;
        this.claim = claim;
        this.terms = terms;
    }

    /** @return of what */
    public DutyPart part() {
        return part;
    }

    /** @return the number of its term, once the member has it */
    public long term() {
        return term;
    }

    /** @return whether it was taken as a lock, and not offered */
    public boolean isLock() {
        return terms.isLock();
    }

    Terms terms() {
        return terms;
    }

    /** @return whether the member has it; any thread */
    public boolean has(final long nowNs) {
        return !isGivenBack && claim.has(nowNs);
    }

    /** The member has it no more from now on; any thread. The holder is to be told. */
    public void giveBack() {
        isGivenBack = true;
    }

    /** @return whether its words are to be kept */
    boolean isKept() {
        return state == State.HELD || state == State.ENDING || state == State.RESTING;
    }

    /** @return whether the user's code works, or would if it had come back, for as long as others can see */
    boolean isSeen() {
        return (state == State.HELD || state == State.ENDING) && (isShown || !isLock());
    }

    /** @return whether a lock is to be given back: by its owner, by the voters' silence, or since its time is over */
    boolean isLockOver(final long nowNs) {
        return isGivenBack || (isKept() && !has(nowNs)) || (state == State.HELD && nowNs >= limitNs);
    }

    /** @return whether the work of a duty has to be told to stop, before the words for it are over */
    boolean isToStop(final DutyTimes times, final long nowNs) {
        return state == State.HELD && claim.leftNs(nowNs) <= times.stopNs();
    }

    /** @return whether work that was told to stop has lost its time, and others may begin */
    boolean isEndOver(final DutyTimes times, final long nowNs) {
        return state == State.ENDING && (!has(nowNs) || nowNs - endingSinceNs >= times.wordNs());
    }

    /** @return when time changes anything about it, {@link Holder#NEVER} for never */
    long dueNs(final DutyTimes times, final long nowNs) {
        final long overNs = nowNs + claim.leftNs(nowNs);
        return switch (state) {
            case FREE -> isLock() ? soonestTryNs : Holder.NEVER;
            case RESTING -> Math.min(overNs, soonestTryNs);
            case HELD ->
                isLock()
                        ? Math.min(overNs, Math.min(limitNs, isShown ? Holder.NEVER : showNs))
                        : overNs - times.stopNs();
            case ENDING -> Math.min(overNs, endingSinceNs + times.wordNs());
            case ASKING, OVER -> Holder.NEVER;
        };
    }
}
