package io.gossip.simulation;

import static io.gossip.simulation.Clusters.KEY;
import static io.gossip.simulation.Clusters.LIMIT;
import static io.gossip.simulation.Clusters.inTicks;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * How long one write takes to reach all, in ticks. The reference for 100 nodes is the published figure of the protocol's
 * design (synchronous ticks, rumors and anti-entropy, independent loss); for 3 and 16 nodes that of the synchronous model
 * in {@link SynchronousRumors}, which has the same fan-out and sends in as many rounds as nodes here send to peers, so up
 * to three times as often. Nodes here tick at different moments, so a write waits half a tick instead of a whole one at
 * each hop and the means lie well below.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("long")
class ConvergenceSimulation {
    private static final long[] SEEDS = Seeds.few(4);
    private static final double SLACK = 1.15;
    private static final double[] LOSSES = {0, 0.05, 0.2};
    private static final double[] PUBLISHED_FOR_100 = {5.3, 5.7, 6.7};
    /** Bytes that each of 100 nodes sends until then, probes aside, as published. */
    private static final double[] PUBLISHED_BYTES_FOR_100 = {1_200, 1_300, 1_500};

    private static final double BYTES_SLACK = 1.5;
    private static final int IDLE_TICKS = 10;
    /** Between two writes of one cluster: all sends of the first are spent. */
    private static final Duration PAUSE = Duration.ofSeconds(3);

    @ParameterizedTest(name = "N = {0}")
    @ValueSource(ints = {100, 16, 3})
    void shouldReachAllWithinTheReferenceAndFasterWithImmediateSends(final int nodes) {
        final double[] bytes = new double[LOSSES.length];
        final double[] ticked = means(nodes, false, bytes);
        final double[] immediate = means(nodes, true, new double[LOSSES.length]);
        for (int i = 0; i < LOSSES.length; i++) {
            final double reference =
                    nodes == 100 ? PUBLISHED_FOR_100[i] : SynchronousRumors.meanTicks(nodes, LOSSES[i]);
            final String row = String.format(
                    Locale.ROOT,
                    "N=%d loss=%.2f: %.2f ticks, immediate sends %.2f, reference %.2f; %.0f bytes a node",
                    nodes,
                    LOSSES[i],
                    ticked[i],
                    immediate[i],
                    reference,
                    bytes[i]);
            System.out.println(row);
            assertTrue(ticked[i] <= reference * SLACK, row);
            assertTrue(immediate[i] < ticked[i], row);
            assertTrue(nodes != 100 || bytes[i] <= PUBLISHED_BYTES_FOR_100[i] * BYTES_SLACK, row);
        }
    }

    /** Mean ticks to 100 % for each loss, over the seeds; and into bytes what each node has sent until then. */
    private static double[] means(final int nodes, final boolean isImmediate, final double[] bytes) {
        final double[] sums = new double[LOSSES.length];
        for (final long seed : SEEDS) {
            final VirtualCluster cluster = Clusters.settled(VirtualCluster.builder()
                    .nodes(nodes)
                    .seed(seed)
                    .configure(config -> config.immediateSends(isImmediate)));
            for (int i = 0; i < LOSSES.length; i++) {
                cluster.link(LinkModel.lan().withLoss(LOSSES[i]));
                // A different phase of the ticks for each write.
                cluster.run(PAUSE.plusMillis(37L * seed));
                final long idle = bytesSent(cluster);
                cluster.runTicks(IDLE_TICKS);
                final long before = bytesSent(cluster);
                final double ticks = ticksToAll(cluster, "n" + (seed + i) % nodes, "v" + i);
                final double probes = ticks / IDLE_TICKS * (before - idle);
                sums[i] += ticks;
                bytes[i] += (bytesSent(cluster) - before - probes) / nodes / SEEDS.length;
            }
        }
        for (int i = 0; i < sums.length; i++) {
            sums[i] /= SEEDS.length;
        }
        return sums;
    }

    private static long bytesSent(final VirtualCluster cluster) {
        return cluster.totalTraffic(Lane.BEST_EFFORT).bytesSent()
                + cluster.totalTraffic(Lane.RELIABLE).bytesSent();
    }

    private static double ticksToAll(final VirtualCluster cluster, final String writer, final String value) {
        cluster.write(writer, KEY, value);
        return inTicks(
                cluster.await("the write reaches all", () -> cluster.views().allHold(writer, KEY, value), LIMIT));
    }
}
