package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeCounter;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests from which acknowledgements a channel learns its round trip, and when it repeats a request. */
@Tag("long")
class RequestTimingSimulation {
    private static VirtualCluster start(final int nodes, final long seed) {
        return RequestLoad.start(VirtualCluster.builder().nodes(nodes).seed(seed));
    }

    private static long copies(final VirtualCluster cluster) {
        return cluster.node("n0").node().counters().value(NodeCounter.QUESTIONS_REPEATED);
    }

    static LongStream seeds() {
        return LongStream.of(Seeds.range(1, 3));
    }

    /** Each request needs longer than the first timeout, so only the receipt of one that was also relayed can correct that. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldStopRepeatingLongRequestsWhenTheLinkHasBecomeSlow(final long seed) {
        final VirtualCluster cluster = start(3, seed);
        final RequestLoad load = new RequestLoad(cluster).serve("n1", 1, 0);
        for (int i = 0; i < 25; i++) {
            if (i == 5) {
                cluster.bandwidth("n0", Bandwidth.ofKilobits(650));
            }
            load.ask("n0", "n1", 20_000, 5_000);
            cluster.run(Duration.ofMillis(400));
        }

        load.assertAllAnswered();
        assertTrue(copies(cluster) <= 5, "copies=" + copies(cluster));
    }

    /** The intervals grow by a quarter from about 5 ms, which makes some 30 copies in 5 s. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldBackOffWhenPingsArriveButARequestDoesNot(final long seed) {
        final VirtualCluster cluster = start(2, seed);
        final RequestLoad load = new RequestLoad(cluster).serve("n1", 1, 0);
        cluster.narrow("n0", "n1", 900);

        load.ask("n0", "n1", 1_000, 5_000);

        load.awaitEnd();
        assertTrue(copies(cluster) <= 40, "copies=" + copies(cluster));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldRepeatALongRequestInFragmentsWhenItsLaneIsLost(final long seed) {
        final VirtualCluster cluster = start(2, seed);
        final RequestLoad load = new RequestLoad(cluster).serve("n1", 1, 0);
        cluster.cutStreams("n0", "n1");
        cluster.cutStreams("n1", "n0");

        load.ask("n0", "n1", 20_000, 30_000);

        load.assertAllAnswered();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldNotRepeatARequestWhileItsLongAnswerIsInTransfer(final long seed) {
        final VirtualCluster cluster = start(2, seed);
        final RequestLoad load = new RequestLoad(cluster).serve("n1", 20_000, 0);
        cluster.bandwidth("n1", Bandwidth.ofKilobits(2_000));

        load.ask("n0", "n1", 1, 5_000);

        load.assertAllAnswered();
        assertEquals(0, copies(cluster));
    }

    /** The request needs 0.8 s on this link, and twice that beside its relayed copy. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldRelayALongRequestOnlyOnceWhenTheLinkIsNarrow(final long seed) {
        final VirtualCluster cluster = start(3, seed);
        final RequestLoad load = new RequestLoad(cluster).serve("n1", 1, 0);
        cluster.bandwidth("n0", Bandwidth.ofKilobits(210));

        load.ask("n0", "n1", 20_000, 5_000);

        load.assertAllAnswered();
        assertTrue(copies(cluster) <= 1, "copies=" + copies(cluster));
    }

    /**
     * The fault begins after one of six seconds. On the first row's detour, one attempt in seven is lost, and at least five fit into the
     * timeout. Fewer than one request in 10,000 therefore lose them all.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // name, fault, latency, loss, request, answer, handler, requests a second, timeout
        "the last losses of a detour are repaired together, cut, 110, 0.05, 20, 20, 30, 1200, 5000",
        "copies avoid a path that drops their length, small MTU, 110, 0, 1000, 1000, 500, 135, 3000",
        "copies take both ways under random loss, none, 35, 0.2, 1000, 200, 0, 135, 2000",
        "a relayed round trip is not the minimum, small MTU, 3, 0.01, 1000, 20, 0, 135, 1000",
        "the time of a handler is no round trip, no datagrams, 110, 0, 20, 4000, 500, 73, 3000",
        "a late direct receipt reveals no loss, filled by others, 0, 0, 200, 1000, 500, 270, 2000"
    })
    void shouldAnswerInTimeWhenThePathChanges(final ArgumentsAccessor row) {
        final int rate = row.getInteger(7);
        final LinkModel link =
                row.getInteger(2) == 0 ? LinkModel.lan() : LinkModel.fixed(Duration.ofMillis(row.getInteger(2)));
        int silent = 0;
        for (final long seed : seeds().toArray()) {
            final VirtualCluster cluster = RequestLoad.start(
                    VirtualCluster.builder().nodes(3).seed(seed).link(link));
            final RequestLoad load = new RequestLoad(cluster).serve("n1", row.getInteger(5), row.getInteger(6));
            cluster.link(link.withLoss(row.getDouble(3)));
            for (int i = 0; i < 6 * rate; i++) {
                if (i == rate) {
                    inject(cluster, row.getString(1));
                }
                load.ask("n0", "n1", row.getInteger(4), row.getInteger(8));
                cluster.run(Duration.ofSeconds(1).dividedBy(rate));
            }
            load.awaitEnd();
            assertEquals(0, load.count("handled twice"));
            assertEquals(6 * rate, load.count(RequestLoad.ANSWERED) + load.count("SILENT"));
            silent += load.count("SILENT");
        }
        assertTrue(silent <= seeds().count() * 6 * rate / 10_000, "silent=" + silent);
    }

    private static void inject(final VirtualCluster cluster, final String fault) {
        switch (fault) {
            case "cut" -> cluster.cut("n0", "n1");
            case "small MTU" -> {
                cluster.narrow("n0", "n1", 1_000);
                cluster.narrow("n1", "n0", 1_000);
            }
            case "no datagrams" -> {
                cluster.cutDatagrams("n0", "n1");
                cluster.cutDatagrams("n1", "n0");
            }
            case "filled by others" ->
                cluster.bandwidth(
                        "n0",
                        Bandwidth.ofKilobits(20_000)
                                .withQueue(Duration.ofMillis(300))
                                .filled());
            default -> assertEquals("none", fault);
        }
    }
}
