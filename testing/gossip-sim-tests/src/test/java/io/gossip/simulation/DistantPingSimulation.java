package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ClusterDomainState;
import io.gossip.MembershipMode;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.NodeUpdate;
import io.gossip.QuorumProvider;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualClusterBuilder;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pings whose round trip is longer than the timeout of one attempt, which is 250 ms. */
class DistantPingSimulation {
    private static VirtualCluster start(final VirtualClusterBuilder builder, final int roundTripMs) {
        final VirtualCluster cluster =
                builder.link(LinkModel.fixed(ofMillis(roundTripMs / 2))).start();
        cluster.run(ofSeconds(30));
        return cluster;
    }

    private static long pingMs(final VirtualCluster cluster) {
        return cluster.node("n0")
                .gossiper()
                .ping(NodeId.of("n1"), cluster.node("n1").address())
                .toMillis();
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 280, 400, 600})
    void shouldReportTheRoundTripOfTheFirstAttempt(final int roundTripMs) {
        assertEquals(roundTripMs, pingMs(start(VirtualCluster.builder().nodes(2), roundTripMs)));
    }

    @Test
    void shouldReportTheRoundTripOfTheSecondAttemptWhenTheFirstIsLost() {
        final VirtualCluster cluster = start(VirtualCluster.builder().nodes(2), 280);
        final Duration before = cluster.elapsed();
        cluster.cut("n0", "n1");
        cluster.node("n0").runAfter(ofMillis(200), () -> cluster.mend("n0", "n1"));

        assertEquals(280, pingMs(cluster));
        assertTrue(cluster.elapsed().minus(before).toMillis() >= 250 + 280);
    }

    @Test
    void shouldNeedNoProbationWhenAMemberOfADistantDomainCrashes() {
        final Map<NodeId, NodeUpdate> members = new HashMap<>();
        for (int i = 0; i < 5; i++) {
            members.put(NodeId.of("n" + i), new NodeUpdate(Optional.empty(), true, i < 3 ? "near" : "far"));
        }
        final VirtualCluster cluster = start(
                VirtualCluster.builder()
                        .nodes(5)
                        .seedNodes(2)
                        .membershipMode(MembershipMode.MANAGED)
                        .configure(config -> config.quorumProvider(QuorumProvider.failureDomains()))
                        .beforeStart((all, node) -> {
                            node.updateCluster(members);
                            node.updateClusterDomainsActiveMap(
                                    Map.of("near", ClusterDomainState.ACTIVE, "far", ClusterDomainState.ACTIVE));
                        }),
                280);
        assertTrue(cluster.views().allSeeTheLive());
        cluster.crash("n4");

        cluster.await("n4 is DOWN", () -> cluster.views().allSee("n4", NodeStatus.DOWN), ofSeconds(10));
    }
}
