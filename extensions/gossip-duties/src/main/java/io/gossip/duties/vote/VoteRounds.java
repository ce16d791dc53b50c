package io.gossip.duties.vote;

import io.gossip.duties.vote.Ballot.Kind;
import io.gossip.duties.vote.Lease.State;
import io.gossip.duties.vote.Reply.Refusal;
import io.gossip.duties.vote.Reply.Verdict;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** Sends the requests of one member to the voters, and counts the replies. Not thread-safe. */
final class VoteRounds {
    private static final long SHORTEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final BallotFactory ballots;
    private final int voterCount;
    private final RandomGenerator random;
    private final Holder.Effects effects;
    private final Outcome outcome;
    private final Map<Long, Round> open = new TreeMap<>();
    private long lastNumber;
    private long highestToken;
    /** Since when no majority has replied, or {@link Holder#NEVER}. */
    private long unreachableSinceNs = Holder.NEVER;

    /** Receives the result of a round for each of its leases. */
    interface Outcome {
        /** A majority has granted or renewed the lease. */
        void onMajority(Lease lease, long nowNs, long epochMs);

        /** A majority has named the same other process as the owner. */
        void onTaken(Lease lease, long nowNs);

        /** An acquisition or reservation has ended without a majority. {@link Lease#soonestTryNs} says when to try again. */
        void onMissed(Lease lease, Round round, long nowNs);
    }

    VoteRounds(
            final BallotFactory ballots,
            final RandomGenerator random,
            final Holder.Effects effects,
            final Outcome outcome) {
        this.ballots = ballots;
        this.voterCount = ballots.voters().size();
        this.random = random;
        this.effects = effects;
        this.outcome = outcome;
    }

    /** Makes later tokens higher than one that another process has used. */
    void observeToken(final long token) {
        highestToken = token < Voter.MAX_TOKEN ? Math.max(highestToken, token) : highestToken;
    }

    long nextToken(final long epochMs) {
        highestToken = Math.max(highestToken + 1, epochMs);
        return highestToken;
    }

    /** Requests shards, in as few messages as possible. */
    void acquire(final List<ShardLease> wanted, final long nowNs, final long epochMs) {
        for (final List<Lease> some : BallotFactory.batches(wanted)) {
            final long token = nextToken(epochMs);
            for (final Lease shard : some) {
                shard.token = token;
                shard.state = State.ASKING;
            }
            start(Kind.ACQUIRE, some, LockFields.NONE, nowNs);
        }
    }

    /** Requests a lock with the token that has been set for this attempt. */
    void acquire(final LockLease lock, final long nowNs) {
        lock.state = State.ASKING;
        start(Kind.ACQUIRE, List.of(lock), new LockFields(0, 0, 0, lock.ticket), nowNs);
    }

    /** Renews leases. While no majority replies, an empty request is sent to find out when one does. */
    void renew(final List<Lease> held, final long nowNs) {
        if (!held.isEmpty() || isUnreachable()) {
            start(Kind.RENEW_ALL, held, LockFields.NONE, nowNs);
        }
    }

    /** Renews a lock and sends the current version of its reservation. */
    void reserve(final LockLease lock, final long nowNs) {
        lock.soonestTryNs = Holder.NEVER;
        start(Kind.RENEW, List.of(lock), lock.reservation(nowNs), nowNs);
    }

    private void start(final Kind kind, final List<Lease> some, final LockFields fields, final long nowNs) {
        final long number = ++lastNumber;
        open.put(number, new Round(kind, some, fields, nowNs, voterCount));
        some.forEach(lease -> lease.claim.ask(number, nowNs));
        effects.ask(ballots.of(kind, some, fields), number, -1);
    }

    /** Retransmits acquisitions to the voters that have not replied. */
    void repeat(final long nowNs) {
        open.forEach((number, round) -> {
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

    /** Returns the leases for which this round is still the one that counts. */
    private static List<Lease> undecided(final Round round, final long number) {
        return round.leases.stream().filter(lease -> lease.claim.awaits(number)).toList();
    }

    /** Returns when {@link #repeat} is due, or {@link Holder#NEVER}. */
    long repeatNs() {
        return open.values().stream().mapToLong(Round::repeatNs).min().orElse(Holder.NEVER);
    }

    /** See {@link Holder#onReply}. */
    void onReply(
            final long number,
            final int voter,
            final Ballot asked,
            final Reply reply,
            final long nowNs,
            final long epochMs) {
        final Round round = open.get(number);
        if (round == null) {
            return;
        }
        // A retransmitted acquisition can get two replies from one voter.
        if (round.kind != Kind.ACQUIRE || !round.hasAnswered(voter)) {
            round.onReply(voter, reply, ballots.times().renewalNs(), nowNs);
            observeToken(reply.highestToken());
            if (reply.verdict() == Verdict.MISMATCH) {
                renewByName(round, number, voter);
            } else {
                round.leases.stream()
                        .filter(lease -> asked.isAbout(lease.part()))
                        .forEach(lease -> count(lease, number, voter, reply, nowNs, epochMs));
            }
        }
        onSilence(number, nowNs);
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
            if (round.onRefusal(lease, refusal, ballots.requester())) {
                outcome.onTaken(lease, nowNs);
            }
            return;
        }
        if (lease instanceof LockLease lock && round.fields.reserveMs() > 0 && reply.revision() > 0) {
            lock.reservedBy |= 1L << voter;
        }
        if (lease.claim.onYes(number, voter, nowNs)) {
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
    void onSilence(final long number, final long nowNs) {
        final Round round = open.get(number);
        if (round == null || !round.isLast()) {
            return;
        }
        open.remove(number);
        unreachableSinceNs = round.hasMajorityAnswered() ? Holder.NEVER : Math.min(unreachableSinceNs, round.askedNs);
        if (round.kind != Kind.RENEW_ALL) {
            final List<Lease> missed = undecided(round, number);
            // One pause for all, so that they fit one request again.
            round.scheduleRetries(missed, random.nextLong(SHORTEST_PAUSE_NS, LONGEST_PAUSE_NS), nowNs);
            if (round.kind == Kind.ACQUIRE) {
                release(missed, round.refusing());
            }
            missed.forEach(lease -> outcome.onMissed(lease, round, nowNs));
        }
    }

    /**
     * Ends the claims first and tells the voters afterwards, never the other way round.
     *
     * @param refusing a bit for each voter that has granted none of them and need not be told
     */
    void release(final List<? extends Lease> some, final long refusing) {
        some.forEach(lease -> lease.claim.end());
        final List<? extends Lease> requested = some.stream()
                .filter(lease -> lease.state != State.FREE && lease.state != State.OVER)
                .toList();
        for (final List<Lease> piece : BallotFactory.batches(requested)) {
            final Ballot ballot = ballots.of(Kind.RELEASE, piece, LockFields.NONE);
            for (int voter = 0; voter < voterCount; voter++) {
                if ((refusing >> voter & 1) == 0) {
                    effects.ask(ballot, 0, voter);
                }
            }
        }
    }

    /** Returns whether the last round got no reply from a majority. */
    boolean isUnreachable() {
        return unreachableSinceNs != Holder.NEVER;
    }

    /** Returns whether that has lasted longer than a lease time. The member then leaves its shards to others. */
    boolean isCutOff(final long nowNs) {
        return isUnreachable() && nowNs - unreachableSinceNs > ballots.times().grantNs();
    }
}
