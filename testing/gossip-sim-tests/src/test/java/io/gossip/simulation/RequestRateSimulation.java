package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gossip.MessageLimits;
import io.gossip.Messenger;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.Lane;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests exceed the default rate while the path and the handlers keep up, and leave room for other traffic. */
@Tag("long")
class RequestRateSimulation {
    private static final Topic<String> NOTE = Topic.utf8("note");
    private static final Question<String, String> HOLD = Question.utf8("hold");
    private static final NodeId SERVER = NodeId.of("n1");
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final LinkModel LAN = LinkModel.fixed(Duration.ofMillis(1));

    private VirtualCluster cluster;
    private RequestLoad load;
    private int notes;

    private void start(final int nodes, final LinkModel link, final MessageLimits limits) {
        cluster = RequestLoad.start(
                VirtualCluster.builder().nodes(nodes).seed(1).link(link).messageLimits(limits));
        load = new RequestLoad(cluster);
        cluster.node("n1").messenger().subscribe(NOTE, note -> notes++);
    }

    private void start() {
        start(3, LAN, MessageLimits.defaults());
    }

    private Messenger client() {
        return cluster.node("n0").messenger();
    }

    private long count(final String node, final NodeCounter counter) {
        return cluster.node(node).node().counters().value(counter);
    }

    private void askAtOnce(final int count, final int length, final int timeoutMillis) {
        for (int i = 0; i < count; i++) {
            load.ask("n0", "n1", length, timeoutMillis);
        }
    }

    /** Two seconds of the default rate, its burst included, carry fewer than 1,024 requests of 1,000 bytes. */
    private void assertKeepsToTheDefaultRate() {
        load.keepOpen("n0", "n1", 1_000, 16);
        cluster.run(SECOND);
        assertTrue(load.count(RequestLoad.ANSWERED) < 1_024, "answered=" + load.count(RequestLoad.ANSWERED));
    }

    @ParameterizedTest(name = "{0} bytes, handler of {1} ms")
    @CsvSource({"100, 0", "1000, 8", "4000, 8"})
    void shouldBeLimitedOnlyByTheRoundTrip(final int length, final int handlerMillis) {
        start();
        load.serve("n1", length, handlerMillis).keepOpen("n0", "n1", length, 32);
        cluster.run(SECOND);

        // The simulated reliable lane takes twice the latency of a datagram.
        final int ideal = 32 * 1_000 / ((length > 1_200 ? 4 : 2) + handlerMillis);
        assertTrue(load.count(RequestLoad.ANSWERED) > 0.85 * ideal, "answered=" + load.count(RequestLoad.ANSWERED));
        load.assertAllAnswered();
    }

    @Test
    void shouldTreatAnExplicitRateAsACeilingEvenIfItEqualsTheDefault() {
        start(3, LAN, MessageLimits.defaults().withBytesPerSecond(512_000));
        load.serve("n1", 1, 0);

        assertKeepsToTheDefaultRate();
    }

    @ParameterizedTest(name = "{0} requests of {1} bytes")
    @CsvSource({"32, 1", "5, 60000"})
    void shouldKeepToTheDefaultRateWhileManyRequestsAreUnanswered(final int count, final int length) {
        start();
        load.serve("n1", 1, 0);
        cluster.node("n1").messenger().answer(HOLD, request -> {});
        for (int i = 0; i < count; i++) {
            final var _ = client().ask(SERVER, HOLD, "x".repeat(length), Duration.ofMinutes(1));
        }
        cluster.run(Duration.ofMillis(10));

        assertKeepsToTheDefaultRate();
    }

    @Test
    void shouldReturnToTheDefaultRateForAWhileAfterBusy() {
        start(3, LAN, MessageLimits.defaults().withQueueLength(64));
        load.serve("n1", 1, 1);
        askAtOnce(33, 1, 5_000);
        cluster.run(Duration.ofMillis(5));
        assertEquals(1, load.count("BUSY"));
        load.reset();

        assertKeepsToTheDefaultRate();
        cluster.run(Duration.ofSeconds(5));
        assertTrue(load.count(RequestLoad.ANSWERED) > 6_000);
    }

    @Test
    void shouldNotOverrunASlowHandlerWithABacklog() {
        start();
        load.serve("n1", 1, 500);
        askAtOnce(2_000, 2_000, 30_000);

        load.assertAllAnswered();
    }

    /** The handler keeps up with the default rate of all callers, but its queue cannot hold all that they are willing to have open. */
    @ParameterizedTest(name = "{0} slots, {1} bytes")
    @CsvSource({"1024, 1600000", "24, 67108864"})
    void shouldNotLetManyCallersFillTheQueueOfASerialHandler(final int slots, final int bytes) {
        start(9, LAN, MessageLimits.defaults().withQueueLength(slots).withQueueBytes(bytes));
        load.serveSerially("n0", Duration.ofMillis(10));
        for (int caller = 1; caller <= 8; caller++) {
            load.keepOpen("n" + caller, "n0", 60_000, 4);
            cluster.run(Duration.ofMillis(400));
        }

        load.assertAllAnswered();
    }

    @Test
    void shouldNotAddAWholeBurstToTheRequestsOnCredit() {
        final int length = 2_000;
        start();
        final List<String> held = new ArrayList<>();
        cluster.node("n1").messenger().answer(HOLD, request -> held.add(""));
        load.serve("n1", 1, 0).keepOpen("n0", "n1", length, 50);
        cluster.run(SECOND);
        load.awaitEnd();
        for (int i = 0; i < 1_000; i++) {
            final var _ = client().ask(SERVER, HOLD, "x".repeat(length), SECOND);
        }
        cluster.run(Duration.ofMillis(10));

        assertTrue(held.size() < 512_000 / length, "held=" + held.size());
    }

    /** No request is ever in progress here. The limit is 256 requests in each round trip, plus the default rate and its burst. */
    @Test
    void shouldUseCreditForFewRequestsAtATimeOnALongPath() {
        start(3, LinkModel.fixed(Duration.ofMillis(50)), MessageLimits.defaults());
        load.serve("n1", 1, 0).keepOpen("n0", "n1", 450, 1_000);
        cluster.run(SECOND.multipliedBy(3));

        final int answered = load.count(RequestLoad.ANSWERED);
        final int withoutCredit = 4 * 1_000;
        assertTrue(answered > withoutCredit && answered < 30 * 256 + withoutCredit, "answered=" + answered);
    }

    @Test
    void shouldQueueTheRequestsOfManyQuestionsInConstantMemoryEach() {
        start();
        for (int i = 0; i < 5_000; i++) {
            final var _ = client().ask(SERVER, Question.utf8("shard" + i % 500), "x".repeat(1_000), SECOND);
        }
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();
        cluster.run(Duration.ofNanos(1_000));

        // Waking all flows for each request would allocate an entry for each of them.
        assertTrue(threads.getCurrentThreadAllocatedBytes() - before < 5_000 * 5_000);
    }

    /** Most of the burst is lost, so two transmissions of each request are the least that is possible. */
    @ParameterizedTest(name = "{0} requests")
    @ValueSource(ints = {100, 460})
    void shouldRepeatABurstAboutOnceWhenItMeetsAShortQueue(final int count) {
        start();
        cluster.bandwidth("n0", Bandwidth.ofKilobits(10_000).withQueue(Duration.ofMillis(10)));
        load.serve("n1", 1, 0);
        askAtOnce(count, 1_000, 5_000);

        load.assertAllAnswered();
        final long copies = count("n0", NodeCounter.QUESTIONS_REPEATED);
        assertTrue(copies < 2L * count, "copies=" + copies);
    }

    /** The handler is too slow for credit, and both loads together stay within the default rate. */
    @Test
    void shouldNotSlowTheRequestsToOneMemberWhenTheLinkOfAnotherOverflows() {
        start(4, LAN, MessageLimits.defaults());
        cluster.bandwidth("n2", Bandwidth.ofKilobits(512).withQueue(Duration.ofMillis(50)));
        final RequestLoad overload = new RequestLoad(cluster).serve("n2", 1, 0);
        load.serve("n1", 1, 200);
        for (int i = 0; i < 1_250; i++) {
            askAtOnce(2, 1_000, 2_000);
            overload.ask("n0", "n2", 1_000, 2_000);
            cluster.run(Duration.ofMillis(8));
        }

        load.assertAllAnswered();
    }

    /** The link carries the batch in under five seconds. */
    @Test
    void shouldKeepALinkBusyWhoseShortQueueOverflows() {
        start(3, LinkModel.fixed(Duration.ofMillis(2)), MessageLimits.defaults());
        cluster.bandwidth("n0", Bandwidth.ofKilobits(2_000).withQueue(Duration.ofMillis(20)));
        load.serve("n1", 1, 0);
        askAtOnce(1_000, 1_000, 30_000);
        cluster.run(Duration.ofSeconds(6));

        assertTrue(load.count(RequestLoad.ANSWERED) > 900, "answered=" + load.count(RequestLoad.ANSWERED));
        load.assertAllAnswered();
    }

    @ParameterizedTest
    @ValueSource(strings = {"n2", "n3"})
    void shouldAnswerLongRequestsWhenOneOfTwoRelaysIsNarrow(final String narrow) {
        start(4, LinkModel.fixed(Duration.ofMillis(30)), MessageLimits.defaults());
        cluster.bandwidth(narrow, Bandwidth.ofKilobits(480).withQueue(Duration.ofMillis(500)));
        cluster.cut("n0", "n1");
        cluster.cut("n1", "n0");
        load.serve("n0", 1, 0).keepOpen("n1", "n0", 2_000, 30);
        cluster.run(Duration.ofSeconds(15));

        load.assertAllAnswered();
    }

    /** Jitter looks like a queue, so some of the random losses count as overflows. */
    @Test
    void shouldSustainMostOfTheDefaultRateWithJitterAndLoss() {
        start(3, LAN.withLatency(Duration.ofMillis(5), Duration.ofMillis(40)).withLoss(0.1), MessageLimits.defaults());
        load.serve("n1", 1, 0);
        for (int i = 0; i < 5_000; i++) {
            askAtOnce(1, 1_000, 5_000);
            cluster.run(Duration.ofMillis(3));
        }

        load.assertAllAnswered();
    }

    @Test
    void shouldHoldRequestsBackWhileTheirMemberIsSilent() {
        start();
        load.serve("n1", 1, 0);
        cluster.partition("n1");
        for (int i = 0; i < 300; i++) {
            load.ask("n0", "n1", 1_000, 5_000);
            cluster.run(Duration.ofMillis(3));
        }
        cluster.heal();

        load.assertAllAnswered();
        assertTrue(count("n0", NodeCounter.QUESTIONS_REPEATED) < 30);
    }

    @ParameterizedTest(name = "leaves: {0}")
    @ValueSource(booleans = {false, true})
    void shouldSendTheRequestsThatWaitForTheWindowBeforeAMessageOrALeave(final boolean leaves) {
        start(2, LAN, MessageLimits.defaults());
        final List<Integer> notesAtRequest = new ArrayList<>();
        cluster.node("n1").messenger().answer(HOLD, request -> notesAtRequest.add(notes));
        cluster.cut("n1", "n0");
        for (int i = 0; i < 50; i++) {
            final var _ = client().ask(SERVER, HOLD, "x".repeat(1_000), Duration.ofSeconds(5));
            cluster.run(Duration.ofMillis(3));
        }
        assertTrue(notesAtRequest.size() < 50);

        if (leaves) {
            cluster.leave("n0");
        } else {
            client().tell(SERVER, NOTE, "commit");
        }
        cluster.run(Duration.ofMillis(10));

        assertEquals(Collections.nCopies(50, 0), notesAtRequest);
        assertEquals(leaves ? 0 : 1, notes);
    }

    @Test
    void shouldReportAWindowThatStaysFullUntilTheLinkIsWidened() {
        start();
        cluster.bandwidth("n0", Bandwidth.ofKilobits(2_000));
        load.serve("n1", 1, 0).keepOpen("n0", "n1", 1_000, 200);
        cluster.run(Duration.ofSeconds(10));
        assertTrue(problems().contains("a path is congested, nodeId=n1"), this::problems);

        cluster.bandwidth("n0", Bandwidth.ofKilobits(400_000));
        cluster.link(LinkModel.fixed(Duration.ofMillis(4)));
        cluster.await("the report ends", () -> !problems().contains("messages-throttled"), Duration.ofSeconds(10));
    }

    private String problems() {
        return cluster.node("n0").gossiper().health().problems().toString();
    }

    @Test
    void shouldSendNoReceiptsWhenTheHandlerTakesThreeMilliseconds() {
        start();
        load.serve("n1", 20, 3);
        final long before = cluster.totalTraffic(Lane.BEST_EFFORT).packetsSent();
        for (int i = 0; i < 1_000; i++) {
            load.ask("n0", "n1", 20, 1_000);
            cluster.run(Duration.ofMillis(3));
        }

        assertTrue(cluster.totalTraffic(Lane.BEST_EFFORT).packetsSent() - before < 2_200);
        load.assertAllAnswered();
    }

    @Test
    void shouldLeaveOneWayMessagesTheirRateWhenRequestsHaveUsedUpTheirs() {
        start();
        load.serve("n1", 1, 500);
        askAtOnce(1_000, 2_000, 30_000);
        cluster.run(Duration.ofMillis(1));
        for (int i = 0; i < 1_000; i++) {
            client().tell(SERVER, NOTE, "%1000d".formatted(i));
        }
        cluster.run(SECOND);

        assertTrue(notes > 450 && notes < 512, "notes=" + notes);
    }

    @Test
    void shouldDeliverTheMessagesAndRequestsOfABusyPublisherAmongAHundredMembers() {
        start(100, LinkModel.lan(), MessageLimits.defaults());
        load.serve("n1", 1, 0);
        for (int ms = 0; ms < 2_000; ms++) {
            RequestLoad.publishUntilFull(client());
            cluster.run(Duration.ofMillis(1));
            if (ms % 10 == 0) {
                client().tell(SERVER, NOTE, "note");
                load.ask("n0", "n1", 100, 1_000);
            }
        }

        load.assertAllAnswered();
        assertEquals(200, notes);
    }

    @Test
    void shouldPublishFortyThousandEventsASecondAmongThreeMembers() {
        start(3, LinkModel.fixed(Duration.ofNanos(250_000)), MessageLimits.defaults());
        int published = 0;
        for (int i = 0; i < 2_000; i++) {
            published += RequestLoad.publishUntilFull(client());
            cluster.run(Duration.ofNanos(250_000));
        }

        assertTrue(published > 20_000, "published=" + published);
    }

    @Test
    void shouldKeepLostAnswersAtTwentyThousandRequestsASecondOnALongPath() {
        start(
                3,
                LinkModel.fixed(Duration.ofMillis(110)).withLoss(0.01),
                MessageLimits.defaults().withBytesPerSecond(8_000_000));
        load.serve("n1", 100, 0);
        for (int ms = 0; ms < 1_500; ms++) {
            askAtOnce(20, 100, 5_000);
            cluster.run(Duration.ofMillis(1));
        }

        load.assertAllAnswered();
    }

    /** The member remembers 32,000 numbers, which the other requests would use up in a second. */
    @ParameterizedTest(name = "explicit rate: {0}")
    @CsvSource({"false, 5000", "true, 20000"})
    void shouldAnswerARequestThatIsDelayedBesideManyOthers(final boolean isExplicit, final int timeoutMillis) {
        start(2, LAN, isExplicit ? MessageLimits.defaults().withBytesPerSecond(1 << 30) : MessageLimits.defaults());
        load.serve("n1", 1, 0);
        cluster.cutStreams("n0", "n1");
        load.ask("n0", "n1", 4_000, timeoutMillis);
        for (int i = 0; i < 700; i++) {
            askAtOnce(65 - load.open(), 1, timeoutMillis);
            cluster.run(Duration.ofMillis(2));
        }
        cluster.heal();

        load.assertAllAnswered();
    }

    /** Compares two CPU times of one thread. A scan of all requests for each cancellation makes the ratio exceed a hundred. */
    @Test
    void shouldCancelRequestsAboutAsCheaplyAsItStartsThem() {
        start();
        cluster.node("n1").messenger().answer(HOLD, request -> {});
        final List<CompletableFuture<String>> answers = new ArrayList<>();
        final long startNs = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        for (int i = 0; i < 30_000; i++) {
            answers.add(client().ask(SERVER, HOLD, "x".repeat(100), Duration.ofSeconds(30)));
        }
        cluster.run(Duration.ofMillis(1));
        final long askedNs = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        answers.forEach(answer -> answer.cancel(false));
        final long cancelledNs = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        cluster.run(Duration.ofMillis(1));

        final long cancellingNs = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - cancelledNs;
        assertTrue(cancellingNs < 10 * (askedNs - startNs), "cancellingNs=" + cancellingNs);
    }
}
