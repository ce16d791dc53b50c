package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeStatus;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that do not answer a node refute its suspicions before they time out. */
@Tag("long")
class RefutingMajoritySimulation {
    private static final int CUT_PERCENT = 60;

    /** The largest possible minority hears the other members, but cannot send to them. Those accuse each other, because they have cuts too. */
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

    /** The nodes n0 and n1 form a site whose only link to the five others is between n0 and n2. Those keep accusing n1, and n1 them. */
    @Test
    void shouldKeepTheQuorumWhenAChainOfRelaysConnectsTheNodeWithTheMajority() {
        for (final long seed : Seeds.few(3)) {
            final VirtualCluster cluster =
                    VirtualCluster.builder().nodes(7).seed(seed).start();
            cluster.run(ofSeconds(15));

            for (int other = 2; other < 7; other++) {
                for (final String id : other == 2 ? List.of("n1") : List.of("n0", "n1")) {
                    cluster.cut(id, "n" + other);
                    cluster.cut("n" + other, id);
                }
            }

            assertEquals(
                    Optional.empty(),
                    cluster.runUntil(() -> upAmongFirst(cluster, 7).size() < 7, ofMinutes(2)),
                    "seed=" + seed);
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
