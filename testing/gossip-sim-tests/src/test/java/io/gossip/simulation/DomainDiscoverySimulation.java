package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ClusterDomainState;
import io.gossip.GossipEvent;
import io.gossip.MembershipMode;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.NodeUpdate;
import io.gossip.QuorumProvider;
import io.gossip.QuorumStatus;
import io.gossip.Retention;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualClusterBuilder;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the quorum of failure domains that are not declared. Node {@code ni} is in {@code zone-(i mod 3)}. */
class DomainDiscoverySimulation {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration SETTLE = Duration.ofSeconds(5);
    private static final NodeId N2 = NodeId.of("n2");

    private Map<String, ClusterDomainState> activeMap = active("zone-0", "zone-1", "zone-2");

    private static Map<String, ClusterDomainState> active(final String... domains) {
        final Map<String, ClusterDomainState> states = new TreeMap<>();
        List.of(domains).forEach(domain -> states.put(domain, ClusterDomainState.ACTIVE));
        return states;
    }

    private VirtualClusterBuilder builder(final MembershipMode mode, final int size) {
        return VirtualCluster.builder()
                .nodes(size)
                .membershipMode(mode)
                .seedNodes(3)
                .configure(config -> config.quorumProvider(QuorumProvider.failureDomains())
                        .retention(
                                new Retention(Duration.ofSeconds(40), Duration.ofMinutes(3), Duration.ofSeconds(20))))
                .beforeStart((cluster, node) -> {
                    if (mode == MembershipMode.MANAGED) {
                        node.declarations().declareMembers(ids(cluster));
                    }
                    final int index =
                            Integer.parseInt(node.config().nodeId().value().substring(1));
                    node.updateSelfClusterDomain("zone-" + index % 3);
                    node.updateClusterDomainsActiveMap(activeMap);
                });
    }

    private static Set<NodeId> ids(final VirtualCluster cluster) {
        return cluster.nodes().stream().map(VirtualNode::id).collect(Collectors.toSet());
    }

    private static QuorumStatus quorum(final VirtualCluster cluster) {
        return cluster.node("n0").store().view().quorum();
    }

    private static void awaitCounted(final VirtualCluster cluster, final int members) {
        cluster.await(
                "all count each other",
                () -> cluster.views()
                        .all(node -> node.store().selfStatus() == NodeStatus.UP
                                && node.store().view().quorum().up() == members),
                LIMIT);
    }

    private VirtualCluster connected(final MembershipMode mode) {
        final VirtualCluster cluster = builder(mode, 3).start();
        awaitCounted(cluster, 3);
        return cluster;
    }

    @ParameterizedTest
    @EnumSource(MembershipMode.class)
    void shouldNeedTwoOfThreeWhenTheMembersHaveNeverMet(final MembershipMode mode) {
        final VirtualCluster cluster = builder(mode, 3).seedNodes(0).start();
        cluster.run(LIMIT);

        for (final VirtualNode node : cluster.nodes()) {
            assertEquals(NodeStatus.NOT_IN_QUORUM, node.store().selfStatus());
            assertTrue(node.store().view().quorum().explanation().startsWith("lost, 1 of 3 up, 2 needed"));
        }
    }

    @ParameterizedTest
    @CsvSource({"MANAGED, 3, 0", "OPEN, 3, 0", "MANAGED, 9, 0.3", "OPEN, 9, 0.3", "OPEN, 40, 0"})
    @Tag("long")
    void shouldLearnEveryDomainWhenTheMembersMeet(final MembershipMode mode, final int size, final double loss) {
        final VirtualCluster cluster =
                builder(mode, size).link(LinkModel.lan().withLoss(loss)).start();
        awaitCounted(cluster, size);

        assertEquals(size, quorum(cluster).members());
        assertEquals(
                "zone-2", cluster.node("n0").store().view().members().get(N2).clusterDomain());
        assertEquals(Set.of(), cluster.node("n0").store().storeKeys(), "the records stay the application's");
    }

    @Test
    void shouldKeepTheDomainOfAFailedMemberForAFailover() {
        final VirtualCluster cluster = connected(MembershipMode.MANAGED);
        cluster.partition("n0");
        cluster.await(
                "the domain is suspected",
                () -> cluster.node("n0").node().status(N2) == NodeStatus.SUSPECT_DOWN,
                LIMIT);
        // Long enough for the member to be removed from the table.
        cluster.run(Duration.ofMinutes(1));
        assertNotEquals(NodeStatus.UP, cluster.node("n0").store().selfStatus());

        cluster.node("n0").gossiper().updateClusterDomainsActiveMap(active("zone-0"));
        cluster.run(SETTLE);

        assertEquals(NodeStatus.UP, cluster.node("n0").store().selfStatus());
        assertTrue(Problems.text(cluster, "n0", "sole-member").contains("n1 in 'zone-1', n2 in 'zone-2'"));
    }

    @ParameterizedTest
    @EnumSource(MembershipMode.class)
    void shouldFollowAMemberWhenItChangesItsDomain(final MembershipMode mode) {
        final VirtualCluster cluster = connected(mode);
        for (final String domain : List.of("zone-0", "zone-1")) {
            cluster.node("n2").gossiper().updateSelfClusterDomain(domain);
            cluster.await(
                    "all know " + domain,
                    () -> cluster.views()
                            .all(node -> domain.equals(
                                    node.store().view().members().get(N2).clusterDomain())),
                    SETTLE);
        }
        cluster.crash("n2");
        cluster.run(Duration.ofMillis(10));
        cluster.restart("n2");
        cluster.run(SETTLE);

        assertEquals(
                "zone-2", cluster.node("n0").store().view().members().get(N2).clusterDomain());
    }

    @ParameterizedTest
    @EnumSource(MembershipMode.class)
    void shouldPreferADeclaredDomainEvenIfItIsEmpty(final MembershipMode mode) {
        final VirtualCluster cluster = connected(mode);
        cluster.node("n0").store().addNode(N2, NodeStatus.UP, true, "");
        cluster.run(SETTLE);

        assertEquals("", cluster.node("n0").store().view().members().get(N2).clusterDomain());
        assertTrue(quorum(cluster).explanation().startsWith("held, 2 of 2 up"), quorum(cluster)::explanation);
    }

    @Test
    void shouldSayHowToDeclareDomainsWhenStandbyMembersPreventAQuorum() {
        activeMap = active("zone-0");
        final VirtualCluster cluster = builder(MembershipMode.MANAGED, 6).start();
        cluster.run(SETTLE);

        assertEquals(NodeStatus.NOT_IN_QUORUM, cluster.node("n0").store().selfStatus());
        final String problem = Problems.text(cluster, "n0", "domains-unknown");
        assertTrue(problem.contains("n1, n2, n4 and 1 more") && problem.contains("updateCluster"), problem);

        final Map<NodeId, NodeUpdate> members = new TreeMap<>();
        for (int i = 0; i < 6; i++) {
            members.put(NodeId.of("n" + i), new NodeUpdate(Optional.empty(), true, "zone-" + i % 3));
        }
        cluster.nodes().forEach(node -> node.gossiper().updateCluster(members));
        cluster.run(SETTLE);

        assertEquals(NodeStatus.UP, cluster.node("n0").store().selfStatus());
        assertEquals(List.of(), Problems.codes(cluster, "n0"));
    }

    @Test
    void shouldCountUndeclaredMembersInTheEmptyDomainWhenThatIsActive() {
        final VirtualCluster cluster = connected(MembershipMode.MANAGED);
        cluster.node("n0").gossiper().updateClusterDomainsActiveMap(active("", "zone-0"));

        assertTrue(quorum(cluster).explanation().startsWith("held, 3 of 3 up"), quorum(cluster)::explanation);
    }

    /** Members that are younger than 10 s admit the nodes of a member table without a ping. */
    @ParameterizedTest
    @CsvSource({"1, 1, 20, 0", "3, 4, 20, 0", "3, 9, 0, 0", "1, 4, 0, 0.1"})
    void shouldKeepEveryQuorumWhenHealthyMembersJoin(
            final int size, final int joiners, final int ageS, final double loss) {
        for (int seed = 1; seed <= 3; seed++) {
            final VirtualCluster cluster = builder(MembershipMode.OPEN, size)
                    .seedNodes(1)
                    .expectedMembers(1)
                    .seed(seed)
                    .link(LinkModel.lan().withLoss(loss))
                    .start();
            awaitCounted(cluster, size);
            cluster.run(Duration.ofSeconds(ageS));
            for (int i = size; i < size + joiners; i++) {
                cluster.add("n" + i);
            }
            awaitCounted(cluster, size + joiners);

            for (final VirtualNode node : cluster.nodes()) {
                assertFalse(
                        node.events().stream()
                                .anyMatch(observed -> observed.event() instanceof GossipEvent.SelfStatusChanged change
                                        && change.before() == NodeStatus.UP),
                        node.id() + " has lost its quorum, seed=" + seed);
            }
        }
    }

    @Test
    void shouldKnowTheDomainOfAJoinerWhenItsJoinIsReported() {
        final VirtualCluster cluster = connected(MembershipMode.OPEN);
        cluster.run(LIMIT);
        final List<String> domains = new ArrayList<>();
        cluster.nodes()
                .forEach(node -> node.gossiper().subscribe(event -> {
                    if (event instanceof GossipEvent.MemberJoined) {
                        domains.add(
                                node.store().view().members().get(event.node()).clusterDomain());
                    }
                }));
        cluster.run(SETTLE);

        cluster.add("n4");
        cluster.run(SETTLE);

        assertEquals(List.of("zone-1", "zone-1", "zone-1"), domains);
    }

    @Test
    void shouldGiveAJoinerNoQuorumWhenItReachesOnlyAMinorityAndCannotLearnTheOtherDomains() {
        final VirtualCluster cluster =
                builder(MembershipMode.OPEN, 5).expectedMembers(1).start();
        awaitCounted(cluster, 5);
        final VirtualNode joiner = cluster.add("n5");
        cluster.partition("n0", "n5");
        cluster.run(LIMIT);

        assertNotEquals(NodeStatus.UP, joiner.store().selfStatus());
        assertEquals(6, joiner.store().view().quorum().members());
    }
}
