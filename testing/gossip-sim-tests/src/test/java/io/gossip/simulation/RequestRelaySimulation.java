package io.gossip.simulation;

import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** Relays carry the loads around a faulty path. */
@Tag("long")
class RequestRelaySimulation {
    @ParameterizedTest(name = "{0}, {1} nodes, {2} ms away, {3} and {4} bytes, timeout of {8} ms")
    @CsvSource({
        // fault, nodes, latency, request, answer, handler, burst, interval in microseconds, timeout
        "cut, 3, 1, 20000, 20000, 0, 1, 100000, 1000",
        "cut, 3, 30, 20, 20, 300, 1, 1400, 1500",
        "cut, 5, 4, 20, 200, 0, 1, 1010, 500",
        "cut, 5, 75, 200, 20, 0, 100, 1000000, 750",
        "requests cut, 3, 75, 20, 20, 20, 1, 700, 1000",
        "requests cut, 3, 4, 4000, 4000, 300, 49, 1000000, 520",
        "answers cut, 5, 30, 20, 1000, 20, 1, 11000, 1200",
        "short answers cut, 3, 75, 1000, 200, 0, 1, 5400, 950",
        "long answers cut, 3, 75, 20, 20000, 0, 1, 1000000, 950",
        "long requests cut, 5, 2, 4000, 200, 3, 1, 13300, 2000",
        "requests cut, 3, 75, 20, 20, 20, 1, 635, 600",
        "answers cut, 3, 75, 200, 20, 20, 1, 1515, 1000",
        "narrow, 5, 30, 1000, 20, 300, 92, 1000000, 1000",
        "tunnel, 3, 2, 60000, 20, 0, 1, 300000, 2000"
    })
    void shouldAnswerAllRequestsWhenTheDirectPathIsFaulty(final ArgumentsAccessor row) {
        final VirtualCluster cluster = RequestLoad.start(VirtualCluster.builder()
                .nodes(row.getInteger(1))
                .link(LinkModel.fixed(Duration.ofMillis(row.getInteger(2)))));
        final RequestLoad load = new RequestLoad(cluster).serve("n1", row.getInteger(4), row.getInteger(5));
        final int length = row.getInteger(3);
        final int burst = row.getInteger(6);
        final Duration interval = Duration.ofNanos(1_000 * row.getLong(7));
        final int timeoutMillis = row.getInteger(8);
        inject(cluster, row.getString(0));
        // The probe after one round trip needs two through its relay, and only then do the other requests follow it.
        final int learningMillis = 3 * 2 * row.getInteger(2);
        final Duration learnt = cluster.elapsed().plusMillis(learningMillis);
        final int firstTimeoutMillis = Math.max(timeoutMillis, 2 * learningMillis);

        for (long left = Duration.ofSeconds(8).dividedBy(interval); left > 0; left--) {
            for (int i = 0; i < burst; i++) {
                load.ask(
                        "n0",
                        "n1",
                        length,
                        cluster.elapsed().compareTo(learnt) < 0 ? firstTimeoutMillis : timeoutMillis);
            }
            cluster.run(interval);
        }

        load.assertAllAnswered();
    }

    /** The rest of a burst waits for its probe, which adds one round trip through the relay. */
    @ParameterizedTest(name = "{0} ms away, {1} requests of {2} bytes")
    @CsvSource({"30, 1, 1000, 380", "75, 10, 4000, 1500"})
    void shouldAnswerTheFirstRequestsAfterACut(
            final int latencyMillis, final int burst, final int length, final int timeoutMillis) {
        for (final long seed : Seeds.few(10)) {
            final VirtualCluster cluster = RequestLoad.start(VirtualCluster.builder()
                    .nodes(5)
                    .seed(seed)
                    .link(LinkModel.fixed(Duration.ofMillis(latencyMillis))));
            final RequestLoad load = new RequestLoad(cluster).serve("n1", 20_000, 3);
            cluster.cut("n0", "n1");
            for (int i = 0; i < burst; i++) {
                load.ask("n0", "n1", length, timeoutMillis);
            }
            load.assertAllAnswered();
        }
    }

    @Test
    void shouldAnswerTheOldestRequestWhenAnOutageHasTakenMostOfItsTimeout() {
        for (final long seed : Seeds.few(10)) {
            final VirtualCluster cluster = RequestLoad.start(
                    VirtualCluster.builder().nodes(3).seed(seed).link(LinkModel.fixed(Duration.ofMillis(30))));
            final RequestLoad load = new RequestLoad(cluster).serve("n1", 60_000, 0);
            for (int i = 0; i < 12; i++) {
                load.ask("n0", "n1", 20, 1_180);
                cluster.run(Duration.ofMillis(12));
                if (i == 5) {
                    cluster.partition("n1");
                } else if (i == 9) {
                    cluster.heal();
                }
                cluster.run(Duration.ofMillis(184));
            }
            load.assertAllAnswered();
        }
    }

    private static void inject(final VirtualCluster cluster, final String fault) {
        switch (fault) {
            case "cut" -> {
                cluster.cut("n0", "n1");
                cluster.cut("n1", "n0");
            }
            case "requests cut" -> cluster.cut("n0", "n1");
            case "answers cut" -> cluster.cut("n1", "n0");
            case "short answers cut" -> cluster.cutDatagrams("n1", "n0");
            case "long answers cut" -> cluster.cutStreams("n1", "n0");
            case "long requests cut" -> cluster.cutStreams("n0", "n1");
            case "narrow" -> cluster.bandwidth("n0", Bandwidth.ofKilobits(2_000));
            case "tunnel" -> {
                cluster.narrow("n0", "n1", 1_280);
                cluster.narrow("n1", "n0", 1_280);
            }
            default -> throw new IllegalArgumentException(fault);
        }
    }
}
