package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Answers;
import io.gossip.BackPressureException;
import io.gossip.Messenger;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A loop that waits for answers or event slots returns to the default rate before it overloads something for which it does not wait. */
@Tag("long")
class RateWarningSimulation {
    private static final Question<String, String> WORK = Question.utf8("work");
    private static final Question<String, String> OTHER = Question.utf8("other");
    private static final Topic<String> NOTE = Topic.utf8("note");
    private static final Topic<String> EVENT = Topic.utf8("event");
    private static final Duration LATENCY = Duration.ofNanos(100_000);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int COUNT = 1_500;

    private final VirtualCluster cluster =
            RequestLoad.start(VirtualCluster.builder().nodes(4).seed(1).link(LinkModel.fixed(LATENCY)));
    private final Messenger client = cluster.node("n0").messenger();
    private int notes;

    @ParameterizedTest(name = "sent by {0}, requests of {1} bytes, answers of {2}")
    @CsvSource({"n0, 1000, 1", "n0, 1, 1000", "n0, 1, 2000", "n1, 1000, 1", "n1, 2000, 1", "n1, 1, 1000"})
    void shouldDropNoOneWayMessageThatFollowsARequest(final String sender, final int length, final int answerLength) {
        cluster.node("n2").messenger().subscribe(NOTE, note -> notes++);
        serve("n1", answerLength, Duration.ZERO);
        for (int i = 0; i < COUNT; i++) {
            await(client.ask(NodeId.of("n1"), WORK, "x".repeat(length), TIMEOUT));
            sendNote(sender);
        }
        cluster.run(TIMEOUT);

        assertEquals(COUNT, notes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n0", "n1"})
    void shouldDropNoOneWayMessageThatFollowsSomeEvents(final String sender) {
        final int eventsPerNote = 20;
        cluster.node("n2").messenger().subscribe(NOTE, note -> notes++);
        for (int published = 0; published < 2 * COUNT * eventsPerNote; ) {
            try {
                client.publish(EVENT, "");
                if (++published % eventsPerNote == 0) {
                    sendNote(sender);
                }
            } catch (final BackPressureException e) {
                cluster.run(LATENCY);
            }
        }
        cluster.run(TIMEOUT);

        assertEquals(2 * COUNT, notes);
    }

    @ParameterizedTest(name = "requests of {0} bytes, answers of {1}, {2} ms each")
    @CsvSource({"2000, 1, 8", "1, 6000, 8", "12000, 1, 50", "1, 32000, 50"})
    void shouldNotOutrunTheSlowestMemberOfAQuorum(final int length, final int answerLength, final int millis) {
        serve("n3", answerLength, Duration.ofMillis(millis));
        askQuorum(length, answerLength);
    }

    @Test
    void shouldNotOutrunTheSlowestMemberOfAQuorumBesideRequestsWithoutAWarning() {
        serve("n3", 6_000, Duration.ofMillis(8));
        for (final String id : List.of("n1", "n2")) {
            cluster.node(id).messenger().answer(OTHER, request -> request.answer(""));
            askEveryMillisecond(NodeId.of(id));
        }
        askQuorum(1, 6_000);
    }

    private void askEveryMillisecond(final NodeId member) {
        final var _ = client.ask(member, OTHER, "", TIMEOUT);
        cluster.node("n0").runAfter(Duration.ofMillis(1), () -> askEveryMillisecond(member));
    }

    @Test
    void shouldNotOutrunAMemberOfAQuorumThatIsReachedThroughARelay() {
        serve("n3", 1, Duration.ZERO);
        cluster.cut("n0", "n3");
        cluster.run(TIMEOUT);
        askQuorum(4_000, 1);
    }

    /** At the default rate, these requests would take 18 s. */
    @Test
    void shouldExceedTheDefaultRateWhileAllMembersOfAQuorumKeepUp() {
        serve("n3", 1, Duration.ZERO);

        assertTrue(askQuorum(2_000, 1).compareTo(TIMEOUT) < 0);
    }

    /** Waits for two answers to each request, asserts that the third arrives too, and returns the time of the loop. */
    private Duration askQuorum(final int length, final int answerLength) {
        serve("n1", answerLength, Duration.ZERO);
        serve("n2", answerLength, Duration.ZERO);
        final Duration start = cluster.elapsed();
        final List<Answers<String>> all = new ArrayList<>();
        for (int i = 0; i < COUNT; i++) {
            all.add(client.askAll(WORK, "x".repeat(length), TIMEOUT));
            await(all.get(i).first(2));
        }
        final Duration elapsed = cluster.elapsed().minus(start);
        cluster.run(TIMEOUT);
        all.forEach(answers -> assertEquals(Map.of(), answers.missing()));
        return elapsed;
    }

    /** Answers one request at a time. */
    private void serve(final String id, final int answerLength, final Duration work) {
        final VirtualNode node = cluster.node(id);
        final long[] idleAtNs = {node.nanoTime()};
        node.messenger().answer(WORK, request -> {
            idleAtNs[0] = Math.max(idleAtNs[0], node.nanoTime()) + work.toNanos();
            node.runAfter(
                    Duration.ofNanos(idleAtNs[0] - node.nanoTime()), () -> request.answer("x".repeat(answerLength)));
        });
    }

    private void sendNote(final String sender) {
        cluster.node(sender).messenger().tell(NodeId.of("n2"), NOTE, "x".repeat(600));
    }

    private void await(final Future<?> future) {
        for (Duration step = LATENCY; !future.isDone(); step = step.plus(LATENCY)) {
            cluster.run(step);
        }
    }
}
