package io.gossip.duties.vote;

import io.gossip.NodeId;
import io.gossip.duties.vote.Stake.State;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * What one member has and wants. It asks the voters for the parts that gossip proposes it for, and for locks; goes on asking for what it has; and
 * stops work and gives back what is somebody else's. One thread. Times are nanoseconds since it was made, by a clock that goes on while the
 * machine is suspended.
 */
public final class Holder implements VoteRounds.Outcome {
    static final long NEVER = Long.MAX_VALUE;

    /** Others may not have heard yet who has what. */
    private static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(1);

    /** Enough that no two processes draw the same, in few letters. */
    private static final int ASKER_BITS = 50;

    private final NodeId self;
    private final DutyTimes times;
    private final int voterCount;
    private final Effects effects;
    private final VoteRounds rounds;
    private final OfferedParts offers = new OfferedParts();
    private final Map<DutyPart, Stake> stakes = new TreeMap<>();
    private long keepNs;
    /** When a part that was not to be had is to be asked for again, or one that is to go has settled. */
    private long nextTryNs = NEVER;

    private boolean wasCutOff;
    /** Whether it has had anything since it came: others tell a voter that has forgotten so how long that may last. */
    private boolean hasHad;

    private boolean hasNews = true;

    /** Asks and acts for a holder; nothing of it may call back before the method under way returns. */
    public interface Effects {
        /**
         * Asks voters. Of each {@link #onReply} or {@link #onSilence} is called once.
         *
         * @param round by which the holder knows the answers
         * @param voter place of the only one to be asked, or -1 for all
         */
        void ask(Ballot ballot, long round, int voter);

        /** Has the user's code begin, and calls {@link #onBegun} when it has come back. */
        void begin(Stake stake);

        /** Has it end, and calls {@link #onEnded}. */
        void end(Stake stake);

        /**
         * A lock was asked for.
         *
         * @param isTaken whether this member has it; if not, somebody else has, or nobody can say so
         */
        void onLock(Stake stake, boolean isTaken);
    }

    /**
     * @param self this member
     * @param times lengths that voters agree on
     * @param voters short hashes of their names, see {@link Ballot#voters}
     * @param random draws a number that no other process has, and pauses
     * @param effects told what to do
     */
    public Holder(
            final NodeId self,
            final DutyTimes times,
            final List<Integer> voters,
            final RandomGenerator random,
            final Effects effects) {
        this.self = self;
        this.times = times;
        this.voterCount = voters.size();
        this.effects = effects;
        final Ballots ballots = new Ballots(random.nextLong(1, 1L << ASKER_BITS), times, List.copyOf(voters));
        this.rounds = new VoteRounds(ballots, random, effects, this);
    }

    // The application's wishes

    /** Takes part in a duty of so many parts from now on. */
    public void offer(final String duty, final int parts) {
        offers.put(duty, parts);
        hasNews = true;
    }

    /** Takes part in it no more, and stops what it does of it. */
    public void withdraw(final String duty, final long nowNs) {
        offers.remove(duty);
        hasNews = true;
        endAll(duty, nowNs);
    }

    /** Stops all work, and begins none before {@link #comeBack}. */
    public void leave(final long nowNs) {
        offers.setLeaving(true);
        hasHad = false;
        hasNews = true;
        endAll(null, nowNs);
    }

    /** Takes part again. */
    public void comeBack() {
        offers.setLeaving(false);
        hasNews = true;
    }

    private void endAll(final String duty, final long nowNs) {
        for (final Stake stake : List.copyOf(stakes.values())) {
            if (duty == null || (stake.part().duty().equals(duty) && !stake.isLock())) {
                end(stake, nowNs);
            }
        }
    }

    /** @return whether it has nothing any more that others wait for */
    public boolean isIdle() {
        return stakes.values().stream().noneMatch(Stake::isKept);
    }

    /**
     * Asks for a lock. {@link Effects#onLock} tells how that went.
     *
     * @param atMostNs how long it lasts unless it is given back
     * @param restMs how long nobody else gets it, whatever becomes of this member
     * @return the lock, which this member has from then on; or null when this process has it already
     */
    public Stake lock(
            final DutyPart part, final long atMostNs, final long restMs, final long nowNs, final long epochMs) {
        if (stakes.containsKey(part) || offers.isLeaving()) {
            return null;
        }
        final long untilNs = nowNs + times.wordNs() + SETTLE_NS;
        final Stake stake = add(part, new Stake.Terms(true, atMostNs, restMs, untilNs));
        rounds.take(List.of(stake), nowNs, epochMs);
        return stake;
    }

    private Stake add(final DutyPart part, final Stake.Terms terms) {
        final Stake stake = new Stake(part, new Claim(voterCount, times.trustNs()), terms);
        stakes.put(part, stake);
        return stake;
    }

    // Proposals of gossip

    /**
     * Compares what it has with what others say.
     *
     * @param up records of all who are up, its own included
     * @param mentioned parts that somebody says to have, up or not, this member apart
     */
    public void look(
            final Map<NodeId, DutyRecord> up,
            final Map<DutyPart, NodeId> proposed,
            final Set<DutyPart> mentioned,
            final long nowNs,
            final long epochMs) {
        up.values().forEach(record -> {
            record.held().values().forEach(held -> rounds.learn(held.term()));
            // So far at least are the terms of a voter that has restarted.
            rounds.learn(record.bound() - Voter.AHEAD);
        });
        final List<Stake> wanted = new ArrayList<>();
        nextTryNs = NEVER;
        proposed.forEach((part, member) -> {
            final Stake stake = stakes.get(part);
            if (!member.equals(self) || !offers.takes(part, nowNs)) {
                if (stake != null && !stake.isLock()) {
                    onOther(stake, nowNs);
                }
            } else if (isDue(stake, mentioned.contains(part), nowNs) && !isHeldByOther(part, up)) {
                wanted.add(stake == null ? add(part, Stake.Terms.OF_A_DUTY) : stake);
            }
        });
        for (final Stake stake : List.copyOf(stakes.values())) {
            // Of a duty that was offered again with fewer parts: nobody is proposed for the others.
            if (!stake.isLock() && !offers.has(stake.part())) {
                onOther(stake, nowNs);
            }
        }
        rounds.take(wanted, nowNs, epochMs);
    }

    /** @return when {@link #look} is due besides, {@link Long#MAX_VALUE} for never */
    public long nextTryNs() {
        return nextTryNs;
    }

    /** @return whether it is time to ask for a part that this member is proposed for */
    private boolean isDue(final Stake stake, final boolean isMentioned, final long nowNs) {
        if (stake == null) {
            return true;
        }
        stake.otherSinceNs = NEVER;
        if (stake.state != State.FREE || stake.isLock()) {
            return false;
        }
        final long dueNs = isMentioned ? stake.nextTryNs : stake.soonestTryNs;
        nextTryNs = nowNs < dueNs ? Math.min(nextTryNs, dueNs) : nextTryNs;
        return nowNs >= dueNs;
    }

    private boolean isHeldByOther(final DutyPart part, final Map<NodeId, DutyRecord> up) {
        for (final Map.Entry<NodeId, DutyRecord> member : up.entrySet()) {
            if (!member.getKey().equals(self) && member.getValue().held().containsKey(part)) {
                return true;
            }
        }
        return false;
    }

    /** Somebody else is proposed: it goes on for a moment, lest the work follows each change of opinion. */
    private void onOther(final Stake stake, final long nowNs) {
        if (stake.state == State.FREE) {
            stakes.remove(stake.part());
        } else if (stake.state == State.HELD) {
            stake.otherSinceNs = Math.min(stake.otherSinceNs, nowNs);
            if (nowNs - stake.otherSinceNs >= SETTLE_NS) {
                end(stake, nowNs);
            } else {
                nextTryNs = Math.min(nextTryNs, stake.otherSinceNs + SETTLE_NS);
            }
        }
    }

    // Answers of voters

    /**
     * A voter has answered.
     *
     * @param asked what: its answer says nothing of other parts of the same round
     */
    public void onReply(
            final long number,
            final int voter,
            final Ballot asked,
            final Reply reply,
            final long nowNs,
            final long epochMs) {
        rounds.onReply(number, voter, asked, reply, nowNs, epochMs);
    }

    /** A voter does not answer, or has done so. */
    public void onSilence(final long number, final long nowNs) {
        rounds.onSilence(number, nowNs);
    }

    @Override
    public void onMajority(final Stake stake, final long nowNs, final long epochMs) {
        if (stake.state == State.ASKING && stake.terms().restMs() > 0) {
            stake.state = State.RESTING;
            rounds.rest(stake, nowNs);
        } else if (stake.state == State.ASKING || stake.state == State.RESTING) {
            stake.state = State.HELD;
            stake.sinceMs = epochMs;
            hasNews |= !stake.isLock() || !hasHad;
            hasHad = true;
            if (stake.isLock()) {
                stake.limitNs = nowNs + stake.terms().atMostNs();
                stake.showNs = nowNs + SETTLE_NS;
                effects.onLock(stake, true);
            } else {
                stake.busySinceNs = nowNs;
                effects.begin(stake);
            }
        }
    }

    @Override
    public void onTaken(final Stake stake) {
        if (stake.isLock() && stake.state == State.ASKING) {
            giveBack(stake);
        } else if (stake.isKept()) {
            // Its machine has stood still, and no clock has shown that.
            stake.claim.end();
        }
    }

    @Override
    public void onMissed(final Stake stake, final boolean isUsed, final long nowNs) {
        nextTryNs = Math.min(nextTryNs, stake.soonestTryNs);
        if (stake.state == State.ASKING) {
            stake.state = State.FREE;
            // Who waits for the end of a rest would do again what was done.
            if (stake.isLock() && (isUsed || nowNs >= stake.terms().untilNs())) {
                drop(stake);
            }
        }
    }

    // Stopping

    /** Tells the work to stop. What was never begun goes at once. */
    private void end(final Stake stake, final long nowNs) {
        if (stake.state == State.HELD && !stake.isLock()) {
            stake.state = State.ENDING;
            stake.endingSinceNs = nowNs;
            endOrWait(stake, nowNs);
        } else if (stake.state != State.ENDING && stake.state != State.OVER) {
            giveBack(stake);
        }
    }

    /** The user's code is called once at a time. */
    private void endOrWait(final Stake stake, final long nowNs) {
        stake.isToEnd = stake.busySinceNs != NEVER;
        if (!stake.isToEnd) {
            stake.busySinceNs = nowNs;
            effects.end(stake);
        }
    }

    /** The user's code has begun, or thrown. */
    public void onBegun(final Stake stake, final boolean hasFailed, final long nowNs) {
        stake.busySinceNs = NEVER;
        if (hasFailed) {
            offers.onFailed(stake.part(), nowNs);
            giveBack(stake);
        } else if (stake.isToEnd) {
            endOrWait(stake, nowNs);
        }
    }

    /** It has stopped. */
    public void onEnded(final Stake stake) {
        stake.busySinceNs = NEVER;
        giveBack(stake);
    }

    /** Has nothing any more, though the user's code may be at work: others get it when the voters' words are over. */
    public void close() {
        stakes.values().forEach(stake -> stake.claim.end());
    }

    private void giveBack(final Stake stake) {
        giveBack(List.of(stake));
    }

    private void giveBack(final List<Stake> some) {
        rounds.giveBack(some, 0);
        some.forEach(this::drop);
    }

    /** Forgets it, unless the user's code has still to come back. */
    private void drop(final Stake stake) {
        final State before = stake.state;
        stake.state = State.OVER;
        hasNews |= stake.isLock() ? stake.isShown : before != State.FREE && before != State.ASKING;
        if (stake.busySinceNs == NEVER) {
            stakes.remove(stake.part(), stake);
        }
        if (stake.isLock() && before != State.HELD && before != State.OVER) {
            effects.onLock(stake, false);
        }
    }

    // Time

    /** Does what is due. */
    public void run(final long nowNs, final long epochMs) {
        final List<Stake> over = new ArrayList<>();
        final List<Stake> again = new ArrayList<>();
        for (final Stake stake : List.copyOf(stakes.values())) {
            if (stake.isLock() ? stake.isLockOver(nowNs) : stake.isEndOver(times, nowNs)) {
                over.add(stake);
            } else if (stake.isLock()) {
                runLock(stake, again, nowNs);
            } else if (stake.isToStop(times, nowNs)) {
                end(stake, nowNs);
            }
        }
        giveBack(over);
        rounds.repeat(nowNs);
        rounds.take(again, nowNs, epochMs);
        hasNews |= offers.expire(nowNs);
        if (nowNs >= keepNs) {
            keepNs = nowNs + times.keepNs();
            rounds.keep(kept(nowNs), nowNs);
        }
        hasNews |= rounds.isCutOff(nowNs) != wasCutOff;
        wasCutOff = rounds.isCutOff(nowNs);
    }

    private void runLock(final Stake lock, final List<Stake> again, final long nowNs) {
        if (lock.state == State.FREE && nowNs >= lock.soonestTryNs) {
            again.add(lock);
        } else if (lock.state == State.RESTING && nowNs >= lock.soonestTryNs) {
            rounds.rest(lock, nowNs);
        } else if (lock.state == State.HELD && !lock.isShown && nowNs >= lock.showNs) {
            lock.isShown = true;
            hasNews = true;
        }
    }

    /** @return what it has by the clock, and wants to have for longer */
    private List<Stake> kept(final long nowNs) {
        return stakes.values().stream()
                .filter(stake -> stake.state != State.RESTING && stake.isKept() && stake.has(nowNs))
                .toList();
    }

    /** @return when {@link #run} is due at the latest, {@link Long#MAX_VALUE} for never */
    public long dueNs(final long nowNs) {
        long dueNs = stakes.isEmpty() && !rounds.isUnheard() ? NEVER : keepNs;
        dueNs = Math.min(dueNs, Math.min(rounds.repeatNs(), offers.expireNs()));
        for (final Stake stake : stakes.values()) {
            dueNs = Math.min(dueNs, stake.dueNs(times, nowNs));
        }
        return dueNs;
    }

    // For others to see

    /** @return whether {@link #record} is another since the last call */
    public boolean pollNews() {
        final boolean news = hasNews;
        hasNews = false;
        return news;
    }

    /** @return what this member says of itself */
    public DutyRecord record(final long nowNs) {
        final Map<DutyPart, DutyRecord.Held> held = new TreeMap<>();
        final Set<DutyPart> notNow = new TreeSet<>(offers.away());
        for (final Stake stake : stakes.values()) {
            if (stake.isSeen()) {
                held.put(stake.part(), new DutyRecord.Held(stake.term, stake.sinceMs));
            } else if (stake.state == State.OVER) {
                notNow.add(stake.part());
            }
        }
        final boolean isOut = offers.isLeaving() || rounds.isCutOff(nowNs);
        final long timeMs = hasHad || !held.isEmpty() ? times.wordMs() : 0;
        return new DutyRecord(isOut ? Map.of() : offers.counts(), notNow, held, Map.of(), 0, timeMs);
    }
}
