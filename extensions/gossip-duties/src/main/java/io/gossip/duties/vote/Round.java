package io.gossip.duties.vote;

import io.gossip.duties.vote.Reply.Refusal;
import io.gossip.duties.vote.Reply.Verdict;
import io.gossip.duties.vote.Stake.State;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** One question to all voters, and what they have answered so far. */
final class Round {
    /** When voters that have not answered are asked again: sooner than questions are repeated, since work rests meanwhile. */
    private static final long REPEAT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A voter that did not answer will not say yes before. */
    private static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    final boolean isTake;
    final List<Stake> stakes;
    final long askedNs;
    private final int voterCount;
    private final Map<Stake, List<Refusal>> refusals = new HashMap<>();
    /** Until when voters say no to all, whoever has what. */
    private final List<Long> noUntilNs = new ArrayList<>();

    /** Answers that are still to come. */
    private int open;

    private long answered;
    /** Voters that have given no word. */
    private long refusing;

    private boolean isRepeated;

    Round(final boolean isTake, final List<Stake> stakes, final long askedNs, final int voterCount) {
        this.isTake = isTake;
        this.stakes = stakes;
        this.askedNs = askedNs;
        this.voterCount = voterCount;
        this.open = voterCount;
    }

    /** @return when voters that are silent are to be asked again, {@link Holder#NEVER} when not */
    long repeatNs() {
        return isTake && !isRepeated ? askedNs + REPEAT_NS : Holder.NEVER;
    }

    void onRepeat() {
        isRepeated = true;
    }

    /** One more answer is to come. */
    void onAsked() {
        open++;
    }

    /** @return whether that was the last answer, or silence, that was to come */
    boolean isLast() {
        return --open <= 0;
    }

    boolean hasAnswered(final int voter) {
        return (answered >> voter & 1) != 0;
    }

    boolean hasAnswerOfMost() {
        return Long.bitCount(answered) > voterCount / 2;
    }

    /** @return voters that have surely given no word for any part, a bit for each */
    long refusing() {
        return refusing;
    }

    /** @param settingNs how long a voter says no whose settings are others: until somebody sets it right */
    void onReply(final int voter, final Reply reply, final long settingNs, final long nowNs) {
        answered |= 1L << voter;
        final boolean isRefused =
                reply.verdict() != Verdict.YES || reply.refused().size() >= stakes.size();
        // One that was asked again may say yes to that, and the answer may be lost.
        if (isRefused && !isRepeated) {
            refusing |= 1L << voter;
        }
        if (reply.verdict() == Verdict.YOUNG) {
            noUntilNs.add(nowNs + TimeUnit.MILLISECONDS.toNanos(reply.waitMs()));
        } else if (reply.verdict() == Verdict.OTHER_VOTERS || reply.verdict() == Verdict.OTHER_TIME) {
            noUntilNs.add(nowNs + settingNs);
        }
    }

    /**
     * A voter has said no to one part.
     *
     * @return whether a majority names one and the same other member that has it: nobody has to wait for the rest of the answers
     */
    boolean onRefusal(final Stake stake, final Refusal refusal, final long asker) {
        final List<Refusal> all = refusals.computeIfAbsent(stake, any -> new ArrayList<>());
        all.add(refusal);
        final long who = refusal.asker();
        final long count = all.stream().filter(one -> one.asker() == who).count();
        return who != 0 && who != asker && count > voterCount / 2;
    }

    private List<Refusal> refusals(final Stake stake) {
        return refusals.getOrDefault(stake, List.of());
    }

    /** @return whether the part rests after somebody has had it */
    boolean isUsed(final Stake stake) {
        return refusals(stake).stream().anyMatch(Refusal::rests);
    }

    /**
     * All answers are there: says when to ask again for what is not to be had.
     *
     * @param randomNs how much later than possible, so that several members do not ask at once
     * @return what still waits for a majority
     */
    List<Stake> pause(final long randomNs, final long nowNs) {
        noUntilNs.addAll(Collections.nCopies(voterCount - Long.bitCount(answered), nowNs + SILENCE_NS));
        final List<Stake> waiting = stakes.stream()
                .filter(stake -> stake.state == State.ASKING || stake.state == State.RESTING)
                .toList();
        for (final Stake stake : waiting) {
            final List<Refusal> all = refusals(stake);
            // Where it was only that its term was too low nobody else asks.
            final boolean isFree = !all.isEmpty() && all.stream().allMatch(no -> no.leftMs() == 0);
            // A word may be given back before its time is over; nothing makes a voter older.
            stake.soonestTryNs = least(noUntilNs, nowNs) + (isFree ? 0 : randomNs);
            stake.nextTryNs = Math.max(stake.soonestTryNs, least(ends(all, nowNs), nowNs));
        }
        return waiting;
    }

    private static List<Long> ends(final List<Refusal> refusals, final long nowNs) {
        return refusals.stream()
                .map(refusal -> nowNs + TimeUnit.MILLISECONDS.toNanos(refusal.leftMs()))
                .toList();
    }

    /** @return when so many voters are free again that they may be a majority, if each that says no does so until then */
    private long least(final List<Long> untilNs, final long nowNs) {
        final int spare = voterCount - voterCount / 2 - 1;
        return untilNs.size() <= spare
                ? nowNs
                : Math.max(nowNs, untilNs.stream().sorted().toList().get(untilNs.size() - 1 - spare));
    }
}
