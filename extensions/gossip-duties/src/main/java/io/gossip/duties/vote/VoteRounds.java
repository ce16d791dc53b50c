package io.gossip.duties.vote;

import io.gossip.duties.vote.Ballot.Kind;
import io.gossip.duties.vote.Reply.Refusal;
import io.gossip.duties.vote.Reply.Verdict;
import io.gossip.duties.vote.Stake.State;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** Asks the voters for a member's parts, and counts their answers. One thread. */
final class VoteRounds {
    private static final long SHORTEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Ballots ballots;
    private final int voterCount;
    private final RandomGenerator random;
    private final Holder.Effects effects;
    private final Outcome outcome;
    private final Map<Long, Round> open = new HashMap<>();
    private long lastNumber;
    private long topTerm;
    /** Since when no majority answers, or {@link Holder#NEVER}. */
    private long unheardNs = Holder.NEVER;

    /** What has come of a question. */
    interface Outcome {
        /** A majority has said yes: the member has the part for another while. */
        void onMajority(Stake stake, long nowNs, long epochMs);

        /** A majority says that another member has it. */
        void onTaken(Stake stake);

        /** All have answered or are silent, and there was no majority. {@link Stake#soonestTryNs} says when to go on. */
        void onMissed(Stake stake, boolean isUsed, long nowNs);
    }

    VoteRounds(
            final Ballots ballots, final RandomGenerator random, final Holder.Effects effects, final Outcome outcome) {
        this.ballots = ballots;
        this.voterCount = ballots.voters().size();
        this.random = random;
        this.effects = effects;
        this.outcome = outcome;
    }

    /** Somebody has had a part by that term: new ones are above it. */
    void learn(final long term) {
        topTerm = term < Voter.MAX_TERM ? Math.max(topTerm, term) : topTerm;
    }

    /** Asks for parts that the member has not got. */
    void take(final List<Stake> wanted, final long nowNs, final long epochMs) {
        for (final List<Stake> some : Ballots.pieces(wanted)) {
            topTerm = Math.max(topTerm + 1, epochMs);
            for (final Stake stake : some) {
                stake.term = topTerm;
                stake.state = State.ASKING;
            }
            ask(Kind.TAKE, some, 0, nowNs);
        }
    }

    /** Asks to go on with all that the member has. With nothing it asks, too, while no majority answers: so it learns when one does. */
    void keep(final List<Stake> kept, final long nowNs) {
        if (!kept.isEmpty() || unheardNs != Holder.NEVER) {
            ask(Kind.KEEP_ALL, kept, 0, nowNs);
        }
    }

    /** Asks to go on with a lock, and that nobody else gets it for its rest. */
    void rest(final Stake lock, final long nowNs) {
        lock.soonestTryNs = Holder.NEVER;
        ask(Kind.KEEP, List.of(lock), lock.terms().restMs(), nowNs);
    }

    private void ask(final Kind kind, final List<Stake> some, final long restMs, final long nowNs) {
        final long number = ++lastNumber;
        open.put(number, new Round(kind == Kind.TAKE, some, nowNs, voterCount));
        some.forEach(stake -> stake.claim.ask(number, nowNs));
        effects.ask(ballots.of(kind, some, restMs), number, -1);
    }

    /** Asks those again that are silent: a packet may be lost. */
    void repeat(final long nowNs) {
        for (final Map.Entry<Long, Round> entry : open.entrySet()) {
            final Round round = entry.getValue();
            if (nowNs >= round.repeatNs()) {
                round.onRepeat();
                final List<Stake> asked = round.stakes.stream()
                        .filter(stake -> stake.state == State.ASKING)
                        .toList();
                for (int voter = 0; voter < voterCount && !asked.isEmpty(); voter++) {
                    if (!round.hasAnswered(voter)) {
                        round.onAsked();
                        effects.ask(ballots.of(Kind.TAKE, asked, 0), entry.getKey(), voter);
                    }
                }
            }
        }
    }

    /** @return when {@link #repeat} is due, {@link Holder#NEVER} for never */
    long repeatNs() {
        return open.values().stream().mapToLong(Round::repeatNs).min().orElse(Holder.NEVER);
    }

    /** As {@link Holder#onReply}. */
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
        // A voter may have been asked twice to take.
        if (!round.isTake || !round.hasAnswered(voter)) {
            round.onReply(voter, reply, ballots.times().keepNs(), nowNs);
            learn(reply.top());
            if (reply.verdict() == Verdict.WHICH) {
                nameAll(round, number, voter);
            } else {
                for (final Stake stake : round.stakes) {
                    final boolean isMeant = asked.isAbout(stake.part());
                    final Refusal refusal = reply.refusal(stake.part());
                    if (isMeant && refusal == null && stake.claim.onYes(number, voter, nowNs)) {
                        outcome.onMajority(stake, nowNs, epochMs);
                    } else if (isMeant && refusal != null && round.onRefusal(stake, refusal, ballots.asker())) {
                        outcome.onTaken(stake);
                    }
                }
            }
        }
        onSilence(number, nowNs);
    }

    private void nameAll(final Round round, final long number, final int voter) {
        for (final List<Stake> some :
                Ballots.pieces(round.stakes.stream().filter(Stake::isKept).toList())) {
            round.onAsked();
            effects.ask(ballots.of(Kind.KEEP, some, 0), number, voter);
        }
    }

    /** As {@link Holder#onSilence}. */
    void onSilence(final long number, final long nowNs) {
        final Round round = open.get(number);
        if (round != null && round.isLast()) {
            open.remove(number);
            unheardNs = round.hasAnswerOfMost() ? Holder.NEVER : Math.min(unheardNs, round.askedNs);
            // One for all parts, which then fit one question again.
            final List<Stake> waiting = round.pause(random.nextLong(SHORTEST_PAUSE_NS, LONGEST_PAUSE_NS), nowNs);
            if (round.isTake) {
                giveBack(
                        waiting.stream()
                                .filter(stake -> stake.state == State.ASKING)
                                .toList(),
                        round.refusing());
            }
            waiting.forEach(stake -> outcome.onMissed(stake, round.isUsed(stake), nowNs));
        }
    }

    /**
     * First the member has them no more, then the voters are told, and never the other way round.
     *
     * @param refusing voters that have given no word for any of them, a bit for each
     */
    void giveBack(final List<Stake> some, final long refusing) {
        some.forEach(stake -> stake.claim.end());
        final List<Stake> back = some.stream()
                .filter(stake -> stake.state != State.FREE && stake.state != State.OVER)
                .toList();
        for (final List<Stake> piece : Ballots.pieces(back)) {
            final Ballot ballot = ballots.of(Kind.BACK, piece, 0);
            for (int voter = 0; voter < voterCount && refusing != 0; voter++) {
                if ((refusing >> voter & 1) == 0) {
                    effects.ask(ballot, 0, voter);
                }
            }
            if (refusing == 0) {
                effects.ask(ballot, 0, -1);
            }
        }
    }

    /** @return whether the last questions were not answered by a majority */
    boolean isUnheard() {
        return unheardNs != Holder.NEVER;
    }

    /** @return whether that has been so for longer than a word lasts: the member leaves the work to others then */
    boolean isCutOff(final long nowNs) {
        return isUnheard() && nowNs - unheardNs > ballots.times().wordNs();
    }
}
