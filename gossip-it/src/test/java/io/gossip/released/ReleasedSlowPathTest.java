package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.released.MixedCluster.Node;
import io.gossip.released.MixedCluster.Plan;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LatencyShape;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.network.SharedLink;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A queue builds up between two sites. A cluster that is half upgraded shows fewer live members as DOWN than release 11 alone. */
@Tag("long")
class ReleasedSlowPathTest {
    private static final int MEMBERS = 12;
    private static final int SMALLER_SITE = 4;
    private static final long LINK_BYTES_PER_SECOND = 1_250_000;
    private static final Duration QUEUE = Duration.ofSeconds(2);
    private static final Duration STEP = Duration.ofMillis(50);

    @ParameterizedTest
    @ValueSource(ints = {4, 80})
    void shouldShowFewerLiveMembersAsDownWhenHalfAreUpgraded(final int roundTripMillis) throws IOException {
        long alone = 0;
        long mixed = 0;
        try (ReleasedCore released = ReleasedCore.of(ReleasedBuild.findOrSkip(Release.ELEVENTH))) {
            for (int seed = 0; seed < Integer.getInteger("seeds", 8); seed++) {
                final Plan plan = Plan.open(MEMBERS, seed);
                alone += countDown(new MixedCluster(released, false, plan), roundTripMillis);
                mixed += countDown(new MixedCluster(released, true, plan), roundTripMillis);
            }
        }
        assertTrue(mixed < alone, "mixed=" + mixed + " alone=" + alone);
    }

    /** Returns the members that the nodes show as DOWN, summed over all steps. */
    private static long countDown(final MixedCluster cluster, final int roundTripMillis) {
        final Set<NodeAddress> smaller = addresses(cluster.nodes.subList(0, SMALLER_SITE));
        final Set<NodeAddress> larger = addresses(cluster.nodes.subList(SMALLER_SITE, MEMBERS));
        final Duration latency = Duration.ofMillis(roundTripMillis / 2);
        final LinkModel model = LinkModel.of(latency, latency.plusMillis(1), LatencyShape.UNIFORM);
        final SharedLink inbound = cluster.network.network().faults().share(larger, smaller);
        inbound.link(model);
        cluster.network.network().faults().share(smaller, larger).link(model);
        cluster.network.run(Duration.ofMinutes(2));
        long down = 0;
        for (int step = 0; step < 300; step++) {
            final long delayNs = Math.min(step * STEP.toNanos(), QUEUE.toNanos() / 20 * 19);
            inbound.bandwidth(new Bandwidth(LINK_BYTES_PER_SECOND, QUEUE.toNanos(), delayNs));
            cluster.network.run(STEP);
            down += cluster.nodes.stream().mapToLong(Node::dead).sum();
        }
        return down;
    }

    private static Set<NodeAddress> addresses(final List<Node> nodes) {
        return nodes.stream().map(Node::address).collect(Collectors.toSet());
    }
}
