package io.gossip.duties;

import io.gossip.LimitExceededException;
import io.gossip.NoAnswer;
import io.gossip.NoAnswerException;
import io.gossip.NodeHealth.Problem;
import io.gossip.NodeId;
import io.gossip.duties.vote.Ballot;
import io.gossip.duties.vote.Reply;
import io.gossip.duties.vote.Voter;
import io.gossip.spi.duty.DutyPart;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** What keeps duties without a holder, for {@code health()}. One thread; times are the holder's. */
final class Troubles {
    static final String VOTERS_NOT_REACHED = "voters-not-reached";
    static final String VOTERS_DIFFER = "voters-differ";
    static final String DUTY_TIMES_DIFFER = "duty-times-differ";
    static final String DUTY_FAILS = "duty-fails";
    static final String DUTY_BLOCKS = "duty-blocks";
    static final String TOO_MANY = "duty-parts-too-many";
    static final String NO_HOLDER = "duty-without-holder";

    /** What was once so is told for so long. */
    private static final long LASTS_NS = TimeUnit.MINUTES.toNanos(1);

    private static final int MAX_NAMES = 5;

    private final List<NodeId> voters;
    private final long patienceNs;
    /** Why the last question was not answered with yes, by voter. */
    private final Map<NodeId, String> silent = new TreeMap<>();

    private final Map<NodeId, Reply.Verdict> opposed = new TreeMap<>();
    private final Map<DutyPart, Failure> failures = new TreeMap<>();
    private final Map<DutyPart, Long> calls = new TreeMap<>();
    private final Map<DutyPart, Long> orphans = new TreeMap<>();

    /** That this voter waits for, 0 for none. */
    private long formerTimeMs;
    /** That all duties of the cluster have. */
    private int parts;
    /** Whether there was no room for one at this voter. */
    private boolean isFull;

    private record Failure(String words, long atNs) {}

    /** @param patienceNs longer than that nothing should take */
    Troubles(final List<NodeId> voters, final long patienceNs) {
        this.voters = voters;
        this.patienceNs = patienceNs;
    }

    void onReply(final NodeId voter, final Ballot asked, final Reply reply) {
        silent.remove(voter);
        if (asked.kind() != Ballot.Kind.TAKE && asked.kind() != Ballot.Kind.KEEP) {
            // Nothing was compared.
            return;
        }
        final boolean isOpposed =
                reply.verdict() == Reply.Verdict.OTHER_VOTERS || reply.verdict() == Reply.Verdict.OTHER_TIME;
        if (isOpposed) {
            opposed.put(voter, reply.verdict());
        } else {
            opposed.remove(voter);
        }
    }

    void onSilence(final NodeId voter, final Throwable failure) {
        if (failure instanceof LimitExceededException) {
            silent.put(voter, "cannot be asked, " + failure.getMessage());
            return;
        }
        final NoAnswer reason = failure instanceof NoAnswerException typed ? typed.reason() : NoAnswer.LEFT;
        silent.put(
                voter,
                switch (reason) {
                    case NO_ANSWERER -> "has no duties";
                    case REFUSED -> "has another list of voters";
                    case OLDER_RELEASE -> "is of an older release";
                    case FAILED, LEFT, NEW_LIFE -> "is not there";
                    default -> "is silent";
                });
    }

    void onCall(final DutyPart part, final long nowNs) {
        calls.put(part, nowNs);
    }

    void onReturn(final DutyPart part, final Throwable failure, final long nowNs) {
        calls.remove(part);
        if (failure != null) {
            failures.put(part, new Failure(String.valueOf(failure), nowNs));
        }
    }

    /** @param dutyTimeMs a longer one of before, by which members may still go, so that this voter confirms nothing; 0 for none */
    void onFormerTime(final long dutyTimeMs) {
        formerTimeMs = dutyTimeMs;
    }

    /**
     * @param offered how many parts all duties of the cluster have together
     * @param isVoterFull whether this is a voter that had no room for another part or lock
     */
    void onCount(final int offered, final boolean isVoterFull) {
        parts = offered;
        isFull = isVoterFull;
    }

    /** @param free parts that somebody takes and nobody has */
    void onFree(final List<DutyPart> free, final long nowNs) {
        orphans.keySet().retainAll(free);
        free.forEach(part -> orphans.putIfAbsent(part, nowNs));
    }

    List<Problem> problems(final long nowNs) {
        failures.values().removeIf(failure -> nowNs - failure.atNs > LASTS_NS);
        final List<Problem> problems = new ArrayList<>();
        if (silent.size() > (voters.size() - 1) / 2) {
            problems.add(new Problem(
                    VOTERS_NOT_REACHED,
                    (voters.size() - silent.size()) + " of " + voters.size()
                            + " voters answer, and no duty can begin: "
                            + silent.entrySet().stream()
                                    .map(one -> one.getKey() + " " + one.getValue())
                                    .collect(Collectors.joining(", ")),
                    "start the missing voters, each with gossip-duties and the same list of voters"));
        }
        addOpposed(
                problems,
                Reply.Verdict.OTHER_VOTERS,
                new Problem(
                        VOTERS_DIFFER,
                        "the list of voters here, " + voters + ", is another by more than one name than that of ",
                        "name the same voters everywhere; to change them add or remove one at a time"));
        addOpposed(
                problems,
                Reply.Verdict.OTHER_TIME,
                new Problem(
                        DUTY_TIMES_DIFFER,
                        "the duty time here is longer than that of ",
                        "set the same duty time everywhere; to raise it begin with the voters, to lower it end with them"));
        if (formerTimeMs > 0) {
            problems.add(new Problem(
                    DUTY_TIMES_DIFFER,
                    "this voter confirms nothing in the first " + formerTimeMs
                            + " ms after its start: members may go by the duty time of before",
                    "wait, and set the same duty time everywhere"));
        }
        if (parts > Voter.MAX_PARTS || isFull) {
            problems.add(new Problem(
                    TOO_MANY,
                    "voters remember " + Voter.MAX_PARTS
                            + " parts and locks of the whole cluster, and no more can begin: "
                            + "all duties together have " + parts + " parts",
                    "divide duties into fewer parts, and give locks back sooner"));
        }
        failures.forEach((part, failure) -> problems.add(new Problem(
                DUTY_FAILS,
                "duty " + part + " failed, cause=" + failure.words,
                "correct it; another member takes this part meanwhile")));
        calls.forEach((part, sinceNs) -> {
            if (nowNs - sinceNs > patienceNs) {
                problems.add(new Problem(
                        DUTY_BLOCKS,
                        "begin or end of duty " + part + " has not come back for "
                                + TimeUnit.NANOSECONDS.toSeconds(nowNs - sinceNs) + " s",
                        "let it return sooner; another member may do this part meanwhile"));
            }
        });
        addOrphans(problems, nowNs);
        return problems;
    }

    private void addOpposed(final List<Problem> problems, final Reply.Verdict verdict, final Problem words) {
        final List<NodeId> who = opposed.entrySet().stream()
                .filter(one -> one.getValue() == verdict)
                .map(Map.Entry::getKey)
                .toList();
        if (!who.isEmpty()) {
            problems.add(new Problem(words.code(), words.fact() + names(who), words.remedy()));
        }
    }

    private void addOrphans(final List<Problem> problems, final long nowNs) {
        final List<DutyPart> free = orphans.entrySet().stream()
                .filter(one -> nowNs - one.getValue() > 2 * patienceNs)
                .map(Map.Entry::getKey)
                .toList();
        if (!free.isEmpty()) {
            problems.add(new Problem(
                    NO_HOLDER,
                    "nobody has " + names(free),
                    problems.isEmpty()
                            ? "see health() of the members that take it, and of the voters"
                            : "see the problems above"));
        }
    }

    private static String names(final List<?> all) {
        final String shown = all.stream().limit(MAX_NAMES).map(String::valueOf).collect(Collectors.joining(", "));
        return all.size() <= MAX_NAMES ? shown : shown + " and " + (all.size() - MAX_NAMES) + " more";
    }
}
