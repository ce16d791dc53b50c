package io.gossip.simulation;

import static io.gossip.simulation.Clusters.settled;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipKeys;
import io.gossip.MembershipMode;
import io.gossip.NodeCounter;
import io.gossip.Retention;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster in which nothing happens sends probes and nothing else; the budget is that of the LAN preset. */
@Tag("long")
class QuietSimulation {
    /** Two pings and two acks. */
    private static final int PROBE_BYTES_PER_SECOND = 324;

    private static final int BYTES_PER_SECOND = 340;
    /** Where a packet in five gets lost. */
    private static final int LOSSY_BYTES_PER_SECOND = 800;

    private static final int SEALED_BYTES_PER_SECOND = 490;
    private static final int SECONDS = 30;

    @ParameterizedTest(name = "N = {0}")
    @ValueSource(ints = {3, 16, 64})
    void shouldStayWithinTheIdleBudgetAtAnySize(final int nodes) {
        final VirtualCluster cluster =
                settled(VirtualCluster.builder().nodes(nodes).seed(nodes));
        final long reliable = cluster.totalTraffic(Lane.RELIABLE).bytesSent();
        final double perNode = bytesPerSecond(cluster, Duration.ofSeconds(SECONDS));
        System.out.println(String.format(Locale.ROOT, "N=%d idle: %.0f B/s per node", nodes, perNode));
        assertTrue(perNode <= BYTES_PER_SECOND, "bytes per node and second: " + perNode);
        assertEquals(reliable, cluster.totalTraffic(Lane.RELIABLE).bytesSent());
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {0, 1, 2, 3, 4})
    void shouldStayWithinTheIdleBudgetWhateverTheSeed(final long seed) {
        final double perNode =
                bytesPerSecond(settled(VirtualCluster.builder().nodes(100).seed(seed)), Duration.ofSeconds(SECONDS));
        assertEquals(PROBE_BYTES_PER_SECOND, perNode, 0.5, "bytes per node and second");
    }

    @Test
    void shouldCompareDeclarationsRarelyWhileAllAgree() {
        final VirtualCluster cluster =
                settled(VirtualCluster.builder().nodes(12).seed(1).membershipMode(MembershipMode.MANAGED));
        cluster.run(Duration.ofMinutes(11));

        assertEquals(PROBE_BYTES_PER_SECOND, bytesPerSecond(cluster, Duration.ofMinutes(10)), 0.5);
    }

    /** 40 bytes a packet more, once each has probed each other: until then there is a question to answer. */
    @ParameterizedTest(name = "N = {0}")
    @ValueSource(ints = {3, 64})
    void shouldStayWithinTheIdleBudgetWithKeys(final int nodes) {
        final VirtualCluster cluster =
                settled(VirtualCluster.builder().nodes(nodes).seed(nodes).keys(GossipKeys.newKey()));
        cluster.run(Duration.ofSeconds(nodes));
        final double perNode = bytesPerSecond(cluster, Duration.ofSeconds(SECONDS));
        System.out.println(String.format(Locale.ROOT, "N=%d idle with keys: %.0f B/s per node", nodes, perNode));
        assertTrue(perNode <= SEALED_BYTES_PER_SECOND, "bytes per node and second: " + perNode);
    }

    /** Each node probes one other, and compares 8 bytes with it, however many there are. */
    @Test
    void shouldCostANodeTheSameInALargerCluster() {
        final double[] perNode = new double[2];
        final int[] sizes = {25, 100};
        for (int i = 0; i < sizes.length; i++) {
            final VirtualCluster cluster =
                    settled(VirtualCluster.builder().nodes(sizes[i]).seed(1));
            perNode[i] = bytesPerSecond(cluster, Duration.ofSeconds(SECONDS));
        }
        assertEquals(perNode[0], perNode[1], perNode[0] / 10);
    }

    /** Of 24,000 probes that lose a packet in five, some fail for no reason; everybody would hear of each, and of its end. */
    @Test
    void shouldSuspectNobodyWherePacketsGetLost() {
        final VirtualCluster cluster =
                settled(VirtualCluster.builder().nodes(100).seed(1));
        cluster.link(LinkModel.lan().withLoss(0.2));
        // Until each has lost some.
        cluster.run(Duration.ofSeconds(5));
        final long before = suspicions(cluster);
        final double perNode = bytesPerSecond(cluster, Duration.ofMinutes(2));
        assertEquals(0, suspicions(cluster) - before);
        assertTrue(perNode <= LOSSY_BYTES_PER_SECOND, "bytes per node and second: " + perNode);
    }

    private static long suspicions(final VirtualCluster cluster) {
        return cluster.nodes().stream()
                .mapToLong(node -> node.node().counters().value(NodeCounter.SUSPICIONS))
                .sum();
    }

    /**
     * Nodes learn of a death at different times, one that starts later much later, and forget the dead at different times.
     * They must not compare all they hold at every tick in between.
     */
    @Test
    void shouldStayQuietWhileTheDeadAreForgotten() {
        final Retention retention = new Retention(Duration.ofMinutes(4), Duration.ofHours(1), Duration.ofHours(1));
        for (int seed = 0; seed < 3; seed++) {
            final VirtualCluster cluster = settled(VirtualCluster.builder()
                    .nodes(12)
                    .seed(seed)
                    .membershipMode(MembershipMode.OPEN)
                    .configure(config -> config.retention(retention)));
            cluster.write("n5", Clusters.KEY, "value");
            cluster.runTicks(20);
            cluster.crash("n5");
            cluster.run(Duration.ofMinutes(2));
            cluster.crash("n7");
            cluster.restart("n7");
            cluster.run(Duration.ofSeconds(140));
            // By now n5 is forgotten by all who saw it die, and n7 has heard of it two minutes later.
            final double perNode = bytesPerSecond(cluster, Duration.ofSeconds(90));
            assertTrue(perNode <= BYTES_PER_SECOND, "bytes per node and second: " + perNode + " seed " + seed);
            assertTrue(cluster.views().allHoldTheSame(), "seed " + seed);
            assertEquals(
                    11, cluster.node("n7").store().view().members().size(), "forgotten with the others, seed " + seed);
        }
    }

    private static double bytesPerSecond(final VirtualCluster cluster, final Duration span) {
        final long before = bytes(cluster);
        cluster.run(span);
        return (double) (bytes(cluster) - before)
                / span.toSeconds()
                / cluster.views().live().size();
    }

    private static long bytes(final VirtualCluster cluster) {
        return cluster.totalTraffic(Lane.BEST_EFFORT).bytesSent()
                + cluster.totalTraffic(Lane.RELIABLE).bytesSent();
    }
}
