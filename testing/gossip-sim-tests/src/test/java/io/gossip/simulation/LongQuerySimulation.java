package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Question;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.Lane;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A query or response that needs the reliable lane is sent about once, and still gets around a failed path. */
class LongQuerySimulation {
    private static final Question<String, String> WORK = Question.utf8("work");
    private static final int LONG = 25_000;
    private static final int[][] LENGTHS = {{LONG, 1}, {1, LONG}, {LONG, LONG}};
    private static final int QUERIES = 30;

    private int handled;
    private int answered;

    @ParameterizedTest(name = "handler of {0} ms, latency of {1} ms, loss of {2}")
    @CsvSource({"200, 0, 0", "4000, 0, 0", "0, 40, 0.01", "200, 40, 0.01"})
    @Tag("long")
    void shouldSendAboutOneCopyWhenTheResponseIsSlow(
            final int handlerMillis, final int latencyMillis, final double loss) {
        for (final long seed : Seeds.few(1)) {
            for (final int[] lengths : LENGTHS) {
                final LinkModel link =
                        latencyMillis == 0 ? LinkModel.lan() : LinkModel.fixed(Duration.ofMillis(latencyMillis));
                final VirtualCluster cluster = start(seed, link.withLoss(loss), handlerMillis, lengths);
                final long before = cluster.totalTraffic(Lane.RELIABLE).bytesSent();

                askAll(cluster, lengths[0], Duration.ofSeconds(5));

                final double sent = cluster.totalTraffic(Lane.RELIABLE).bytesSent() - before;
                final double copies = sent / QUERIES / (lengths[0] + lengths[1]);
                assertTrue(copies <= 1.25, "seed=" + seed + " copies=" + copies);
            }
        }
    }

    @ParameterizedTest(name = "{0} from {1} to {2}, handler of {3} ms, timeout of {4} ms")
    @CsvSource({
        "all, a, b, 0, 100", "all, b, a, 0, 100", "all, a, b, 350, 500", "all, b, a, 350, 500",
        "streams, a, b, 0, 500", "streams, b, a, 0, 500", "datagrams, a, b, 0, 100", "datagrams, b, a, 0, 100",
        "streams, a, b, 800, 1000", "streams, b, a, 800, 1000", "both streams, a, b, 0, 200"
    })
    @Tag("long")
    void shouldTakeARelayInTimeWhenTheDirectPathIsCut(
            final String lanes, final String from, final String to, final int handlerMillis, final int timeoutMillis) {
        for (final long seed : Seeds.few(1)) {
            for (final int[] lengths : LENGTHS) {
                final VirtualCluster cluster = start(seed, LinkModel.lan(), handlerMillis, lengths);
                switch (lanes) {
                    case "streams" -> cluster.cutStreams(from, to);
                    case "both streams" -> {
                        cluster.cutStreams(from, to);
                        cluster.cutStreams(to, from);
                    }
                    case "datagrams" -> cluster.cutDatagrams(from, to);
                    default -> cluster.cut(from, to);
                }

                askAll(cluster, lengths[0], Duration.ofMillis(timeoutMillis));
            }
        }
    }

    @Test
    void shouldRelayTheResponseWhenThereIsTimeForOnlyOnePoll() {
        for (final long seed : Seeds.few(1)) {
            final VirtualCluster cluster = start(seed, LinkModel.fixed(Duration.ofMillis(20)), 0, new int[] {1, LONG});
            cluster.cut("b", "a");

            askAll(cluster, 1, Duration.ofMillis(200));
        }
    }

    private VirtualCluster start(final long seed, final LinkModel link, final int handlerMillis, final int[] lengths) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes("a", "b", "c")
                .link(link)
                .seed(seed)
                .start();
        final VirtualNode server = cluster.node("b");
        server.messenger().answer(WORK, asked -> {
            handled++;
            server.runAfter(Duration.ofMillis(handlerMillis), () -> asked.answer("y".repeat(lengths[1])));
        });
        cluster.run(Duration.ofSeconds(15));
        return cluster;
    }

    private void askAll(final VirtualCluster cluster, final int length, final Duration timeout) {
        handled = 0;
        answered = 0;
        for (int i = 0; i < QUERIES; i++) {
            final var _ = cluster.node("a")
                    .messenger()
                    .ask(cluster.node("b").id(), WORK, "x".repeat(length), timeout)
                    .thenRun(() -> answered++);
            cluster.run(Duration.ofMillis(333));
        }
        cluster.run(timeout);
        assertEquals(QUERIES, handled, "handled, length=" + length);
        assertEquals(QUERIES, answered, "answered, length=" + length);
    }
}
