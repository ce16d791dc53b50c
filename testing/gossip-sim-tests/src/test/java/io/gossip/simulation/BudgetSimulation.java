package io.gossip.simulation;

import static io.gossip.simulation.Clusters.settled;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No node ever sends more than its byte budget, whatever there is to say, and yet all of it is said in time. */
@Tag("long")
class BudgetSimulation {
    /** The default. */
    private static final long BYTES_PER_SECOND = 64_000;

    private static final int TICKS_PER_MINUTE = 300;
    /** Three seconds. */
    private static final int NOTICED_WITHIN_TICKS = 15;

    private static final int KEYS = 8;
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration HEALED_WITHIN = Duration.ofSeconds(30);

    @Test
    void shouldHealALongPartitionInTimeAndWithinTheBudget() {
        final int nodes = 50;
        final VirtualCluster cluster = settled(VirtualCluster.builder()
                .nodes(nodes)
                .seed(3)
                .maxByteBudget(BYTES_PER_SECOND)
                .checkInterval(Duration.ofMillis(100)));
        final String[] half =
                IntStream.range(0, nodes / 2).mapToObj(i -> "n" + i).toArray(String[]::new);
        final SpendingWatch watch = new SpendingWatch(cluster, nodes, BYTES_PER_SECOND);
        cluster.partition(half);
        watch.runTicks(9 * TICKS_PER_MINUTE);
        writeAll(cluster, nodes, "apart");
        watch.runTicks(TICKS_PER_MINUTE);
        cluster.heal();
        final Duration seen = await(cluster, watch, cluster.views()::allSeeTheLive);
        final Duration took = seen.plus(await(
                cluster,
                watch,
                () -> cluster.views().allSeeTheLive() && cluster.views().allHoldTheSame()));
        System.out.println(String.format(
                Locale.ROOT,
                "N=%d, %d keys of 64 bytes each written apart: after the partition healed all see each other in %.1f s, and are equal in %.1f s",
                nodes,
                KEYS,
                seen.toMillis() / 1e3,
                took.toMillis() / 1e3));
        assertTrue(took.compareTo(HEALED_WITHIN) <= 0, "took=" + took);
    }

    /** All look at all who are gone, and answer who looks at them. */
    @Test
    void shouldLookForHalfOfAClusterWithinTheBudget() {
        final int nodes = 100;
        // As tight for so many as the default is for 200.
        final long budget = BYTES_PER_SECOND / 2;
        final VirtualCluster cluster =
                settled(VirtualCluster.builder().nodes(nodes).seed(3).configure(config -> config.byteBudget(budget)));
        final SpendingWatch watch = new SpendingWatch(cluster, nodes, budget);
        cluster.partition(IntStream.range(0, nodes / 2).mapToObj(i -> "n" + i).toArray(String[]::new));
        watch.runTicks(50);
        assertTrue(cluster.nodes().stream()
                .allMatch(node -> node.store().view().quorum().up() == nodes / 2));
    }

    /** Looks at a few do not wait behind writes, of which there are more than the budget pays for. */
    @Test
    void shouldNoticeAFrozenMemberWhileAllWrite() {
        final int nodes = 64;
        final VirtualCluster cluster =
                settled(VirtualCluster.builder().nodes(nodes).seed(3).maxByteBudget(BYTES_PER_SECOND));
        for (int tick = 0; tick < 10; tick++) {
            writeAll(cluster, nodes - 1, "before " + tick);
            cluster.runTicks(1);
        }
        cluster.pause("n" + (nodes - 1));
        for (int tick = 0; tick < NOTICED_WITHIN_TICKS; tick++) {
            writeAll(cluster, nodes - 1, "after " + tick);
            cluster.runTicks(1);
        }
        assertTrue(cluster.views().allSeeTheLive());
    }

    /** Everybody writes at once, and again while the first is spreading. */
    @ParameterizedTest(name = "loss {0}, byte budget {1}")
    @CsvSource({"0, 64000", "0.2, 64000", "0, 8192"})
    void shouldSpreadABurstWithinTheBudget(final double loss, final long budget) {
        final int nodes = 64;
        final VirtualCluster cluster = settled(VirtualCluster.builder()
                .nodes(nodes)
                .seed(5)
                .configure(config -> config.byteBudget(budget))
                .maxByteBudget(budget)
                .link(LinkModel.lan().withLoss(loss)));
        final SpendingWatch watch = new SpendingWatch(cluster, nodes, budget);
        writeAll(cluster, nodes, "first");
        watch.runTicks(5);
        writeAll(cluster, nodes, "again");
        await(cluster, watch, () -> cluster.views().allHoldTheSame());
    }

    private static void writeAll(final VirtualCluster cluster, final int nodes, final String prefix) {
        final String value = prefix + "x".repeat(64 - prefix.length());
        for (int n = 0; n < nodes; n++) {
            for (int key = 0; key < KEYS; key++) {
                cluster.write("n" + n, StoreKey.utf8("key" + key), value);
            }
        }
    }

    private static Duration await(final VirtualCluster cluster, final SpendingWatch watch, final BooleanSupplier done) {
        final Duration begin = cluster.elapsed();
        while (!done.getAsBoolean()) {
            watch.runTicks(1);
            final Duration took = cluster.elapsed().minus(begin);
            assertTrue(took.compareTo(LIMIT) <= 0, "not done after " + LIMIT);
        }
        return cluster.elapsed().minus(begin);
    }
}
