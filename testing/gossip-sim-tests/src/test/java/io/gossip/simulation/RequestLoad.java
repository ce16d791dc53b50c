package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.BackPressureException;
import io.gossip.Messenger;
import io.gossip.NoAnswerException;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualClusterBuilder;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;

/** Sends distinct requests in a simulated cluster, and counts their outcomes. A wrong answer or a second run of a handler is an outcome, too. */
final class RequestLoad {
    static final String ANSWERED = "answered";
    private static final Question<String, String> WORK = Question.utf8("work");
    private static final Topic<String> EVENT = Topic.utf8("event");

    private final VirtualCluster cluster;
    private final BitSet handled = new BitSet();
    private Map<String, Integer> outcomes = new TreeMap<>();
    private int asked;
    private int askedBefore;
    private int open;
    private boolean isEnding;

    RequestLoad(final VirtualCluster cluster) {
        this.cluster = cluster;
    }

    /** Starts a cluster, and lets it measure its round trips. */
    static VirtualCluster start(final VirtualClusterBuilder builder) {
        final VirtualCluster cluster = builder.keepsEvents(false).start();
        cluster.run(Duration.ofSeconds(12));
        return cluster;
    }

    RequestLoad serve(final String server, final int answerLength, final int handlerMillis) {
        final VirtualNode node = cluster.node(server);
        node.messenger().answer(WORK, request -> {
            final int id = idOf(request.value());
            if (handled.get(id)) {
                outcomes.merge("handled twice", 1, Integer::sum);
            }
            handled.set(id);
            if (handlerMillis == 0) {
                request.answer(text(id, answerLength));
            } else {
                node.runAfter(Duration.ofMillis(handlerMillis), () -> request.answer(text(id, answerLength)));
            }
        });
        return this;
    }

    /** Answers one request at a time. */
    void serveSerially(final String server, final Duration work) {
        final VirtualNode node = cluster.node(server);
        final long[] idleAtNs = {node.nanoTime()};
        node.messenger().answer(WORK, request -> {
            idleAtNs[0] = Math.max(idleAtNs[0], node.nanoTime()) + work.toNanos();
            node.runAfter(
                    Duration.ofNanos(idleAtNs[0] - node.nanoTime()),
                    () -> request.answer(text(idOf(request.value()), 1)));
        });
    }

    void ask(final String client, final String server, final int length, final int timeoutMillis) {
        ask(client, server, length, timeoutMillis, () -> {});
    }

    /** Keeps a number of requests with a timeout of 5 s open, until {@link #awaitEnd}. */
    void keepOpen(final String client, final String server, final int length, final int count) {
        for (int i = 0; i < count && !isEnding; i++) {
            ask(client, server, length, 5_000, () -> keepOpen(client, server, length, 1));
        }
    }

    /** Publishes events until all slots are taken, and returns their number. */
    static int publishUntilFull(final Messenger publisher) {
        for (int count = 0; ; count++) {
            try {
                publisher.publish(EVENT, "");
            } catch (final BackPressureException e) {
                return count;
            }
        }
    }

    private void ask(
            final String client,
            final String server,
            final int length,
            final int timeoutMillis,
            final Runnable onAnswer) {
        final int id = asked++;
        final Map<String, Integer> counts = outcomes;
        open++;
        final var _ = cluster.node(client)
                .messenger()
                .ask(NodeId.of(server), WORK, text(id, length), Duration.ofMillis(timeoutMillis))
                .whenComplete((answer, failure) -> {
                    open--;
                    counts.merge(
                            failure == null ? idOf(answer) == id ? ANSWERED : "wrong answer" : reasonOf(failure),
                            1,
                            Integer::sum);
                    if (failure == null) {
                        onAnswer.run();
                    }
                });
    }

    private static String reasonOf(final Throwable failure) {
        return failure instanceof NoAnswerException typed ? typed.reason().name() : failure.toString();
    }

    private static String text(final int id, final int length) {
        final String prefix = id + " ";
        return prefix + "x".repeat(Math.max(0, length - prefix.length()));
    }

    private static int idOf(final String text) {
        return Integer.parseInt(text.substring(0, text.indexOf(' ')));
    }

    int open() {
        return open;
    }

    /** Counts only the requests from now on. */
    void reset() {
        outcomes = new TreeMap<>();
        askedBefore = asked;
    }

    Duration awaitEnd() {
        isEnding = true;
        return cluster.await("all requests end", () -> open == 0, Duration.ofMinutes(1));
    }

    int count(final String outcome) {
        return outcomes.getOrDefault(outcome, 0);
    }

    void assertAllAnswered() {
        awaitEnd();
        assertEquals(Map.of(ANSWERED, asked - askedBefore), outcomes);
    }
}
