package io.gossip.duties.vote;

import io.gossip.duties.vote.Ballot.Kind;
import io.gossip.duties.vote.Reply.Refusal;
import io.gossip.duties.vote.Reply.Verdict;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Gives its word for each part to one member at a time. It has no disk for that: after a start it says no to all for as long as a word of an
 * earlier life may last, whatever the duty time was then. What it does write is a term that all it confirms are below, long before they get
 * there, so that terms rise over restarts and no member waits for the disk.
 *
 * <p>Counts by a clock that may stand still while the machine is suspended: its words then last longer, which is safe. Any thread.
 */
public final class Voter {
    /** Parts that it remembers, locks included. */
    public static final int MAX_PARTS = 10_000;

    /** So far its bound is ahead of the terms, in the milliseconds that terms are made of. */
    static final long AHEAD = TimeUnit.HOURS.toMillis(1);

    /** No clock is ever so far ahead: who says so writes nonsense, and nobody could have a higher term. */
    static final long MAX_TERM = Long.MAX_VALUE / 2;

    /** What nobody has for so long is forgotten, but for the largest term of all of them. */
    private static final long FORGET_NS = TimeUnit.MINUTES.toNanos(1);

    /** How long it goes on learning once it hears the others: what one of them says first may be old. */
    private static final long LEARN_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long NS_PER_MS = 1_000_000;
    /** Nobody can ask for more. */
    private static final long MAX_REST_MS = TimeUnit.DAYS.toMillis(365);

    private static final long LATER_MS = 20;
    /** Parts of the time that is left after which it is told anew. */
    private static final int RETELL = 20;

    private final DutyTimes times;
    private final List<Integer> voters;
    private final long startedNs;
    /** Since when it knows what most voters say; a node may start, or find others, long after it was made. */
    private long metNs;

    private boolean hasMet;
    /** The longest time by which anybody may go by a word of this life or an earlier one. */
    private long longestNs;

    private final Map<DutyPart, Word> words = new TreeMap<>();
    /** Terms of parts that are not remembered were not above it. */
    private long floor;
    /** The largest term that it may confirm. */
    private long bound;
    /** The same once that is written. */
    private long nextBound;

    private boolean hasNews = true;
    private long retellNs;
    /** Until when people are told that there was no room for a part. */
    private long fullNs;

    /**
     * @param times how long words last
     * @param voters short hashes of the names of all voters, see {@link Ballot#voters}
     * @param nowNs the present: its life begins
     */
    public Voter(final DutyTimes times, final List<Integer> voters, final long nowNs) {
        this.times = times;
        this.voters = List.copyOf(voters);
        this.startedNs = nowNs;
        this.longestNs = times.wordNs();
        this.retellNs = nowNs;
        this.fullNs = nowNs;
    }

    /** One that remembers a word already, for the search of all states. */
    Voter(
            final DutyTimes times,
            final List<Integer> voters,
            final long startedNs,
            final DutyPart part,
            final Word word) {
        this(times, voters, startedNs);
        words.put(part, word);
        bound = Long.MAX_VALUE;
        hasMet = true;
        metNs = startedNs - LEARN_NS;
    }

    Word word(final DutyPart part) {
        return words.get(part);
    }

    private long youngNs(final long nowNs) {
        final long aloneNs = hasMet ? metNs + LEARN_NS - nowNs : LEARN_NS;
        return Math.max(0, Math.max(startedNs + longestNs - nowNs, aloneNs));
    }

    /**
     * A member goes by words for so long, or another voter lets members do so, or this one did in an earlier life. Its first word waits until
     * that is over for all words that it may have given, since the duty time may have been a longer one then.
     *
     * @param dutyTimeMs as members say it in their records, see {@link DutyRecord#timeMs}
     */
    public synchronized void waitFor(final long dutyTimeMs, final long nowNs) {
        final long formerNs = Math.min(dutyTimeMs, DutyTimes.LONGEST.toMillis()) * NS_PER_MS;
        if (formerNs > longestNs && youngNs(nowNs) > 0) {
            longestNs = formerNs;
            hasNews = true;
        }
    }

    /** @return the longer duty time of before that it waits for, 0 when there is none or that is over */
    public synchronized long formerTimeMs(final long nowNs) {
        return youngNs(nowNs) > 0 && longestNs > times.wordNs() ? longestNs / NS_PER_MS : 0;
    }

    /**
     * Sees whether terms are asked for that it can only confirm when its next bound is written: after others have restarted, or where the
     * clock of a member is far ahead.
     *
     * @return whether there is one to write, as of {@link #look}
     */
    public synchronized boolean raise(final Ballot ballot, final long nowNs) {
        long top = 0;
        for (final long term : ballot.terms().values()) {
            top = Math.max(top, term);
        }
        final boolean isNeeded =
                ballot.kind() != Kind.BACK && youngNs(nowNs) == 0 && top > Math.max(bound, nextBound) && top < MAX_TERM;
        nextBound = isNeeded ? top + AHEAD : nextBound;
        return isNeeded;
    }

    /** @return what this voter says to a question, and remembers from now on */
    public synchronized Reply answer(final Ballot ballot, final long nowNs) {
        if (ballot.kind() == Kind.BACK) {
            ballot.terms().forEach((part, term) -> {
                if (hasRoomFor(Set.of(part))) {
                    words.put(part, wordOf(part, nowNs).back(ballot.asker(), term, bound));
                }
            });
            return Reply.of(Verdict.YES, 0);
        }
        if (youngNs(nowNs) > 0) {
            return Reply.of(Verdict.YOUNG, youngNs(nowNs) / NS_PER_MS + 1);
        }
        if (ballot.kind() == Kind.KEEP_ALL) {
            return keepAll(ballot, nowNs);
        }
        if (difference(ballot.voters()) > 1) {
            return Reply.of(Verdict.OTHER_VOTERS, 0);
        }
        return ballot.dutyTimeMs() > times.wordNs() / NS_PER_MS ? Reply.of(Verdict.OTHER_TIME, 0) : each(ballot, nowNs);
    }

    /** How many names one of the two lists of voters has and the other has not. */
    private int difference(final List<Integer> others) {
        int count = 0;
        for (final Integer name : others) {
            count += voters.contains(name) ? 0 : 1;
        }
        for (final Integer name : voters) {
            count += others.contains(name) ? 0 : 1;
        }
        return count;
    }

    private boolean hasRoomFor(final Set<DutyPart> parts) {
        final long more =
                parts.stream().filter(part -> !words.containsKey(part)).count();
        return more == 0 || words.size() + more <= MAX_PARTS;
    }

    private Word wordOf(final DutyPart part, final long nowNs) {
        final Word known = words.get(part);
        return known == null ? Word.none(floor, nowNs) : known;
    }

    private Reply keepAll(final Ballot ballot, final long nowNs) {
        final List<DutyPart> his = new ArrayList<>();
        long digest = 0;
        for (final Map.Entry<DutyPart, Word> entry : words.entrySet()) {
            final Word word = entry.getValue();
            if (word.asker() == ballot.asker() && word.runs(nowNs)) {
                his.add(entry.getKey());
                digest += Ballot.digest(entry.getKey(), word.term());
            }
        }
        if (ballot.count() > 0 && (his.size() != ballot.count() || Ballot.cut(digest) != ballot.digest())) {
            return Reply.of(Verdict.WHICH, 0);
        }
        for (final DutyPart part : ballot.count() > 0 ? his : List.<DutyPart>of()) {
            final Word word = words.get(part);
            words.put(part, word.keep(ballot.asker(), word.term(), nowNs, times.wordNs()));
        }
        return Reply.of(Verdict.YES, 0);
    }

    private Reply each(final Ballot ballot, final long nowNs) {
        final Set<DutyPart> parts = ballot.terms().keySet();
        if (!hasRoomFor(parts)) {
            forget(nowNs, true);
        }
        if (!hasRoomFor(parts)) {
            fullNs = nowNs + FORGET_NS;
            return Reply.of(Verdict.LATER, LATER_MS);
        }
        final Map<DutyPart, Refusal> refused = new TreeMap<>();
        long top = 0;
        for (final Map.Entry<DutyPart, Long> entry : ballot.terms().entrySet()) {
            final DutyPart part = entry.getKey();
            final long term = entry.getValue();
            if (term > bound) {
                // The next look at the time raises it.
                return Reply.of(Verdict.LATER, LATER_MS);
            }
            final Word word = wordOf(part, nowNs);
            final Word given = ballot.kind() == Kind.TAKE
                    ? word.take(ballot.asker(), term, nowNs, times.wordNs())
                    : word.keep(ballot.asker(), term, nowNs, times.wordNs());
            if (given == null) {
                final long leftNs = word.leftNs(nowNs);
                refused.put(
                        part,
                        new Refusal(
                                (leftNs + NS_PER_MS - 1) / NS_PER_MS,
                                leftNs > 0 ? word.asker() : 0,
                                word.rests(nowNs)));
                top = leftNs > 0 ? top : Math.max(top, word.top());
            } else {
                words.put(part, rested(given, ballot.restMs(), nowNs));
            }
        }
        return new Reply(Verdict.YES, 0, top, refused);
    }

    private Word rested(final Word word, final long restMs, final long nowNs) {
        if (restMs <= 0) {
            return word;
        }
        hasNews = true;
        return word.withRest(nowNs + restNs(restMs));
    }

    private static long restNs(final long restMs) {
        return Math.min(MAX_REST_MS, restMs) * NS_PER_MS;
    }

    /**
     * Before it gives its first word, it learns from the records of other voters what it may have said in an earlier life; after that, how far
     * their terms are.
     *
     * @param others what each says; it waits until that is a majority with itself
     */
    public synchronized void learn(final Collection<DutyRecord> others, final long nowNs) {
        if (youngNs(nowNs) == 0) {
            // One that has restarted confirms terms above all bounds only: so that nobody has to wait for a write then.
            for (final DutyRecord record : others) {
                final boolean isHigher = record.bound() > nextBound && record.bound() < MAX_TERM;
                nextBound = isHigher ? record.bound() : nextBound;
                hasNews |= isHigher;
            }
            return;
        }
        others.forEach(record -> learn(record, nowNs));
        if (!hasMet && others.size() >= voters.size() / 2) {
            hasMet = true;
            metNs = nowNs;
        }
    }

    /** The same from one record, such as its own on disk: which terms are over, and which parts rest. */
    public synchronized void learn(final DutyRecord record, final long nowNs) {
        if (youngNs(nowNs) == 0) {
            return;
        }
        final boolean isHigher = record.bound() > floor && record.bound() < MAX_TERM;
        floor = isHigher ? record.bound() : floor;
        hasNews |= isHigher;
        record.rests().forEach((part, rest) -> {
            final Word known = words.get(part);
            final long restNs = nowNs + restNs(rest.leftMs());
            // All that is told of one rest was told a while ago, and is less by now: the least is the nearest.
            final boolean isNews = known == null
                    || rest.term() > known.term()
                    || (rest.term() == known.term() && restNs - known.restNs() < 0);
            if (isNews && rest.term() < MAX_TERM) {
                words.put(part, Word.resting(rest.asker(), rest.term(), floor, nowNs, restNs));
                hasNews = true;
            }
        });
    }

    /**
     * Time has passed. Forgets what nobody has, and sees whether its bound is far enough ahead.
     *
     * @param epochMs what terms are made of
     * @return whether what it says in its record is another now: write {@link #addTo}, then {@link #onWritten}
     */
    public synchronized boolean look(final long nowNs, final long epochMs) {
        forget(nowNs, false);
        final long top = Math.max(floor, Math.max(epochMs, topTerm()));
        // Others who have just started would learn the next bound, and set theirs above it, and so on.
        if (youngNs(nowNs) == 0 && nextBound - top < AHEAD / 2) {
            nextBound = top + AHEAD;
            hasNews = true;
        }
        final boolean isDue =
                hasNews || (nowNs - retellNs >= 0 && words.values().stream().anyMatch(word -> word.rests(nowNs)));
        hasNews = false;
        return isDue;
    }

    /** @param isAll whether also what somebody had a moment ago: where many names are used, each once, there is no room for it */
    private void forget(final long nowNs, final boolean isAll) {
        words.entrySet().removeIf(entry -> {
            final Word word = entry.getValue();
            final boolean isOver =
                    !word.runs(nowNs) && !word.rests(nowNs) && (isAll || nowNs - word.untilNs() > FORGET_NS);
            floor = isOver ? Math.max(floor, word.top()) : floor;
            return isOver;
        });
    }

    private long topTerm() {
        long top = 0;
        for (final Word word : words.values()) {
            top = Math.max(top, word.top());
        }
        return top;
    }

    /** @return the same record with what this voter has to say */
    public synchronized DutyRecord addTo(final DutyRecord record, final long nowNs) {
        final Map<DutyPart, DutyRecord.Rest> rests = new TreeMap<>();
        long shortestNs = FORGET_NS;
        for (final Map.Entry<DutyPart, Word> entry : words.entrySet()) {
            final Word word = entry.getValue();
            if (word.rests(nowNs)) {
                final long leftNs = word.restNs() - nowNs;
                shortestNs = Math.min(shortestNs, leftNs);
                rests.put(entry.getKey(), new DutyRecord.Rest(word.term(), word.asker(), leftNs / NS_PER_MS + 1));
            }
        }
        retellNs = nowNs + Math.max(TimeUnit.SECONDS.toNanos(1), shortestNs / RETELL);
        return new DutyRecord(
                record.offers(),
                record.away(),
                record.held(),
                rests,
                Math.max(floor, nextBound),
                Math.max(formerTimeMs(nowNs), times.wordMs()));
    }

    /**
     * What it said is where it outlives this process, if anything does.
     *
     * @param written what {@link #addTo} made
     */
    public synchronized void onWritten(final DutyRecord written) {
        bound = Math.max(bound, Math.min(written.bound(), nextBound));
    }

    /** @return whether it had no room for a part within the last minute */
    public synchronized boolean isFull(final long nowNs) {
        return fullNs - nowNs > 0;
    }

    /** @return how long until it gives its first word, 0 when it does */
    public synchronized long waitsNs(final long nowNs) {
        return youngNs(nowNs);
    }
}
