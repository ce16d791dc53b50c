package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.MessageLimits;
import io.gossip.NodeHealth;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Many requests at once share packets, and wait for the budget instead of failing. */
class RequestBurstSimulation {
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
                .messageLimits(MessageLimits.defaults().withQueueLength(8)));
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
}
