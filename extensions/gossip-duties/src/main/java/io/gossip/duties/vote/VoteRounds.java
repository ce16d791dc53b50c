package io.gossip.duties.vote;

import io.gossip.duties.vote.Ballot.Kind;
import io.gossip.duties.vote.Lease.State;
import io.gossip.duties.vote.Reply.Refusal;
import io.gossip.duties.vote.Reply.Verdict;
import io.gossip.spi.duty.DutyPart;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Sends the requests of one member to the voters, and counts the replies. Not thread-safe. */
final class VoteRounds {
    private static final long SHORTEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A single attempt abandons a split vote only while this many reply limits remain for its repetition. */
    private static final int RETRY_TIMEOUTS = 3;

    final TokenClock tokens = new TokenClock();
    final RequestWindow window = new RequestWindow();
    final VoterHealth health;

    private final BallotFactory ballots;
    private final int voterCount;
    private final RandomGenerator random;
    private final Holder.Effects effects;
    private final Outcome outcome;
    private final Map<Long, Round> open = new TreeMap<>();
    private long lastNumber;
    private long renewalNumber;

    /** Receives the result of a round for each of its leases. */
    interface Outcome {
        /** A majority has granted or renewed the lease. */
        void onMajority(Lease lease, long nowNs, long epochMs);

        /** A majority has named the same other process as the owner. */
        void onHeldByOther(Lease lease, long nowNs);

        /** An acquisition or reservation has ended without a majority. {@link Lease#earliestRetryNs} says when to try again. */
        void onMissed(Lease lease, Round round, long nowNs);

        /** A majority has answered the {@linkplain VoteRounds#probe probe} that replaced an attempt. */
        void onReachable(LockLease lock, long nowNs);
    }

    VoteRounds(
            final BallotFactory ballots,
            final RandomGenerator random,
            final Holder.Effects effects,
            final Outcome outcome) {
        this.ballots = ballots;
        this.voterCount = ballots.voters().size();
        this.health = new VoterHealth(ballots.times(), voterCount);
        this.random = random;
        this.effects = effects;
        this.outcome = outcome;
    }

    /** Requests shards, in as few messages as possible. */
    void acquire(final List<ShardLease> wanted, final long nowNs, final long epochMs) {
        for (final List<Lease> some : BallotFactory.batches(wanted)) {
            final long token = tokens.next(nowNs, epochMs);
            for (final Lease shard : some) {
                shard.token = token;
                shard.state = State.ASKING;
            }
            start(ballots.of(Kind.ACQUIRE, some, LockFields.NONE), some, nowNs);
        }
    }

    /** Requests locks with the tokens that have been set for this attempt. */
    void acquireLocks(final List<Lease> locks, final LockFields fields, final long nowNs) {
        final Ballot ballot = ballots.of(Kind.ACQUIRE, locks, fields);
        window.add(start(ballot, locks, nowNs), ballot);
    }

    /**
     * Sends an empty request in place of an attempt. If a member's requests arrive but the replies are too late, each real attempt would block
     * the locks for all other members until it times out.
     */
    void probe(final List<Lease> locks, final long nowNs) {
        final Ballot ballot = ballots.of(Kind.RENEW_ALL, List.of(), LockFields.NONE);
        final long number = start(ballot, List.of(), nowNs);
        open.get(number).deferred.addAll(locks);
        window.add(number, ballot);
    }

    /**
     * Renews leases. Without any, the request only finds out whether a majority replies.
     *
     * @param granted all leases for which the voters are expected to have a live grant, since the digest must match those
     */
    void renew(final List<Lease> held, final List<Lease> granted, final long nowNs) {
        renewalNumber = start(ballots.of(Kind.RENEW_ALL, granted, LockFields.NONE), held, nowNs);
    }

    /** Returns whether the latest renewal is still waiting for a majority. */
    boolean isRenewing() {
        final Round round = open.get(renewalNumber);
        return round != null && !round.hasMajorityVoted();
    }

    /** Renews a lock and sends the current version of its reservation. */
    void reserve(final LockLease lock, final long nowNs) {
        final Ballot ballot = ballots.of(Kind.RENEW, List.of(lock), lock.reservation(LockFields.Mode.PLAIN, nowNs));
        window.add(start(ballot, List.of(lock), nowNs), ballot);
    }

    /** Does the same for reserved locks whose leases have lapsed. */
    void restore(final List<LockLease> locks, final long nowNs) {
        final Ballot ballot = ballots.restoration(locks, nowNs);
        window.add(start(ballot, List.copyOf(locks), nowNs), ballot);
    }

    /** Leaves the queues of names for which this member has no lease, after the voters have missed a release. */
    void leaveQueues(final List<DutyPart> names, final long nowNs, final long epochMs) {
        final long token = tokens.next(nowNs, epochMs);
        final Map<DutyPart, Long> released = new TreeMap<>();
        names.forEach(name -> released.put(name, token));
        effects.ask(ballots.of(Kind.RELEASE, released, LockFields.NONE), 0, -1);
    }

    private long start(final Ballot ballot, final List<Lease> some, final long nowNs) {
        final long number = ++lastNumber;
        open.put(number, new Round(ballot.kind(), some, ballot.lock(), nowNs, voterCount));
        some.forEach(lease -> lease.claim.ask(number, nowNs));
        effects.ask(ballot, number, -1);
        return number;
    }

    /** Ends the attempts whose vote is split, and retransmits the others to the voters that have not replied. */
    void run(final long nowNs) {
        open.forEach((number, round) -> {
            if (nowNs >= round.splitNs()) {
                endAttempts(round, number, lock -> tryAbandon(lock, round, number, nowNs), nowNs);
            }
            if (nowNs >= round.repeatNs()) {
                round.onRepeat();
                final List<Lease> undecided = undecided(round, number);
                for (int voter = 0; voter < voterCount && !undecided.isEmpty(); voter++) {
                    if (!round.hasAnswered(voter)) {
                        round.onAsked();
                        effects.ask(ballots.of(Kind.ACQUIRE, undecided, round.fields), number, voter);
                    }
                }
            }
        });
    }

    /** Decides whether an attempt with a split vote stops waiting for the remaining voters. While it waits, its grants block the other requesters. */
    private boolean tryAbandon(final LockLease lock, final Round round, final long number, final long nowNs) {
        if (lock.request.waitNs() > 0) {
            // A new attempt has a better chance, because of its ticket or because a release was still under way.
            final boolean isTimedOut = nowNs >= lock.deadlineNs;
            if (isTimedOut
                    ? lock.mayRepeatLastAttempt(round, ballots.times(), nowNs)
                    : !lock.isQueued || lock.isNotified) {
                lock.hasRepeatedLastAttempt = isTimedOut;
                lock.isRetryOwed = true;
                return true;
            }
        } else if (!round.isReserved(lock)
                && lock.deadlineNs - nowNs > RETRY_TIMEOUTS * ballots.times().timeoutNs()) {
            // Random pauses resolve a collision. A split that outlasts the slowest voter's reply needs that voter.
            lock.splitRound = lock.splitRound == 0 ? number : lock.splitRound;
            if (open.containsKey(lock.splitRound)) {
                return true;
            }
        }
        return health.awaitsOnlyOverdue(round, nowNs);
    }

    /** Ends attempts on locks before the slowest voter has replied, and returns the grants that they have received. */
    private void endAttempts(
            final Round round, final long number, final Predicate<LockLease> isOver, final long nowNs) {
        final List<Lease> undecided = undecided(round, number);
        final List<Lease> over = undecided.stream()
                .filter(lease -> lease instanceof LockLease lock && isOver.test(lock))
                .toList();
        onMissed(round, over, nowNs);
        if (over.size() == undecided.size()) {
            round.onDecided();
            releaseFailed(round, round::hasAnswered);
        }
    }

    /** Returns the leases for which this round is still the one that counts. */
    private static List<Lease> undecided(final Round round, final long number) {
        return round.leases.stream().filter(lease -> lease.claim.awaits(number)).toList();
    }

    /** Returns when {@link #run} is due, or {@link Holder#NEVER}. */
    long dueNs(final long nowNs) {
        long dueNs = Holder.NEVER;
        for (final Round round : open.values()) {
            dueNs = Math.min(
                    dueNs, Math.min(round.repeatNs(), round.splitNs() > nowNs ? round.splitNs() : Holder.NEVER));
        }
        return dueNs;
    }

    /** See {@link Holder#onReply}. */
    void onReply(
            final long number,
            final int voter,
            final Ballot asked,
            final Reply reply,
            final long nowNs,
            final long epochMs) {
        health.onReply(voter, reply, nowNs);
        final Round round = open.get(number);
        if (round == null) {
            return;
        }
        // A retransmitted acquisition can get two replies from one voter.
        if (round.kind != Kind.ACQUIRE || !round.hasAnswered(voter)) {
            final boolean hadMajority = round.hasMajorityAnswered();
            round.onReply(voter, reply, ballots.times().renewalNs(), nowNs);
            if (!hadMajority && round.hasMajorityAnswered()) {
                health.onMajorityAnswered(round, nowNs);
            }
            tokens.observe(reply.highestToken(), nowNs);
            if (reply.verdict() == Verdict.MISMATCH) {
                renewByName(round, number, voter);
            } else {
                round.leases.stream()
                        .filter(lease -> asked.isAbout(lease.part()))
                        .forEach(lease -> count(lease, number, voter, reply, nowNs, epochMs));
            }
        }
        if (round.hasMajorityVoted()) {
            window.remove(number);
        }
        if (round.kind == Kind.ACQUIRE) {
            endAttempts(round, number, round::isRefused, nowNs);
        }
        if (!round.deferred.isEmpty() && round.hasMajorityAnswered()) {
            close(round, number, nowNs);
        } else {
            onNoReply(number, nowNs);
        }
    }

    private void count(
            final Lease lease,
            final long number,
            final int voter,
            final Reply reply,
            final long nowNs,
            final long epochMs) {
        final Round round = open.get(number);
        final Refusal refusal = reply.refusal(lease.part());
        if (refusal != null) {
            final boolean isObsolete = round.kind != Kind.RENEW_ALL && !lease.claim.awaits(number);
            if (round.onRefusal(lease, refusal, ballots.requester()) && !isObsolete) {
                outcome.onHeldByOther(lease, nowNs);
            }
            return;
        }
        if (lease instanceof LockLease lock
                && round.fields.reserveMs() > 0
                && reply.revision() > 0
                && round.sentNs >= lock.attemptNs) {
            lock.reservedBy |= 1L << voter;
        }
        // After a pause a reply can precede the timer that ends the lease. Only a restoration rules out a successor.
        final boolean isTooLate =
                lease.isGranted() && !lease.claim.isValid(nowNs) && round.fields.mode() != LockFields.Mode.RESTORE;
        if (!isTooLate && lease.claim.onGrant(number, voter, nowNs)) {
            outcome.onMajority(lease, nowNs, epochMs);
        }
    }

    private void renewByName(final Round round, final long number, final int voter) {
        for (final List<Lease> some : BallotFactory.batches(
                round.leases.stream().filter(Lease::isGranted).toList())) {
            round.onAsked();
            effects.ask(ballots.of(Kind.RENEW, some, LockFields.NONE), number, voter);
        }
    }

    /** Counts one request of a round as finished, and closes the round after the last. */
    void onNoReply(final long number, final long nowNs) {
        final Round round = open.get(number);
        if (round != null && round.isLast()) {
            close(round, number, nowNs);
        }
    }

    private void close(final Round round, final long number, final long nowNs) {
        open.remove(number);
        window.remove(number);
        health.onRoundClosed(round, nowNs);
        if (round.kind != Kind.RENEW_ALL) {
            onMissed(round, undecided(round, number), nowNs);
        }
        final List<Lease> deferred = round.deferred.stream()
                .filter(lock -> lock.state == State.ASKING)
                .toList();
        if (round.hasMajorityAnswered()) {
            deferred.forEach(lock -> outcome.onReachable((LockLease) lock, nowNs));
        } else {
            onMissed(round, deferred, nowNs);
        }
        releaseFailed(round, voter -> true);
    }

    private void releaseFailed(final Round round, final IntPredicate isDue) {
        if (!round.failed.isEmpty()) {
            final Ballot release = ballots.of(Kind.RELEASE, round.failed, round.fields);
            for (int voter = 0; voter < voterCount; voter++) {
                if (isDue.test(voter) && round.tryRelease(voter)) {
                    effects.ask(release, 0, voter);
                }
            }
        }
    }

    private void onMissed(final Round round, final List<Lease> missed, final long nowNs) {
        if (missed.isEmpty()) {
            return;
        }
        // One pause for all, so that they fit one request again.
        round.scheduleRetries(missed, random.nextLong(SHORTEST_PAUSE_NS, LONGEST_PAUSE_NS), nowNs);
        for (final Lease lease : missed) {
            if (round.kind == Kind.ACQUIRE) {
                lease.claim.end();
                round.failed.put(lease.part(), lease.token);
                if (lease instanceof LockLease lock && !open.containsKey(lock.splitRound)) {
                    lock.splitRound = 0;
                }
            }
            outcome.onMissed(lease, round, nowNs);
        }
    }

    /** Ends the claims first and tells the voters afterwards, never the other way round. */
    void release(final List<ShardLease> some) {
        some.forEach(lease -> lease.claim.end());
        final List<? extends Lease> requested = some.stream()
                .filter(lease -> lease.state != State.FREE && lease.state != State.OVER)
                .toList();
        for (final List<Lease> piece : BallotFactory.batches(requested)) {
            effects.ask(ballots.of(Kind.RELEASE, piece, LockFields.NONE), 0, -1);
        }
    }
}
