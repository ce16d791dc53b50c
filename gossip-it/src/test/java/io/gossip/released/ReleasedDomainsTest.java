package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ClusterDomainState;
import io.gossip.Gossiper;
import io.gossip.MembershipMode;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.QuorumProvider;
import io.gossip.sim.VirtualCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node with the quorum of failure domains declares a member by id, whose release does not report its domain. */
@Tag("long")
class ReleasedDomainsTest {
    private static final NodeId OLD = NodeId.of("old");
    private static final Duration SETTLE = Duration.ofSeconds(15);

    private final VirtualCluster cluster = VirtualCluster.builder()
            .nodes(1)
            .membershipMode(MembershipMode.MANAGED)
            .configure(config -> config.quorumProvider(QuorumProvider.failureDomains()))
            .start();

    private Gossiper start(final String domain) throws IOException {
        final Gossiper node = cluster.node("n0").gossiper();
        cluster.node("n0").node().declarations().declareMembers(Set.of(node.nodeId(), OLD));
        node.updateSelfClusterDomain(domain);
        node.updateClusterDomainsActiveMap(Map.of(domain, ClusterDomainState.ACTIVE));
        ReleasedCore.of(ReleasedBuild.findOrSkip(Release.FIFTH)).newMember().join(cluster, "old", "10.9.9.1:7946");
        cluster.run(SETTLE);
        assertEquals(NodeStatus.UP, node.view().members().get(OLD).status());
        return node;
    }

    @Test
    void shouldReportTheUnknownDomainUntilItIsDeclared() throws IOException {
        final Gossiper node = start("zone-1");

        assertEquals(NodeStatus.NOT_IN_QUORUM, node.selfStatus());
        assertTrue(node.health().problems().stream()
                .anyMatch(problem -> problem.code().equals("domains-unknown")
                        && problem.fact().endsWith(": old")));
        node.addNode(OLD, NodeStatus.UP, true, "zone-1");
        cluster.run(SETTLE);
        assertEquals("Ready.", node.health().summary());
    }

    @Test
    void shouldCountTheMemberWhenNoNodeHasADomain() throws IOException {
        assertEquals("held, 2 of 2 up, 2 needed", start("").view().quorum().explanation());
    }
}
