package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.MessageLimits;
import io.gossip.NodeHealth;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Many requests at once share packets, and wait for the budget instead of failing. */
class RequestBurstSimulation {
    private static final Question<String, String> OTHER = Question.utf8("other");
    private static final Topic<String> NOTE = Topic.utf8("note");
    private static final NodeId SERVER = NodeId.of("n1");

    private static long packets(final VirtualCluster cluster) {
        return cluster.totalTraffic(Lane.BEST_EFFORT).packetsSent();
    }

    private static List<String> problems(final VirtualNode node) {
        return node.gossiper().health().problems().stream()
                .map(NodeHealth.Problem::code)
                .toList();
    }

    @Test
    void shouldSharePacketsThatEveryPathCarries() {
        final VirtualCluster cluster =
                RequestLoad.start(VirtualCluster.builder().nodes(2).checkInterval(Duration.ofMillis(1)));
        final RequestLoad load = new RequestLoad(cluster).serve("n1", 100, 0);
        final long before = packets(cluster);
        for (int i = 0; i < 240; i++) {
            load.ask("n0", "n1", 100, 1_000);
        }
        load.assertAllAnswered();

        // Seven of these letters fit into 1,200 bytes, and eight into a full datagram.
        final long sent = packets(cluster) - before;
        assertTrue(sent >= 2 * 240 / 7 && sent <= 2 * 240 / 6, "packets=" + sent);
    }

    @Test
    void shouldKeepALostAnswerWhileLaterOnesExceedTheCache() {
        final VirtualCluster cluster = RequestLoad.start(VirtualCluster.builder()
                .nodes(2)
                .messageLimits(MessageLimits.defaults()
                        .withQueueLength(8)
                        .withMaxLength(1_024)
                        .withQueueBytes(4_096)));
        final RequestLoad load = new RequestLoad(cluster).serve("n1", 1, 0);
        cluster.link(LinkModel.fixed(Duration.ofNanos(10_000)));
        cluster.cut("n1", "n0");
        for (int i = 0; i < 60; i++) {
            load.ask("n0", "n1", 1, 1_000);
            cluster.run(Duration.ofNanos(50_000));
            cluster.heal();
        }
        load.assertAllAnswered();
    }

    @Test
    void shouldAnswerAtTheRateOfTheBudgetAndReportItWhenTheOverloadLasts() {
        final VirtualCluster cluster = RequestLoad.start(VirtualCluster.builder()
                .nodes(3)
                .link(LinkModel.fixed(Duration.ofMillis(20)))
                .messageLimits(MessageLimits.defaults().withBytesPerSecond(110_000)));
        final RequestLoad load = new RequestLoad(cluster).serve("n1", 1, 0);
        for (int i = 0; i < 2_000; i++) {
            load.ask("n0", "n1", 1_000, 1_000);
            cluster.run(Duration.ofMillis(5));
        }
        assertEquals(List.of("messages-throttled"), problems(cluster.node("n0")));
        assertTrue(cluster.node("n0").gossiper().health().ready());
        load.awaitEnd();
        assertTrue(load.count(RequestLoad.ANSWERED) >= 1_000, "answered=" + load.count(RequestLoad.ANSWERED));
        cluster.run(Duration.ofSeconds(3));
        assertEquals(List.of(), problems(cluster.node("n0")));
    }

    @Test
    void shouldNotLimitTheRateOnALongPath() {
        final VirtualCluster cluster =
                RequestLoad.start(VirtualCluster.builder().nodes(2).link(LinkModel.fixed(Duration.ofMillis(150))));
        final RequestLoad load = new RequestLoad(cluster).serve("n1", 1, 0);
        for (int i = 0; i < 2_000; i++) {
            load.ask("n0", "n1", 1, 350);
            cluster.run(Duration.ofNanos(500_000));
        }
        load.assertAllAnswered();
    }

    @Test
    void shouldSendAWholeBurstBeforeALaterMessageAndALeave() {
        final VirtualCluster cluster =
                RequestLoad.start(VirtualCluster.builder().nodes(3).link(LinkModel.fixed(Duration.ofMillis(2))));
        final List<String> received = new ArrayList<>();
        cluster.node("n1").messenger().answer(OTHER, request -> received.add(request.value()));
        cluster.node("n1").messenger().subscribe(NOTE, note -> received.add(note.value()));

        for (int i = 0; i < 500; i++) {
            final var _ = cluster.node("n0").messenger().ask(SERVER, OTHER, "item", Duration.ofSeconds(5));
        }
        cluster.node("n0").messenger().tell(SERVER, NOTE, "commit");
        cluster.leave("n0");
        cluster.run(Duration.ofSeconds(1));

        assertEquals(500, received.indexOf("commit"));
    }

    @ParameterizedTest(name = "requests of {0} bytes, answers of {1}")
    @CsvSource({"20000, 1", "1, 20000"})
    void shouldServeOtherQuestionsAndShorterTimeoutsWhenABacklogWaits(final int length, final int answerLength) {
        final VirtualCluster cluster =
                RequestLoad.start(VirtualCluster.builder().nodes(2));
        final RequestLoad load = new RequestLoad(cluster).serve("n1", answerLength, 0);
        cluster.node("n1").messenger().answer(OTHER, request -> request.answer("up"));
        for (int i = 0; i < 150; i++) {
            load.ask("n0", "n1", length, 30_000);
        }

        for (int i = 0; i < 10; i++) {
            load.ask("n0", "n1", 1, 1_000);
            final CompletableFuture<String> status =
                    cluster.node("n0").messenger().ask(SERVER, OTHER, "", Duration.ofSeconds(30));
            cluster.run(Duration.ofMillis(250));
            assertEquals("up", status.getNow("open"));
        }

        load.assertAllAnswered();
    }

    @Tag("long")
    @ParameterizedTest(name = "{0} clients, handler of {1} ms")
    @CsvSource({"8, 0, 0", "1, 0, 0", "8, 1000, 176", "1, 1000, 688"})
    void shouldRefuseABurstThatIsReadAtOnceOnlyWhenTheHandlerIsSlow(
            final int clients, final int handlerMillis, final int refused) {
        final VirtualCluster cluster =
                RequestLoad.start(VirtualCluster.builder().nodes(clients + 1));
        final RequestLoad load = new RequestLoad(cluster).serve("n0", 1, handlerMillis);
        cluster.pause("n0");
        for (int i = 0; i < 1_200; i++) {
            load.ask("n" + (1 + i % clients), "n0", 1, 5_000);
        }
        cluster.run(Duration.ofMillis(3));
        cluster.resume("n0");

        load.awaitEnd();

        assertEquals(refused, load.count("BUSY"));
        assertEquals(1_200 - refused, load.count(RequestLoad.ANSWERED));
    }

    @Tag("long")
    @ParameterizedTest(name = "{0} answers of {1} bytes, timeout of {2} ms")
    @CsvSource({"2000, 5000, 30000", "2000, 2000, 5000", "5000, 1000, 30000"})
    void shouldRefuseTheExcessOfABurstWhoseAnswersWouldBeLostOrLate(
            final int count, final int length, final int timeoutMillis) {
        final VirtualCluster cluster =
                RequestLoad.start(VirtualCluster.builder().nodes(2));
        final RequestLoad load = new RequestLoad(cluster).serve("n1", length, 20);
        for (int i = 0; i < count; i++) {
            load.ask("n0", "n1", 1, timeoutMillis);
        }

        load.awaitEnd();

        assertTrue(load.count(RequestLoad.ANSWERED) >= 512);
        assertEquals(count, load.count(RequestLoad.ANSWERED) + load.count("BUSY"));
    }

    /** The answers of one member's 512 slots fit the cache and the timeout. Those of the whole burst exceed one of the two. */
    @Tag("long")
    @ParameterizedTest(name = "answers of {0} bytes, timeout of {1} ms")
    @CsvSource({"5000, 30000", "2000, 3000"})
    void shouldRefuseTheExcessOfABurstWhoseAnswersExceedAnExplicitRate(final int length, final int timeoutMillis) {
        final MessageLimits ceiling = MessageLimits.defaults().withBytesPerSecond(512_000);
        final VirtualCluster cluster =
                RequestLoad.start(VirtualCluster.builder().nodes(2).messageLimits(ceiling));
        final RequestLoad load = new RequestLoad(cluster).serve("n1", length, 20);
        for (int i = 0; i < 2_000; i++) {
            load.ask("n0", "n1", 1, timeoutMillis);
        }

        load.awaitEnd();

        assertTrue(load.count(RequestLoad.ANSWERED) >= 512);
        assertEquals(2_000, load.count(RequestLoad.ANSWERED) + load.count("BUSY"));
    }

    /** The period is 20 microseconds for each member. That 33 random delays fall into one half of it is all but impossible. */
    @Tag("long")
    @ParameterizedTest(name = "{0} members")
    @CsvSource({"32, 0", "33, 660000"})
    void shouldSpreadTheAnswersOverTimeWhenManyMembersAreAsked(final int count, final long periodNs) {
        final VirtualCluster cluster = RequestLoad.start(
                VirtualCluster.builder().nodes(1 + count).link(LinkModel.fixed(Duration.ofMillis(1))));
        cluster.nodes().forEach(node -> node.messenger().answer(OTHER, request -> request.answer("")));
        final LongSummaryStatistics arrivals = new LongSummaryStatistics();

        cluster.node("n0")
                .messenger()
                .askAll(OTHER, "", Duration.ofSeconds(1))
                .forEach((member, answer) -> arrivals.accept(cluster.elapsed().toNanos()));
        cluster.run(Duration.ofSeconds(1));

        assertEquals(count, arrivals.getCount());
        final long spanNs = arrivals.getMax() - arrivals.getMin();
        assertTrue(spanNs >= periodNs / 2 && spanNs <= periodNs, "spanNs=" + spanNs);
    }

    @Test
    void shouldLoseTheCopiesOfAOneWayMessageIndependently() {
        final VirtualCluster cluster =
                RequestLoad.start(VirtualCluster.builder().nodes(2));
        final Set<String> received = new HashSet<>();
        cluster.node("n1").messenger().subscribe(NOTE, note -> received.add(note.value()));
        cluster.link(LinkModel.lan().withLoss(0.1));

        for (int i = 0; i < 500; i++) {
            for (int copy = 0; copy < 3; copy++) {
                cluster.node("n0").messenger().tell(SERVER, NOTE, "note " + i);
            }
            cluster.run(Duration.ofMillis(2));
        }

        // One in a thousand is lost on average, and one in ten if the copies share a datagram.
        assertTrue(received.size() >= 490, "received=" + received.size());
    }
}
