package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs default limits over the paths on which congestion control could do worse than a fixed rate. Requests have a timeout of 5 s. */
@Tag("long")
class RequestPathSimulation {
    private static final long[] SEEDS = Seeds.range(1, Seeds.usualOrFull(1, 5));

    private static final StoreKey<Long> MARK = StoreKey.int64("mark");

    private static LinkModel oneWay(final int millis) {
        return LinkModel.fixed(Duration.ofMillis(millis));
    }

    private static VirtualCluster start(final int nodes, final long seed, final LinkModel link) {
        return RequestLoad.start(VirtualCluster.builder()
                .nodes(nodes)
                .seed(seed)
                .keptTraceEvents(1)
                .link(link));
    }

    private static void change(final VirtualCluster cluster, final String path, final double loss) {
        switch (path) {
            case "grows to 80 ms" -> cluster.link(oneWay(40));
            case "grows to 220 ms" -> cluster.link(oneWay(110).withLoss(loss));
            case "filled by others" ->
                cluster.bandwidth(
                        "n0",
                        Bandwidth.ofKilobits(20_000)
                                .withQueue(Duration.ofMillis(200))
                                .filled());
            case "cut" -> {
                cluster.cut("n0", "n1");
                cluster.cut("n1", "n0");
            }
            default -> {}
        }
    }

    /** Under 20 % loss, the reliable lane itself stalls for longer than the timeout, so that row has only short requests. */
    @ParameterizedTest(name = "{0}, {1} ms away, loss of {2}")
    @CsvSource({
        // path, latency, loss, longest request
        "grows to 80 ms, 1, 0, 4000",
        "grows to 220 ms, 35, 0, 4000",
        "grows to 220 ms, 35, 0.01, 4000",
        "filled by others, 10, 0, 4000",
        "jitter, 20, 0, 4000",
        "jitter, 20, 0.02, 4000",
        "lossy, 110, 0.05, 4000",
        "lossy, 35, 0.1, 4000",
        "lossy, 35, 0.2, 1000",
        "lossy with TCP, 35, 0.01, 4000",
        "cut, 35, 0, 4000"
    })
    void shouldAnswerHalfOfTheDefaultRate(final String path, final int latency, final double loss, final int longest) {
        final LinkModel link = (path.equals("jitter") ? LinkModel.wan() : oneWay(latency)).withLoss(loss);
        for (final long seed : SEEDS) {
            for (int length = 1_000; length <= longest; length *= 4) {
                final VirtualCluster cluster = start(path.equals("cut") ? 5 : 3, seed, link);
                final RequestLoad load =
                        new RequestLoad(cluster).serve("n1", path.startsWith("lossy") ? length : 100, 0);
                final int rate = (path.endsWith("TCP") ? 125_000 : 250_000) / (length + 100);
                if (path.endsWith("TCP")) {
                    cluster.network().modelTcp();
                }
                for (int i = 0; i < 20 * rate; i++) {
                    if (i == 2 * rate) {
                        change(cluster, path, loss);
                    }
                    load.ask("n0", "n1", length, 5_000);
                    cluster.run(Duration.ofNanos(1_000_000_000 / rate));
                }
                load.assertAllAnswered();
            }
        }
    }

    @ParameterizedTest(name = "{0}, {5} bytes")
    @CsvSource({
        // path, servers, latency, kilobits, open requests to each server, request, answer, seconds
        "cut, 1, 35, 1000000, 100, 1000, 100, 10",
        "cut, 1, 35, 1000000, 100, 4000, 100, 10",
        "fan-out, 20, 1, 10000, 25, 1000, 100, 10",
        "fan-in, 20, 1, 10000, 25, 100, 1000, 10",
        "narrow and distant, 1, 35, 2000, 200, 1000, 100, 30",
        "narrow, 1, 1, 2000, 20, 20000, 100, 30",
        "narrow, 1, 1, 2000, 200, 1000, 100, 60"
    })
    void shouldAnswerAllRequestsOfAnOverload(final ArgumentsAccessor row) {
        final int servers = row.getInteger(1);
        for (final long seed : SEEDS) {
            final VirtualCluster cluster = start(Math.max(3, servers + 1), seed, oneWay(row.getInteger(2)));
            cluster.bandwidth("n0", Bandwidth.ofKilobits(row.getInteger(3)));
            final RequestLoad load = new RequestLoad(cluster);
            for (int i = 1; i <= servers; i++) {
                load.serve("n" + i, row.getInteger(6), 0).keepOpen("n0", "n" + i, row.getInteger(5), row.getInteger(4));
            }
            cluster.run(Duration.ofSeconds(2));
            change(cluster, row.getString(0), 0);
            cluster.run(Duration.ofSeconds(row.getInteger(7) - 2L));
            load.assertAllAnswered();
        }
    }

    @Test
    void shouldAnswerTwentyPeersWhenTheirUplinkIsTwoThirdsFull() {
        for (final long seed : SEEDS) {
            final VirtualCluster cluster = start(21, seed, LinkModel.lan());
            cluster.bandwidth("n0", Bandwidth.ofKilobits(2_000));
            final RequestLoad load = new RequestLoad(cluster);
            cluster.nodes().forEach(node -> load.serve(node.id().value(), 1, 0));
            for (int i = 0; i < 20 * 145; i++) {
                load.ask("n0", "n" + (1 + i % 20), 1_000, 5_000);
                cluster.run(Duration.ofSeconds(1).dividedBy(145));
            }
            load.assertAllAnswered();
        }
    }

    /** The first second is left to the burst that {@code bytesPerSecond} allows. The link queues for up to 500 ms. */
    @Test
    void shouldFillASharedUplinkWithoutDelayingWritesOrProbes() {
        final VirtualCluster cluster = start(21, 1, oneWay(1));
        cluster.bandwidth("n0", Bandwidth.ofKilobits(10_000));
        final RequestLoad load = new RequestLoad(cluster);
        for (int i = 1; i <= 20; i++) {
            load.serve("n" + i, 100, 0).keepOpen("n0", "n" + i, 1_000, 25);
        }
        cluster.run(Duration.ofSeconds(1));
        for (long mark = 0; mark < 200; mark++) {
            cluster.write("n0", MARK, mark);
            cluster.run(Duration.ofMillis(15));
            assertEquals(Optional.of(mark), cluster.node("n2").store().value(NodeId.of("n0"), MARK));
            cluster.run(Duration.ofMillis(85));
        }
        assertTrue(load.count(RequestLoad.ANSWERED) > 21 * 1_000);
        cluster.nodes().forEach(node -> assertEquals(0, node.node().counters().value(NodeCounter.SUSPICIONS)));
    }

    @ParameterizedTest(name = "{0} ms away")
    @ValueSource(ints = {1, 35})
    void shouldAnswerInTimeWhenAThirdOfThePacketsAreLost(final int latency) {
        for (final long seed : SEEDS) {
            final VirtualCluster cluster = start(5, seed, oneWay(latency));
            final RequestLoad load = new RequestLoad(cluster).serve("n1", 100, 30);
            cluster.link(oneWay(latency).withLoss(0.3));
            for (int i = 0; i < 200; i++) {
                load.ask("n0", "n1", 100, 5_000);
                cluster.run(Duration.ofMillis(50));
            }
            load.assertAllAnswered();
        }
    }
}
