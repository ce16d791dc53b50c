package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeStatus;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The largest possible minority hears the other members, but cannot send to them. Those have cuts among themselves, so they accuse each
 * other and refute more often than a suspicion of the minority can time out.
 */
@Tag("long")
class RefutingMajoritySimulation {
    private static final int CUT_PERCENT = 60;

    @ParameterizedTest(name = "{0} members")
    @ValueSource(ints = {9, 21, 36})
    void shouldLoseTheQuorumWithinTheDocumentedTimeAndRegainItWhenTheCutsEnd(final int size) {
        final int minority = (size - 1) / 2;
        for (final long seed : Seeds.few(size > 10 ? 1 : 6)) {
            final VirtualCluster cluster = VirtualCluster.builder()
                    .nodes(size)
                    .seed(seed)
                    .link(LinkModel.fixed(ofMillis(60)))
                    .keepsEvents(false)
                    .start();
            cluster.run(ofSeconds(30));
            cut(cluster, minority, new SplittableRandom(seed));

            cluster.run(ofSeconds(30));

            for (int step = 0; step < 100; step++) {
                assertEquals(List.of(), upAmongFirst(cluster, minority), "seed=" + seed);
                cluster.run(ofMillis(100));
            }
            cluster.heal();
            cluster.await(
                    "all are UP, seed=" + seed,
                    () -> upAmongFirst(cluster, size).size() == size,
                    ofSeconds(10));
        }
    }

    private static void cut(final VirtualCluster cluster, final int minority, final SplittableRandom random) {
        final int size = cluster.nodes().size();
        for (int from = 0; from < size; from++) {
            for (int to = minority; to < size; to++) {
                if (from < minority || (from != to && random.nextInt(100) < CUT_PERCENT)) {
                    cluster.cut("n" + from, "n" + to);
                }
            }
        }
    }

    private static List<String> upAmongFirst(final VirtualCluster cluster, final int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> "n" + number)
                .filter(id -> cluster.node(id).store().selfStatus() == NodeStatus.UP)
                .toList();
    }
}
