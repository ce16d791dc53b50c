package io.gossip.core.probe;

import io.gossip.NodeId;
import io.gossip.core.flow.TrafficClass;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.SuspicionTimeouts;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.PacketEncoder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Finds present members that hold this node for DOWN: its quorum must not rest on them.
 *
 * <p>A member says so beside an answer to a ping. It is asked again, a few times, and each time to let this node in, so that it pings this
 * node. It is denying when it says the same each time and none of its pings has come: then it does not reach this node.
 *
 * <ol>
 *   <li>Members that reach each other never deny each other for long: one ping that comes ends it.
 *   <li>Forged and repeated packets make nobody deny: only answers to the last question count, whose number nobody can guess.
 *   <li>What others say of a member counts for nothing.
 * </ol>
 *
 * <p>Where one holds this node for DOWN, others may, too: each that is found is a reason to ask some more. Protocol thread only.
 */
public final class DownReportTracker implements TimedTask {
    /** In a row. The last comes one suspicion after the first: by then a refutation would have helped. */
    private static final int ANSWERS = 4;
    /** Probe timeouts between two answers at least: a member that keeps this node on probation pings it only every fourth. */
    private static final int FEWEST_TIMEOUTS = 2;

    private static final int ASKED_BESIDES = 8;
    /** For each that is denying: a thousand are asked as often as a few are, since one that lets this node in tells the others. */
    private static final long TURN_NS = 100_000_000;
    /** Of a question that was answered. Questions have other numbers, but a forged ack may have this one. */
    private static final int NO_NUMBER = 0;

    private static final class Question {
        private final Member member;
        private int number = NO_NUMBER;
        private int denials;
        private long askedNs;
        private long nextNs;

        Question(final Member member) {
            this.member = member;
        }
    }

    private final ProbeParts parts;
    private final SuspicionTimeouts timeouts;
    private final long shortestPauseNs;
    private final RandomGenerator random;
    private final BiConsumer<PacketEncoder, Member> introduction;
    private final Map<Long, Question> questions = new LinkedHashMap<>();
    private Set<NodeId> denying = Set.of();

    /**
     * @param parts the rest of the node this works with
     * @param timeouts how long a refutation takes
     * @param probeTimeoutNs the longest wait for an answer to a probe
     * @param random draws the numbers of questions
     * @param introduction adds to a packet that this node wants to be let in
     */
    public DownReportTracker(
            final ProbeParts parts,
            final SuspicionTimeouts timeouts,
            final long probeTimeoutNs,
            final RandomGenerator random,
            final BiConsumer<PacketEncoder, Member> introduction) {
        this.parts = parts;
        this.timeouts = timeouts;
        this.shortestPauseNs = FEWEST_TIMEOUTS * probeTimeoutNs;
        this.random = random;
        this.introduction = introduction;
    }

    /** @return present members that do not count for this node's quorum; the same object while nothing changes */
    public Set<NodeId> denying() {
        return denying;
    }

    /**
     * An ack came in.
     *
     * @param sender hash of who answers
     * @param number of the ping
     * @param isDenied whether it says that it holds this node for DOWN
     * @param nowNs the present
     */
    public void onAck(final long sender, final int number, final boolean isDenied, final long nowNs) {
        if (questions.isEmpty() && !isDenied) {
            return; // as nearly always, and without a number in a box
        }
        final Question question = questions.get(sender);
        if (question == null) {
            final Member member = isDenied ? parts.table().findPresent(sender) : null;
            if (member != null) {
                ask(member, nowNs);
            }
        } else if (number != NO_NUMBER && number == question.number) {
            question.number = NO_NUMBER;
            if (!isDenied) {
                questions.remove(sender);
            } else {
                onDenied(question, nowNs);
            }
            judge();
        }
    }

    /** The next question comes sooner only after an answer. Each question makes the last one void, so far members need the time. */
    private void onDenied(final Question question, final long nowNs) {
        if (++question.denials < ANSWERS) {
            final long pauseNs = Math.max(shortestPauseNs, suspicionNs() / (ANSWERS - 1));
            question.nextNs = Math.max(nowNs, question.askedNs + pauseNs);
        }
        if (question.denials == 1) {
            askOthers(nowNs);
        }
    }

    private void askOthers(final long nowNs) {
        for (final Member member : parts.sampler().draw(ASKED_BESIDES)) {
            if (!questions.containsKey(member.hash())) {
                ask(member, nowNs);
            }
        }
    }

    private void ask(final Member member, final long nowNs) {
        final Question question = new Question(member);
        questions.put(member.hash(), question);
        ask(question, nowNs);
    }

    private void ask(final Question question, final long nowNs) {
        question.askedNs = nowNs;
        question.nextNs = nowNs + Math.max(suspicionNs(), denying.size() * TURN_NS);
        if (parts.outbox().flow().allows(TrafficClass.FAILURE_CHECK)) {
            question.number = PingKind.REQUEST.number(random.nextInt());
            final PacketEncoder packet = parts.outbox().packet();
            if (question.denials > 0) {
                introduction.accept(packet, question.member);
            }
            parts.ownWord().tryPing(packet, question.number, question.member.hash());
            parts.outbox().sendCheck(question.member);
        }
    }

    private long suspicionNs() {
        return timeouts.minNs(parts.table().presentCount());
    }

    /** A member has pinged this node: it can reach it, and will know. */
    public void onPing(final long sender) {
        final Question question = questions.isEmpty() ? null : questions.get(sender);
        if (question != null) {
            question.denials = 0;
            judge();
        }
    }

    /** This node listened to nobody for a while: who was about to be found may have sent pings. */
    public void onStalled() {
        for (final Question question : questions.values()) {
            question.denials = question.denials < ANSWERS ? 0 : question.denials;
        }
    }

    private void judge() {
        final Set<NodeId> next = questions.values().stream()
                .filter(question -> question.denials >= ANSWERS)
                .map(question -> question.member.id())
                .collect(Collectors.toUnmodifiableSet());
        denying = next.equals(denying) ? denying : next;
    }

    @Override
    public long deadlineNs() {
        long earliestNs = NEVER;
        if (questions.isEmpty()) {
            return earliestNs;
        }
        for (final Question question : questions.values()) {
            earliestNs = Math.min(earliestNs, question.nextNs);
        }
        return earliestNs;
    }

    @Override
    public void run(final long nowNs) {
        questions.values().removeIf(question -> parts.table().findPresent(question.member.hash()) != question.member);
        for (final Question question : questions.values()) {
            if (question.nextNs <= nowNs) {
                ask(question, nowNs);
            }
        }
        judge();
    }
}
