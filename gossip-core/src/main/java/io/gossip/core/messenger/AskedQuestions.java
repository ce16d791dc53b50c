package io.gossip.core.messenger;

import io.gossip.NoAnswer;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.membership.Member;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;
import io.gossip.core.wire.MemberState;
import io.gossip.core.wire.Refusal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * What this node has asked, until each is answered, refused or out of time. A question without a reply is sent again, ever more seldom,
 * and by way of others, too. Protocol thread only.
 */
final class AskedQuestions implements TimedTask {
    /** Who speaks an older schema does not know what a letter is. */
    private static final int SCHEMA_VERSION = 1;

    private static final long MIN_WAIT_NS = 5_000_000;
    private static final long MAX_WAIT_NS = 1_000_000_000;
    private static final long NS_PER_MS = 1_000_000;
    /** A write takes about so long to get everywhere. */
    private static final long SPREAD_NS = 10_000_000;
    /** From so many on, answers would come faster than they are read. */
    private static final int CROWD = 32;

    private static final long SPREAD_US_EACH = 20;

    private final Letters letters;
    private final Post post;
    private final DeskParts parts;
    private final NodeCounters counters;
    private final Long2ObjectHashMap<AskedQuestion> byNumber = new Long2ObjectHashMap<>();
    private final PriorityQueue<AskedQuestion> byTime = new PriorityQueue<>();
    /** Questions whether somebody holds a version of this node's record. */
    private int heldCount;

    /** What an application asks one member or several. */
    static final class Inquiry implements Errand {
        final LetterKind kind;
        final List<NodeId> nodes;
        final byte[] topic;
        final byte[] value;
        final long limitNs;
        final Hearer hearer;

        Inquiry(
                final LetterKind kind,
                final List<NodeId> nodes,
                final byte[] topic,
                final byte[] value,
                final long limitNs,
                final Hearer hearer) {
            this.kind = kind;
            this.nodes = nodes;
            this.topic = topic;
            this.value = value;
            this.limitNs = limitNs;
            this.hearer = hearer;
        }

        @Override
        public void run(final Desk desk, final long nowNs) {
            desk.asked.ask(this, nowNs);
        }

        @Override
        public void end(final String fact) {
            hearer.onEnd(fact);
        }
    }

    AskedQuestions(final Letters letters, final Post post, final DeskParts parts) {
        this.letters = letters;
        this.post = post;
        this.parts = parts;
        this.counters = parts.outbox().counters();
    }

    void ask(final Inquiry inquiry, final long nowNs) {
        for (final NodeId id : inquiry.nodes) {
            if (id.equals(parts.id())) {
                open(inquiry, id, parts.hash(), parts.life(), nowNs);
                continue;
            }
            final Member member = parts.table().find(id);
            final NoAnswer obstacle = obstacleOrNull(inquiry, member);
            if (obstacle == null) {
                open(inquiry, id, member.hash(), parts.lifeOf(member), nowNs);
            } else {
                count(inquiry, NodeCounter.QUESTIONS_UNANSWERED);
                inquiry.hearer.onNone(id, obstacle, "");
            }
        }
    }

    private static NoAnswer obstacleOrNull(final Inquiry inquiry, final Member member) {
        if (member == null) {
            return NoAnswer.LEFT;
        }
        if (!member.isPresent()) {
            return member.state() == MemberState.LEFT ? NoAnswer.LEFT : NoAnswer.FAILED;
        }
        return inquiry.kind == LetterKind.HELD || member.knowsSchema(SCHEMA_VERSION) ? null : NoAnswer.OLDER_RELEASE;
    }

    private void open(final Inquiry inquiry, final NodeId id, final long target, final int life, final long nowNs) {
        final AskedQuestion question =
                new AskedQuestion(inquiry, id, target, letters.nextNumber(), life, nowNs + inquiry.limitNs);
        byNumber.put(question.number, question);
        count(inquiry, NodeCounter.QUESTIONS_ASKED);
        final Member member = parts.table().find(target);
        question.waitNs = member == null ? MAX_WAIT_NS : member.link().timeoutNs(MIN_WAIT_NS, parts.ceilingNs());
        if (inquiry.kind == LetterKind.HELD) {
            heldCount++;
            // A near member that is silent lacks the version, and may have it in a moment.
            final boolean isNear = member == null || member.link().isNear();
            question.waitNs = isNear ? MIN_WAIT_NS : parts.outbox().waitNs(member, question.waitNs);
            question.nextNs = Math.min(question.endNs, nowNs + SPREAD_NS);
            byTime.add(question);
            return;
        }
        send(question, nowNs);
    }

    /** The counters are about the application's questions. Silence is a usual reply to the others. */
    private void count(final Inquiry inquiry, final NodeCounter counter) {
        if (inquiry.kind != LetterKind.HELD) {
            counters.incrementRelease(counter);
        }
    }

    /** Puts it back among those that wait. */
    private void send(final AskedQuestion question, final long nowNs) {
        try {
            trySend(question, nowNs);
        } finally {
            byTime.add(question);
        }
    }

    private void trySend(final AskedQuestion question, final long nowNs) {
        final boolean isKnown = question.target == parts.hash() || knowsLetters(question.target);
        if (isKnown && !post.trySend(letter(question, nowNs))) {
            question.nextNs = Math.min(question.endNs, nowNs + Post.RETRY_NS);
            return;
        }
        question.sentCount += isKnown ? 1 : 0;
        if (question.sentCount > 1) {
            count(question.inquiry, NodeCounter.QUESTIONS_REPEATED);
            sendByDetour(question, nowNs);
        }
        question.nextNs = Math.min(question.endNs, nowNs + question.waitNs);
        question.waitNs = Math.min(MAX_WAIT_NS, 2 * question.waitNs);
    }

    private boolean knowsLetters(final long hash) {
        final Member member = parts.table().find(hash);
        return member != null && member.knowsSchema(SCHEMA_VERSION);
    }

    /** Links may work one way only: somebody else may reach it, and be reached by it. */
    private void sendByDetour(final AskedQuestion question, final long nowNs) {
        final List<Member> others = parts.sampler().draw(1, question.target);
        if (question.target != parts.hash()
                && !others.isEmpty()
                && knowsLetters(others.get(0).hash())) {
            post.trySend(letter(question, nowNs), others.get(0).hash());
        }
    }

    private Letter letter(final AskedQuestion question, final long nowNs) {
        final Inquiry inquiry = question.inquiry;
        final Letter.Way way = new Letter.Way(question.number, parts.hash(), question.target, question.life);
        final long leftMs = (question.endNs - nowNs + NS_PER_MS - 1) / NS_PER_MS;
        final int count = inquiry.nodes.size();
        return Letter.asking(
                inquiry.kind, way, leftMs, count > CROWD ? count * SPREAD_US_EACH : 0, inquiry.topic, inquiry.value);
    }

    /** @param letter answer, refusal, or that it is worked at */
    void onReply(final Letter letter) {
        final AskedQuestion question = byNumber.get(letter.way().number());
        if (question == null || question.target != letter.way().source()) {
            return;
        }
        switch (letter.kind()) {
            case AT_WORK -> question.isAtWork = true;
            case ANSWER -> {
                question.inquiry.hearer.onAnswer(question.id, letter.value());
                close(question);
            }
            default ->
                fail(question, Refusal.reasonOf(letter.reason()), new String(letter.value(), StandardCharsets.UTF_8));
        }
    }

    /** Once its hearer knows: one that could not be told, for want of memory, is told another time. */
    private void close(final AskedQuestion question) {
        question.isOver = true;
        byNumber.remove(question.number);
        heldCount -= question.inquiry.kind == LetterKind.HELD ? 1 : 0;
        // Nobody is to be woken for those.
        while (!byTime.isEmpty() && byTime.peek().isOver) {
            byTime.poll();
        }
    }

    private void fail(final AskedQuestion question, final NoAnswer reason, final String words) {
        question.inquiry.hearer.onNone(question.id, reason, words);
        count(question.inquiry, NodeCounter.QUESTIONS_UNANSWERED);
        close(question);
    }

    /** A member is not there any more. */
    void onGone(final Member member, final NoAnswer reason) {
        forEach(question -> {
            if (question.target == member.hash()) {
                fail(question, reason, "");
            }
        });
    }

    /** A member holds exactly what this node holds, so all that this node has written. */
    void onAgreement(final Member member) {
        if (heldCount > 0) {
            forEach(question -> {
                if (question.target == member.hash() && question.inquiry.kind == LetterKind.HELD) {
                    close(question);
                    question.inquiry.hearer.onAnswer(question.id, question.inquiry.value);
                }
            });
        }
    }

    /** Nobody waits for these answers any more. */
    void cancel(final Hearer hearer) {
        forEach(question -> {
            if (question.inquiry.hearer == hearer) {
                close(question);
                if (question.inquiry.kind == LetterKind.ASKED && question.sentCount > 0) {
                    post.trySend(Letter.cancelling(
                            new Letter.Way(question.number, parts.hash(), question.target, question.life)));
                }
            }
        });
    }

    /** In the order of their numbers: no result depends on that of a hash map. */
    private void forEach(final Consumer<AskedQuestion> action) {
        if (byNumber.isEmpty()) {
            return;
        }
        final List<AskedQuestion> all = new ArrayList<>(byNumber.values());
        all.sort(Comparator.comparingLong(question -> question.number));
        all.forEach(action);
    }

    void endAll(final String fact) {
        forEach(question -> {
            close(question);
            question.inquiry.hearer.onEnd(fact);
        });
    }

    @Override
    public long deadlineNs() {
        return byTime.isEmpty() ? NEVER : byTime.peek().nextNs;
    }

    @Override
    public void run(final long nowNs) {
        while (!byTime.isEmpty() && byTime.peek().nextNs <= nowNs) {
            final AskedQuestion question = byTime.peek();
            if (question.isOver) {
                byTime.poll();
            } else if (question.endNs <= nowNs) {
                fail(question, lateReason(question), "");
            } else {
                byTime.poll();
                send(question, nowNs);
            }
        }
    }

    private static NoAnswer lateReason(final AskedQuestion question) {
        if (question.sentCount == 0 && question.inquiry.kind == LetterKind.ASKED) {
            return NoAnswer.NOT_SENT;
        }
        return question.isAtWork ? NoAnswer.AT_WORK : NoAnswer.SILENT;
    }
}
