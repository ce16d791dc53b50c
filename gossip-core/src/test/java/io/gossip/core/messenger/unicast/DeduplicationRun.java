package io.gossip.core.messenger.unicast;

import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.core.callback.ListenerScheduler;
import io.gossip.core.finding.Findings;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.send.ProtocolContext;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * One seeded run in which a member sends queries or direct messages. The network duplicates and reorders them, and delays some
 * by up to a minute. Not all queries are answered.
 */
final class DeduplicationRun {
    private static final Question<String, String> ECHO = Question.utf8("echo");
    private static final int QUESTIONS = 2_000;
    private static final long STEP_NS = 10 * Cluster.MS;
    private static final long LEFT_MS = 1_000;
    private static final int SOON = 20;
    private static final int LATE = 6_000;
    private static final long FIRST = Cluster.FIRST_COUNTER << 15;

    /** The numbers are so sparse that the window evicts them, as if the sender had many other peers. */
    private static final long STRIDE = 100;

    private final SplittableRandom random;
    private final LetterKind kind;
    private final boolean forgetsLargest;
    private final Parts parts = new Parts().withMembers(1);
    private final UnicastMessenger unicast;
    private final UnicastProtocol protocol;
    private final int generationTag;
    /** The number of deliveries of each value. */
    private final Map<String, Integer> calls = new HashMap<>();
    /** The sequence numbers in flight, by their step of arrival. */
    private final Map<Integer, List<Long>> net = new HashMap<>();

    /** Creates a run. {@code forgetsLargest} is the mutation: the window forgets its highest evicted number. */
    DeduplicationRun(final long seed, final LetterKind kind, final boolean forgetsLargest) {
        this.random = new SplittableRandom(seed);
        this.kind = kind;
        this.forgetsLargest = forgetsLargest;
        unicast = new UnicastMessenger(
                parts.store.self(), new ListenerScheduler(parts.counters), () -> 0, new OneMember(), () -> {});
        final ProtocolContext context = parts.context();
        protocol = unicast.startProtocol(context, new Findings(), (member, lane, sequence) -> 0, Cluster.MS);
        generationTag = context.generationTag();
        unicast.answer(ECHO, asked -> {
            calls.merge(asked.value(), 1, Integer::sum);
            if (random.nextInt(5) > 0) {
                asked.answer(asked.value());
            }
        });
    }

    private final class OneMember implements UnicastMessenger.Members {
        @Override
        public boolean isShown(final NodeId node) {
            return true;
        }

        @Override
        public List<NodeId> present() {
            return List.of();
        }

        @Override
        public boolean areListenersKeepingUp() {
            return true;
        }

        @Override
        public void onDirectMessage(final NodeId from, final byte[] topic, final byte[] value) {
            calls.merge(new String(value, StandardCharsets.UTF_8), 1, Integer::sum);
        }
    }

    /** Returns a description of the first letter that was not delivered exactly once, or null. */
    String run() {
        for (int step = 0; step < QUESTIONS + LATE; step++) {
            if (step < QUESTIONS) {
                send(step);
            }
            final long nowNs = step * STEP_NS;
            parts.outbox.at(nowNs);
            final List<Long> arrived = net.remove(step);
            if (arrived != null) {
                arrived.forEach(number -> arrive(number, nowNs));
            }
            protocol.run(nowNs);
        }
        for (int i = 0; i < QUESTIONS; i++) {
            final String value = Long.toString(FIRST + i * STRIDE);
            if (calls.getOrDefault(value, 0) != 1) {
                return kind + " " + i + " came " + calls.getOrDefault(value, 0) + " times";
            }
        }
        return null;
    }

    /** One copy arrives soon, as retransmission ensures. Others may follow at any time. */
    private void send(final int step) {
        final long number = FIRST + step * STRIDE;
        put(step + random.nextInt(SOON), number);
        for (int copies = random.nextInt(3); copies > 0; copies--) {
            put(step + random.nextInt(random.nextInt(10) == 0 ? LATE : SOON), number);
        }
    }

    private void put(final int step, final long number) {
        net.computeIfAbsent(step, none -> new ArrayList<>()).add(number);
    }

    private void arrive(final long number, final long nowNs) {
        final Letter.Way way = new Letter.Way(number, Cluster.hash(1), Cluster.hash(0), generationTag);
        final byte[] value = Long.toString(number).getBytes(StandardCharsets.UTF_8);
        final byte[] topic = ECHO.topic().toUtf8();
        final Letter letter = kind == LetterKind.TOLD
                ? Letter.telling(way, topic, value)
                : Letter.asking(kind, way, LEFT_MS, 0, topic, value);
        protocol.onLetter(letter, parts.member(1), nowNs);
        if (forgetsLargest) {
            unicast.senders.of(Cluster.hash(1), nowNs).asked.forgottenUpTo = -1;
            unicast.senders.of(Cluster.hash(1), nowNs).told.forgottenUpTo = -1;
        }
    }
}
