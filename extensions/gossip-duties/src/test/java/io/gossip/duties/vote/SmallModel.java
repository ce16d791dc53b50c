package io.gossip.duties.vote;

import io.gossip.duties.vote.Ballot.Kind;
import io.gossip.duties.vote.Reply.Verdict;
import io.gossip.spi.duty.DutyPart;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.LongArrayList;
import org.agrona.collections.LongHashSet;

/**
 * All states of two askers and three voters, breadth first, on the classes that the module runs: what a voter says is what {@link Voter} says, and
 * what answers are worth {@link Claim} says. Time goes by in ticks, of which a word lasts {@value #WORD}. Whoever starts anew may have another
 * duty time from then on, the long one or one of {@value #SHORT} ticks.
 *
 * <p>The network may do anything: what was sent arrives at any later time, any number of times, or never. Of each asker two terms are told
 * apart, the present one and all before. What a voter remembers of parts that nobody has is left out, so that it refuses less than in earnest:
 * what is safe here is safe there.
 */
final class SmallModel {
    private static final int WORD = 3;
    private static final int SHORT = 1;
    private static final long TICK_NS = 1_000_000;
    private static final int ASKERS = 2;
    private static final int VOTERS = 3;
    private static final long NOW_NS = 1_000 * TICK_NS;
    private static final int FORMER = 1;
    private static final int PRESENT = 2;
    private static final int NEXT = 3;
    private static final int ACQUIRE = 1;
    private static final int RENEW = 2;
    private static final DutyPart PART = new DutyPart("d", 0);
    private static final List<Integer> NAMES = List.of(1, 2, 3);
    private static final int[] NO_WORD = {0, 0, 0};

    private final Rule without;
    private final DutyTimes longTimes;
    private final DutyTimes shortTimes;
    private final Map<Kind, Int2ObjectHashMap<int[]>> answers = new EnumMap<>(Kind.class);
    private final LongHashSet seen = new LongHashSet();
    /** All that were seen, in this order. */
    private final LongArrayList states = new LongArrayList();

    private boolean areTwo;
    /** The state whose successors are looked for, and each of these in turn: new ones for all would be garbage by the gigabyte. */
    private final State shown = new State();

    private final State successor = new State();

    /** What the protocol rests on; without any one of them two can have the part at once. */
    enum Rule {
        NONE,
        /** A voter that has just started gives no word. */
        YOUNG_VOTERS_WAIT,
        /** It waits for as long as words lasted before, where that was longer. */
        FORMER_TIME_COUNTS,
        /** Time counts from before the question. */
        CLOCK_IS_READ_FIRST,
        /** A word counts for no longer than the voter keeps it. */
        TRUST_IS_SHORTER,
        /** Who gives back has stopped before. */
        STOP_COMES_FIRST,
        /** What is given back is the word of one term. */
        BACK_NAMES_ITS_TERM,
        /** A late question does not lower the term of a word. */
        TERMS_NEVER_FALL,
        /** Another process of the same name is another asker. */
        ASKERS_DIFFER,
        /** Each voter counts once. */
        VOTERS_COUNT_ONCE,
        /** Answers count for the question that is open. */
        ANSWERS_NAME_THEIR_QUESTION
    }

    /** An asker. */
    private static final class Asker {
        /** For how long it has the part. */
        private int left;
        /** 0, {@link #ACQUIRE} or {@link #RENEW}. */
        private int question;

        private int age;
        /** By which time it goes. */
        private boolean isShort;

        boolean hasTerm() {
            return left > 0 || question != 0;
        }
    }

    /** A voter, and the last word that it gave. */
    private static final class Memory {
        private int young;
        /** How long its words last. */
        private boolean isShort;
        /** Whether they lasted longer in the life before. */
        private boolean wasLong;
        /** From 1; 0 for nobody. */
        private int asker;

        private int term;
        private int left;
        /** A bit for each asker whose open question it has said yes to. */
        private int yes;

        /** All of it, in twelve bits. */
        int code() {
            final int word = young | asker << 2 | term << 4 | left << 6 | yes << 8;
            return word | (isShort ? 1 << 10 : 0) | (wasLong ? 1 << 11 : 0);
        }

        void set(final int[] word) {
            asker = word[0];
            term = word[1];
            left = word[2];
        }
    }

    /** One state, unpacked. */
    private final class State {
        private final Asker[] askers = {new Asker(), new Asker()};
        private final Memory[] voters = {new Memory(), new Memory(), new Memory()};

        State of(final long packed) {
            long rest = packed;
            for (final Asker asker : askers) {
                asker.left = (int) rest & 7;
                asker.question = (int) (rest >> 3) & 3;
                asker.age = (int) (rest >> 5) & 7;
                asker.isShort = (rest >> 8 & 1) != 0;
                rest >>= 9;
            }
            for (final Memory voter : voters) {
                voter.young = (int) rest & 3;
                voter.asker = (int) (rest >> 2) & 3;
                voter.term = (int) (rest >> 4) & 3;
                voter.left = (int) (rest >> 6) & 3;
                voter.yes = (int) (rest >> 8) & 3;
                voter.isShort = (rest >> 10 & 1) != 0;
                voter.wasLong = (rest >> 11 & 1) != 0;
                rest >>= 12;
            }
            return this;
        }

        /** The order of voters makes no difference. */
        long packed() {
            final long a = voters[0].code();
            final long b = voters[1].code();
            final long c = voters[2].code();
            final long least = Math.min(a, Math.min(b, c));
            final long most = Math.max(a, Math.max(b, c));
            long packed = least << 24 | (a + b + c - least - most) << 12 | most;
            for (int i = ASKERS - 1; i >= 0; i--) {
                packed = packed << 9 | (askers[i].isShort ? 1 << 8 : 0);
                packed |= askers[i].age << 5 | askers[i].question << 3 | askers[i].left;
            }
            return packed;
        }

        void close(final int i) {
            askers[i].question = 0;
            askers[i].age = 0;
            for (final Memory voter : voters) {
                voter.yes &= ~(1 << i);
            }
        }

        /** Remembers it, if it is new. Who neither has the part nor asks has no present term, and a word that is over is none. */
        void visit() {
            for (final Memory voter : voters) {
                if (voter.left == 0) {
                    voter.set(NO_WORD);
                } else if (!askers[voter.asker - 1].hasTerm()) {
                    voter.term = FORMER;
                }
            }
            for (final Asker asker : askers) {
                asker.isShort &= asker.hasTerm();
            }
            areTwo |= askers[0].left > 0 && askers[1].left > 0;
            final long packed = packed();
            if (seen.add(packed)) {
                states.addLong(packed);
            }
        }
    }

    SmallModel(final Rule without) {
        this.without = without;
        longTimes = times(WORD * TICK_NS);
        shortTimes = times(SHORT * TICK_NS);
    }

    private DutyTimes times(final long wordNs) {
        return new DutyTimes(wordNs, without == Rule.TRUST_IS_SHORTER ? wordNs + TICK_NS : wordNs, TICK_NS);
    }

    private DutyTimes times(final boolean isShort) {
        return isShort ? shortTimes : longTimes;
    }

    int states() {
        return seen.size();
    }

    /** @return whether there is a state in which two have the part */
    boolean findsTwoHolders() {
        for (final Memory voter : successor.of(0).voters) {
            voter.young = WORD;
        }
        successor.visit();
        for (int k = 0; k < states.size() && !areTwo; k++) {
            final long now = states.getLong(k);
            tick(successor.of(now));
            for (int i = 0; i < ASKERS; i++) {
                ask(successor.of(now), i, false);
                ask(successor.of(now), i, true);
                stop(successor.of(now), i);
                count(successor.of(now), i);
                for (int j = 0; j < VOTERS; j++) {
                    deliver(now, i, j);
                }
            }
            for (int j = 0; j < VOTERS; j++) {
                restart(successor.of(now), j, false);
                restart(successor.of(now), j, true);
            }
        }
        return areTwo;
    }

    private void tick(final State next) {
        for (int i = 0; i < ASKERS; i++) {
            final Asker asker = next.askers[i];
            asker.left = Math.max(0, asker.left - 1);
            asker.age += asker.question == 0 ? 0 : 1;
            final long oldestNs = times(asker.isShort).validityNs();
            if (asker.age * TICK_NS >= (without == Rule.CLOCK_IS_READ_FIRST ? oldestNs + TICK_NS : oldestNs)) {
                // No answer can count any more.
                next.close(i);
            }
        }
        for (final Memory voter : next.voters) {
            voter.young = Math.min(WORD, voter.young + 1);
            voter.left = Math.max(0, voter.left - 1);
        }
        next.visit();
    }

    private void restart(final State next, final int j, final boolean isShort) {
        final Memory voter = next.voters[j];
        final boolean isLonger = isShort && (!voter.isShort || (voter.wasLong && voter.young < WORD));
        voter.wasLong = isLonger && without != Rule.FORMER_TIME_COUNTS;
        voter.isShort = isShort;
        voter.young = without == Rule.YOUNG_VOTERS_WAIT ? WORD : 0;
        voter.left = 0;
        next.visit();
    }

    private void ask(final State next, final int i, final boolean isShort) {
        final Asker asker = next.askers[i];
        if (asker.hasTerm() && (asker.left == 0 || asker.isShort != isShort)) {
            return;
        }
        asker.isShort = isShort;
        if (without != Rule.ANSWERS_NAME_THEIR_QUESTION) {
            next.close(i);
        }
        asker.age = 0;
        asker.question = asker.left > 0 ? RENEW : ACQUIRE;
        next.visit();
    }

    private void stop(final State next, final int i) {
        next.close(i);
        next.askers[i].left = 0;
        next.visit();
    }

    /** Answers that have come are counted, all at once: fewer than a majority change nothing. */
    private void count(final State next, final int i) {
        final Asker asker = next.askers[i];
        if (asker.question == 0) {
            return;
        }
        final long trustNs = times(asker.isShort).validityNs();
        final Claim claim = new Claim(VOTERS, trustNs);
        if (asker.left > 0) {
            // As it has come to have the part for so long.
            claim.ask(1, NOW_NS + asker.left * TICK_NS - trustNs);
            claim.onGrant(1, 0, NOW_NS);
            claim.onGrant(1, 1, NOW_NS);
        }
        claim.ask(2, without == Rule.CLOCK_IS_READ_FIRST ? NOW_NS : NOW_NS - asker.age * TICK_NS);
        boolean isMajority = false;
        for (int j = 0; j < VOTERS; j++) {
            if ((next.voters[j].yes >> i & 1) != 0) {
                isMajority |= claim.onGrant(2, j, NOW_NS);
                isMajority |= without == Rule.VOTERS_COUNT_ONCE && claim.onGrant(2, (j + 1) % VOTERS, NOW_NS);
            }
        }
        if (isMajority) {
            next.close(i);
            asker.left = (int) (claim.remainingNs(NOW_NS) / TICK_NS);
            next.visit();
        }
    }

    /** Anything that an asker has ever sent arrives at a voter. */
    private void deliver(final long now, final int i, final int j) {
        final Asker asker = shown.of(now).askers[i];
        if (asker.hasTerm()) {
            deliver(now, i, j, Kind.ACQUIRE, PRESENT, asker.question == ACQUIRE);
            if (asker.left > 0 || asker.question == RENEW) {
                deliver(now, i, j, Kind.RENEW, PRESENT, asker.question == RENEW);
            }
            if (without == Rule.STOP_COMES_FIRST && asker.left > 0) {
                deliver(now, i, j, Kind.RELEASE, PRESENT, false);
            }
        }
        final boolean doesCount = without == Rule.ANSWERS_NAME_THEIR_QUESTION && asker.question != 0;
        deliver(now, i, j, Kind.ACQUIRE, FORMER, doesCount);
        deliver(now, i, j, Kind.RENEW, FORMER, doesCount);
        deliver(now, i, j, Kind.RELEASE, without == Rule.BACK_NAMES_ITS_TERM ? NEXT : FORMER, false);
    }

    private void deliver(
            final long now, final int i, final int j, final Kind kind, final int term, final boolean doesCount) {
        final Memory voter = shown.voters[j];
        final int asker = without == Rule.ASKERS_DIFFER ? 1 : i + 1;
        // Of what was sent in earlier terms nothing is known, so a voter takes it.
        final int time = term == FORMER ? 0 : shown.askers[i].isShort ? SHORT : WORD;
        // Who has said yes so far makes no difference to the answer.
        final int question = (voter.code() & ~(3 << 8)) << 6 | asker << 4 | term << 2 | time;
        final Int2ObjectHashMap<int[]> known = answers.computeIfAbsent(kind, any -> new Int2ObjectHashMap<>());
        int[] word = known.get(question);
        if (word == null) {
            word = answer(voter, kind, asker, term, time);
            known.put(question, word);
        }
        if (word.length > 0) {
            final Memory then = successor.of(now).voters[j];
            then.set(word);
            then.yes |= doesCount ? 1 << i : 0;
            successor.visit();
        }
    }

    /** @return the word that the voter remembers then: asker, term, time left; nothing when it has said no */
    private int[] answer(final Memory memory, final Kind kind, final int asker, final int term, final int time) {
        final int top = without == Rule.TERMS_NEVER_FALL || memory.asker != asker ? 0 : memory.term;
        final Grant before =
                new Grant(memory.asker, memory.term, NOW_NS + memory.left * TICK_NS, memory.asker == 0, top);
        final long startedNs = NOW_NS - memory.young * TICK_NS;
        final Voter voter = new Voter(times(memory.isShort), NAMES, startedNs, PART, before);
        if (memory.wasLong) {
            voter.waitFor(WORD, startedNs);
        }
        final Map<DutyPart, Long> asked = Map.of(PART, (long) term);
        final Reply reply = voter.answer(new Ballot(kind, asker, time, NAMES, LockFields.NONE, asked, 0, 0), NOW_NS);
        if (reply.verdict() != Verdict.YES || !reply.refused().isEmpty()) {
            return new int[0];
        }
        final Grant after = voter.grant(PART);
        return new int[] {
            (int) after.owner(),
            (int) after.token(),
            after.isReleased() ? 0 : (int) (Math.max(0, after.untilNs() - NOW_NS) / TICK_NS)
        };
    }
}
