package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.Lane;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A handler that is quick compared with the round trip needs no receipt. */
class ReceiptDelaySimulation {
    private static long bytesOfPolls(final LinkModel link, final int handlerMillis) {
        final VirtualCluster cluster =
                RequestLoad.start(VirtualCluster.builder().nodes(2).link(link));
        cluster.bandwidth("n0", Bandwidth.ofKilobits(100));
        final RequestLoad load = new RequestLoad(cluster).serve("n1", 8, handlerMillis);
        final long before = cluster.totalTraffic(Lane.BEST_EFFORT).bytesSent();
        for (int i = 0; i < 200; i++) {
            load.ask("n0", "n1", 8, 1_000);
            cluster.run(ofMillis(25));
        }
        final long bytes = cluster.totalTraffic(Lane.BEST_EFFORT).bytesSent() - before;
        load.awaitEnd();
        load.assertAllAnswered();
        return bytes;
    }

    @ParameterizedTest
    @CsvSource({"true, 4", "false, 4", "false, 12"})
    void shouldCostAboutAsMuchAsAnImmediateAnswer(final boolean hasJitter, final int handlerMillis) {
        final LinkModel link = hasJitter ? LinkModel.wan().withLoss(0) : LinkModel.fixed(ofMillis(50));

        final double ratio = (double) bytesOfPolls(link, handlerMillis) / bytesOfPolls(link, 0);

        assertTrue(ratio < 1.4, "ratio=" + ratio);
    }
}
