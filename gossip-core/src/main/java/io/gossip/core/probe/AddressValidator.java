package io.gossip.core.probe;

import io.gossip.Generation;
import io.gossip.GossipIntervals;
import io.gossip.NodeAddress;
import io.gossip.core.flow.TrafficClass;
import io.gossip.core.membership.Member;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.MemberState;
import io.gossip.core.wire.PacketOrigin;
import io.gossip.spi.Lane;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Nobody becomes present before it has answered at the address it gives: a false address, or a recorded word of a node that is gone,
 * brings nobody in. Each question is a ping with a number that nobody can guess, repeated for about a second, then over the
 * reliable lane, too, and by other members. What came of it is told once, and remembered for a while. Bounded: the oldest
 * question gives way. Protocol thread only.
 */
public final class AddressValidator implements TimedTask {
    /** Of two pings with otherwise the same number the one that goes to where somebody is seen, and not to where its name leads. */
    private static final int SEEN_BIT = 1;

    private static final int MAX_QUESTIONS = 1_024;
    /** The pause after the first ping is a quarter of a probe timeout, and each is twice as long as the last. */
    private static final int FIRST_PAUSES_PER_TIMEOUT = 4;

    private static final int ATTEMPTS = 5;
    /** From then on it is tried in other ways, too. */
    private static final int FIRST_DETOUR = 3;
    /** For so many probe timeouts nobody is asked again who was asked in vain, unless it comes itself; twice as long each time. */
    private static final int FIRST_SILENCE_TIMEOUTS = 40;

    private static final int MAX_SILENCES = 5;
    /** Probe timeouts between two pings of one that has to prove that it stays. */
    private static final int STEADY_TIMEOUTS = 4;

    /** Hears what came of it, on the protocol thread. */
    public interface Listener {
        /** @return for how long it must go on answering before it is believed; 0 for not at all */
        long patienceNs(PendingMember arrival, long nowNs);

        /** It lives, and answers there. */
        void onReached(PendingMember arrival, boolean isOwnWord, long nowNs);

        /** Nobody answers there; again, if it was so the last time it came. */
        void onNotReached(PendingMember arrival, boolean isAgain, long nowNs);
    }

    private static final class Question {
        private PendingMember arrival;
        private int sequence;
        private int attempts;
        /** How often nobody has answered so far. */
        private int failures;
        /** Of the next ping; while {@link #isOver} when it may be asked again. */
        private long nextNs;

        private boolean isOver;
        /** Since when it has answered each time; {@link TimedTask#NEVER} when it has not. */
        private long steadyFromNs = NEVER;
    }

    private final ProbeParts parts;
    private final RandomGenerator random;
    private final long timeoutNs;
    private final int relays;
    private final int maxQuestions;
    private final Listener listener;
    private final PortTracker ports;
    private final Map<Long, Question> questions = new LinkedHashMap<>();
    /** When the next ping is due, unless a question has changed since: each duty cycle asks for it. */
    private long earliestNs = NEVER;

    private boolean isEarliestKnown = true;

    /**
     * @param parts the rest of the node this works with
     * @param random draws the numbers
     * @param intervals longest probe timeout, and how many members are asked for help
     * @param ports probes the port of each node that is verified
     * @param maxMembers how many there may be, and so be asked at once at the most
     * @param listener hears what came of it
     */
    public AddressValidator(
            final ProbeParts parts,
            final RandomGenerator random,
            final GossipIntervals intervals,
            final PortTracker ports,
            final int maxMembers,
            final Listener listener) {
        this.parts = parts;
        this.random = random;
        this.timeoutNs = intervals.probeTimeoutNs();
        this.relays = intervals.indirectProbes();
        this.ports = ports;
        this.maxQuestions = Math.min(MAX_QUESTIONS, maxMembers);
        this.listener = listener;
    }

    /**
     * Asks whether somebody is where it was, once.
     *
     * @return the number of the ping
     */
    public int seek(final long hash, final NodeAddress address) {
        final int sequence = nextSequence();
        parts.ownWord().tryPing(parts.outbox().packet(), sequence, hash);
        parts.outbox().send(Lane.BEST_EFFORT, address);
        return sequence;
    }

    private int nextSequence() {
        return PingKind.ARRIVAL.number(random.nextInt()) & ~SEEN_BIT;
    }

    /** Asks at the address given, unless that is under way, or was in vain a moment ago. */
    public void ask(final PendingMember arrival, final long nowNs) {
        final long hash = arrival.claim().idHash();
        Question question = questions.get(hash);
        if (question != null && !question.arrival.isSameAs(arrival)) {
            // What was asked in vain may have been said by anybody: it shuts out nobody who is really there.
            if (!question.isOver
                    && arrival.claim()
                                    .incarnation()
                                    .compareTo(question.arrival.claim().incarnation())
                            < 0) {
                return;
            }
            // Another life, or another place: what was asked before does not matter any more.
            questions.remove(hash);
            isEarliestKnown = false;
            question = null;
        }
        if (question == null) {
            makeRoom();
            question = new Question();
            question.arrival = arrival;
            questions.put(hash, question);
            begin(question, nowNs);
        } else {
            question.arrival = question.arrival.with(arrival);
            if (question.isOver && (arrival.join().isPresent() || question.nextNs <= nowNs)) {
                begin(question, nowNs);
            }
        }
    }

    private void makeRoom() {
        if (questions.size() == maxQuestions) {
            questions.remove(questions.keySet().iterator().next());
            isEarliestKnown = false;
        }
    }

    private void begin(final Question question, final long nowNs) {
        question.isOver = false;
        question.attempts = 0;
        question.sequence = nextSequence();
        ports.onArrival(question.arrival.claim().address());
        ping(question, nowNs);
    }

    private void ping(final Question question, final long nowNs) {
        isEarliestKnown = false;
        final long pauseNs = timeoutNs / FIRST_PAUSES_PER_TIMEOUT;
        if (!isAllowed(question)) {
            // All that wait are due at the same moment: in a crowd each would have the others looked through.
            question.nextNs = nowNs + pauseNs - Math.floorMod(nowNs, pauseNs);
            return;
        }
        question.nextNs = nowNs + (pauseNs << question.attempts);
        question.attempts++;
        final long target = question.arrival.claim().idHash();
        final NodeAddress address = question.arrival.claim().address();
        parts.ownWord().tryPing(parts.outbox().packet(), question.sequence, target);
        send(question, address);
        final NodeAddress seenAt = question.arrival.seenAt();
        if (!seenAt.equals(address) && parts.outbox().destinations().isElsewhere(address, seenAt)) {
            parts.ownWord().tryPing(parts.outbox().packet(), question.sequence | SEEN_BIT, target);
            send(question, seenAt);
        }
        if (question.attempts >= FIRST_DETOUR) {
            pingReliably(question, address);
            askOthers(question);
        }
    }

    /** Who comes itself is asked at the strangers' expense. Those of whom others speak can wait while there is more to say. */
    private boolean isAllowed(final Question question) {
        return question.arrival.join().isPresent()
                ? parts.outbox().flow().allows(TrafficClass.UNKNOWN_PEER)
                : parts.outbox().flow().allows(TrafficClass.REPAIR);
    }

    private void send(final Question question, final NodeAddress address) {
        if (question.arrival.join().isPresent()) {
            parts.outbox().sendToStranger(address);
        } else {
            parts.outbox().send(Lane.BEST_EFFORT, address);
        }
    }

    /** Where no datagram gets through. Who is asked must know where to answer. */
    private void pingReliably(final Question question, final NodeAddress address) {
        if (parts.outbox().flow().allows(TrafficClass.RELIABLE)) {
            parts.outbox().bulk().tryMember(parts.self().toClaim());
            parts.ownWord()
                    .tryPing(
                            parts.outbox().currentBulk(),
                            question.sequence,
                            question.arrival.claim().idHash());
            parts.outbox().send(Lane.RELIABLE, address);
        }
    }

    /** Whoever holds it as a member can ask it in the stead of this node. Of one that comes by itself they are told, once. */
    private void askOthers(final Question question) {
        final long target = question.arrival.claim().idHash();
        final boolean isNews = question.arrival.join().isPresent() && question.attempts == FIRST_DETOUR;
        for (final Member member : parts.sampler().draw(relays, target)) {
            if (member.state() == MemberState.ALIVE && isAllowed(question)) {
                parts.outbox().packet().tryPingRequest(question.sequence, target, timeoutNs / 1_000);
                if (isNews && member.knowsSchema(1)) {
                    parts.outbox().current().tryMember(question.arrival.claim());
                }
                send(question, member.address());
            }
        }
    }

    /**
     * An ack to a {@link PingKind#ARRIVAL} came in.
     *
     * @param from who answers
     * @param counter of the life it says it lives
     * @param nonce of that life
     * @param sequence of the ping
     * @param nowNs the present
     */
    public void onAck(
            final PacketOrigin from, final long counter, final long nonce, final int sequence, final long nowNs) {
        final Question own = questions.get(from.senderHash());
        if (own != null && own.sequence == (sequence & ~SEEN_BIT) && !own.isOver) {
            if (isOf(own.arrival.claim().incarnation().generation(), counter, nonce)) {
                if ((sequence & SEEN_BIT) != 0) {
                    parts.outbox().destinations().redirect(own.arrival.claim().address(), own.arrival.seenAt());
                }
                end(own, true, nowNs);
            } else {
                // It is there, in another life than was said.
                rest(own, nowNs);
            }
            return;
        }
        if (parts.table().findPresent(from.senderHash()) != null) {
            for (final Question question : questions.values()) {
                if (question.sequence == sequence && !question.isOver && question.attempts >= FIRST_DETOUR) {
                    end(question, false, nowNs);
                    return;
                }
            }
        }
    }

    /** Returns whether the member has been added in the meantime, from a member table, so that an ack would change nothing. */
    private boolean isAlreadyPresent(final PendingMember arrival) {
        final Member held = parts.table().findPresent(arrival.claim().idHash());
        return held != null
                && arrival.join().isEmpty()
                && arrival.claim().state() == MemberState.ALIVE
                && held.incarnation().equals(arrival.claim().incarnation())
                && held.address().equals(arrival.seenAt());
    }

    /** In vain: the same is not asked again for a while. */
    private void rest(final Question question, final long nowNs) {
        isEarliestKnown = false;
        question.isOver = true;
        question.steadyFromNs = NEVER;
        question.nextNs = nowNs + ((FIRST_SILENCE_TIMEOUTS * timeoutNs) << question.failures);
        question.failures = Math.min(question.failures + 1, MAX_SILENCES);
    }

    private static boolean isOf(final Generation life, final long counter, final long nonce) {
        return life.counter() == counter && life.nonce() == nonce;
    }

    private void end(final Question question, final boolean isOwnWord, final long nowNs) {
        isEarliestKnown = false;
        if (question.steadyFromNs == NEVER) {
            question.steadyFromNs = nowNs;
        }
        if (nowNs - question.steadyFromNs < listener.patienceNs(question.arrival, nowNs)) {
            question.sequence = nextSequence();
            question.attempts = 0;
            question.nextNs = nowNs + STEADY_TIMEOUTS * timeoutNs;
            return;
        }
        questions.remove(question.arrival.claim().idHash());
        listener.onReached(question.arrival, isOwnWord, nowNs);
    }

    /** @return where somebody says it is who is being asked, or null */
    public NodeAddress addressOrNull(final long hash) {
        final Question question = questions.get(hash);
        return question == null ? null : question.arrival.claim().address();
    }

    /** @return whether somebody answers where it says it is, and must go on for a while before it is believed */
    public boolean isWaiting(final long hash) {
        final Question question = questions.get(hash);
        return question != null && question.steadyFromNs != NEVER;
    }

    /** Forgets all questions, for a node that starts over. */
    public void clear() {
        questions.clear();
        isEarliestKnown = false;
    }

    @Override
    public long deadlineNs() {
        if (!isEarliestKnown) {
            isEarliestKnown = true;
            earliestNs = NEVER;
            for (final Question question : questions.values()) {
                if (!question.isOver) {
                    earliestNs = Math.min(earliestNs, question.nextNs);
                }
            }
        }
        return earliestNs;
    }

    @Override
    public void run(final long nowNs) {
        for (final Question question : questions.values().toArray(new Question[0])) {
            if (question.isOver || question.nextNs > nowNs) {
                continue;
            }
            if (isAlreadyPresent(question.arrival)) {
                questions.remove(question.arrival.claim().idHash());
                isEarliestKnown = false;
            } else if (question.attempts < ATTEMPTS) {
                ping(question, nowNs);
            } else {
                rest(question, nowNs);
                listener.onNotReached(question.arrival, question.failures > 1, nowNs);
            }
        }
    }
}
