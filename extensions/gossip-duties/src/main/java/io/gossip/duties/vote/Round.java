package io.gossip.duties.vote;

import io.gossip.duties.vote.Ballot.Kind;
import io.gossip.duties.vote.Reply.Refusal;
import io.gossip.duties.vote.Reply.Verdict;
import io.gossip.spi.duty.DutyPart;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** One request to all voters, and their replies so far. Sets of voters have one bit for each. */
final class Round {
    /** Shorter than the messenger's own retransmission interval, because the work has no owner in the meantime. */
    private static final long REPEAT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** How long to assume that a voter which did not reply stays unavailable. */
    private static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Allows for the usual spread between the replies of voters in one network. */
    private static final long MIN_SPLIT_NS = TimeUnit.MILLISECONDS.toNanos(3);

    final Kind kind;
    final List<Lease> leases;
    final LockFields fields;
    final long sentNs;
    /** The tokens of the failed acquisitions, which a minority may have granted. */
    final Map<DutyPart, Long> failed = new TreeMap<>();
    /** The locks whose attempts wait for the result of this round, which does not request them. */
    final List<Lease> deferred = new ArrayList<>();

    private final int voterCount;
    private final Map<Lease, List<Refusal>> refusals = new HashMap<>();
    /** For each voter that refuses everything, until when it will. */
    private final List<Long> unavailableUntilNs = new ArrayList<>();

    private int outstanding;
    private long answered;
    /** The voters that decided on the individual leases. */
    private long voting;

    /** The voters that need no release of the failed acquisitions. */
    private long released;

    private long full;
    private long highestToken;
    private boolean isRepeated;
    private long splitNs = Holder.NEVER;

    Round(final Kind kind, final List<Lease> leases, final LockFields fields, final long sentNs, final int voterCount) {
        this.kind = kind;
        this.leases = leases;
        this.fields = fields;
        this.sentNs = sentNs;
        this.voterCount = voterCount;
        this.outstanding = voterCount;
    }

    /** Returns when to retransmit to silent voters, or {@link Holder#NEVER}. */
    long repeatNs() {
        return kind == Kind.ACQUIRE && !isRepeated ? sentNs + REPEAT_NS : Holder.NEVER;
    }

    void onRepeat() {
        isRepeated = true;
    }

    /** Expects one more reply. */
    void onAsked() {
        outstanding++;
    }

    /** Counts a reply or timeout, and returns whether it was the last. */
    boolean isLast() {
        return --outstanding <= 0;
    }

    boolean hasAnswered(final int voter) {
        return (answered >> voter & 1) != 0;
    }

    boolean hasMajorityAnswered() {
        return isMajority(answered);
    }

    private boolean isMajority(final long voters) {
        return Long.bitCount(voters) > voterCount / 2;
    }

    /** Returns true once for a voter that may have granted one of the leases. */
    boolean tryRelease(final int voter) {
        final long before = released;
        released |= 1L << voter;
        return released != before;
    }

    /**
     * Returns from when a vote that is still undecided counts as split, or {@link Holder#NEVER}. The remaining voters get as much time again as
     * the majority took, because a new attempt would be no faster.
     */
    long splitNs() {
        return splitNs;
    }

    void onDecided() {
        splitNs = Holder.NEVER;
    }

    /** Returns whether a majority was missed only because voters have no room. */
    boolean isFull() {
        return !isMajority(voting) && isMajority(voting | full);
    }

    /** Returns whether a majority decided on the individual leases. */
    boolean hasMajorityVoted() {
        return isMajority(voting);
    }

    /** Returns whether the lease was refused, and only because its token was too low. */
    private boolean wasTokenTooLow(final Lease lease) {
        final List<Refusal> all = refusals(lease);
        return !all.isEmpty() && all.stream().allMatch(refusal -> refusal.remainingMs() == 0);
    }

    /** Returns whether any voter refused the lease only because its token was too low. */
    boolean hasLowToken(final Lease lease) {
        return refusals(lease).stream().anyMatch(refusal -> refusal.remainingMs() == 0);
    }

    /** Returns the highest token that a reply has stated. */
    long highestToken() {
        return highestToken;
    }

    /** Returns whether a majority has voted and the outstanding replies can no longer grant the lease. */
    boolean isRefused(final Lease lease) {
        return hasMajorityVoted() && refusals(lease).size() >= voterCount - voterCount / 2;
    }

    /** Returns whether a voter refused because of a reservation. */
    boolean isReserved(final Lease lease) {
        return refusals(lease).stream().anyMatch(Refusal::isReserved);
    }

    /**
     * Records the verdict of a reply.
     *
     * @param misconfiguredNs how long to assume that a voter with different settings keeps them
     */
    void onReply(final int voter, final Reply reply, final long misconfiguredNs, final long nowNs) {
        final long bit = 1L << voter;
        answered |= bit;
        highestToken = Math.max(highestToken, reply.highestToken());
        // After a retransmission the voter may grant the second copy, and that reply may be lost.
        if (!isRepeated && (reply.verdict() != Verdict.YES || reply.refused().size() >= leases.size())) {
            released |= bit;
        }
        switch (reply.verdict()) {
            case YES -> voting |= bit;
            case FULL -> full |= bit;
            case STARTING -> unavailableUntilNs.add(nowNs + TimeUnit.MILLISECONDS.toNanos(reply.waitMs()));
            case OTHER_VOTERS, OTHER_TIME -> unavailableUntilNs.add(nowNs + misconfiguredNs);
            case MISMATCH, LATER -> {}
        }
        if (kind == Kind.ACQUIRE && hasMajorityVoted()) {
            splitNs = Math.min(splitNs, nowNs + Math.max(MIN_SPLIT_NS, nowNs - sentNs));
        }
    }

    /** Records a refusal, and returns whether a majority has now named the same other process as the owner. */
    boolean onRefusal(final Lease lease, final Refusal refusal, final long self) {
        final List<Refusal> all = refusals.computeIfAbsent(lease, any -> new ArrayList<>());
        all.add(refusal);
        final long owner = refusal.owner();
        return owner != 0
                && owner != self
                && all.stream().filter(one -> one.owner() == owner).count() > voterCount / 2;
    }

    private List<Refusal> refusals(final Lease lease) {
        return refusals.getOrDefault(lease, List.of());
    }

    /**
     * Sets the times of the next attempts of leases that have missed the majority.
     *
     * @param jitterNs keeps several members from retrying at the same moment
     */
    void scheduleRetries(final List<Lease> missed, final long jitterNs, final long nowNs) {
        final List<Long> unavailableNs = new ArrayList<>(unavailableUntilNs);
        unavailableNs.addAll(Collections.nCopies(voterCount - Long.bitCount(answered), nowNs + SILENCE_NS));
        for (final Lease lease : missed) {
            final List<Long> expiriesNs = refusals(lease).stream()
                    .map(refusal -> nowNs + TimeUnit.MILLISECONDS.toNanos(refusal.remainingMs()))
                    .toList();
            // A grant can be released before it expires, but nothing shortens a voter's start.
            lease.earliestRetryNs = majorityAvailableNs(unavailableNs, nowNs) + (wasTokenTooLow(lease) ? 0 : jitterNs);
            lease.retryAfterExpiryNs = Math.max(lease.earliestRetryNs, majorityAvailableNs(expiriesNs, nowNs));
        }
    }

    /** Returns when a majority becomes possible, given until when each of the refusing voters refuses. */
    private long majorityAvailableNs(final List<Long> untilNs, final long nowNs) {
        final int spare = voterCount - voterCount / 2 - 1;
        return untilNs.size() <= spare
                ? nowNs
                : Math.max(nowNs, untilNs.stream().sorted().toList().get(untilNs.size() - 1 - spare));
    }
}
