package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.gossip.NodeStatus;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The members n0 and n4 reach only each other, but still hear remote members. Those accuse each other because of further one-way cuts, so
 * their refutations keep arriving.
 */
@Tag("long")
class UnheardMinoritySimulation {
    private static final Map<String, List<String>> RECEIVERS = Map.of(
            "n0", List.of("n4"),
            "n1", List.of("n0", "n2", "n3"),
            "n2", List.of("n1", "n4"),
            "n3", List.of("n2", "n4"),
            "n4", List.of("n0"),
            "n5", List.of("n3"));
    private static final int[] ACCESS_MILLIS = {3, 0, 0, 40, 0, 0};
    private static final int MEMBERS = ACCESS_MILLIS.length;

    @Test
    void shouldLoseItsQuorumWithinTheDocumentedTime() {
        for (final long seed : Seeds.few(20)) {
            final VirtualCluster cluster = start(seed);

            for (int from = 0; from < MEMBERS; from++) {
                for (int to = 0; to < MEMBERS; to++) {
                    if (from != to && !RECEIVERS.get("n" + from).contains("n" + to)) {
                        cluster.cut("n" + from, "n" + to);
                    }
                }
            }

            cluster.await(
                    "the minority is not UP, seed=" + seed,
                    () -> Stream.of("n0", "n4")
                            .noneMatch(id -> cluster.node(id).store().selfStatus() == NodeStatus.UP),
                    ofSeconds(30));
        }
    }

    /** The members with even and with odd numbers are in two regions. */
    private static VirtualCluster start(final long seed) {
        final VirtualCluster cluster =
                VirtualCluster.builder().nodes(MEMBERS).seed(seed).start();
        for (int from = 0; from < MEMBERS; from++) {
            for (int to = 0; to < MEMBERS; to++) {
                final int millis = 1 + ACCESS_MILLIS[from] + ACCESS_MILLIS[to] + 10 * ((from + to) % 2);
                if (from != to) {
                    cluster.link("n" + from, "n" + to, LinkModel.fixed(ofMillis(millis)));
                }
            }
        }
        cluster.run(ofSeconds(60));
        return cluster;
    }
}
