package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ClusterDomainState;
import io.gossip.GossipEvent;
import io.gossip.GossipIntervals;
import io.gossip.Gossiper;
import io.gossip.MembershipMode;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.NodeUpdate;
import io.gossip.QuorumProvider;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters in which only the first few nodes are quorum members. The others are declared too, but do not count. */
class FewQuorumMembersSimulation {
    /** The time that quorum.md allows a node that is cut off. */
    private static final Duration CUT_OFF = ofSeconds(5);

    private final List<GossipEvent> statusChanges = new ArrayList<>();
    private VirtualCluster cluster;

    private void start(final int nodes, final int quorumMembers, final long seed) {
        cluster = VirtualCluster.builder()
                .nodes(IntStream.range(0, nodes)
                        .mapToObj(FewQuorumMembersSimulation::id)
                        .toArray(String[]::new))
                .seed(seed)
                .keepsEvents(false)
                .seedNodes(2)
                .membershipMode(MembershipMode.MANAGED)
                .beforeStart((all, node) -> node.updateCluster(declaration(all, quorumMembers)))
                .start();
        cluster.run(ofSeconds(10));
    }

    /** The ids sort like their numbers. */
    private static String id(final int number) {
        return "n" + (1_000 + number);
    }

    private static Map<NodeId, NodeUpdate> declaration(final VirtualCluster all, final int quorumMembers) {
        final Map<NodeId, NodeUpdate> nodes = new HashMap<>();
        for (final VirtualNode node : all.nodes()) {
            nodes.put(node.id(), new NodeUpdate(Optional.empty(), nodes.size() < quorumMembers, ""));
        }
        return nodes;
    }

    private Gossiper node(final int number) {
        return cluster.node(id(number)).gossiper();
    }

    private void watchFrom(final int first) {
        for (int i = first; i < cluster.nodes().size(); i++) {
            assertEquals(NodeStatus.UP, node(i).selfStatus());
            node(i).subscribe(event -> {
                if (event instanceof GossipEvent.SelfStatusChanged) {
                    statusChanges.add(event);
                }
            });
        }
    }

    private void awaitQuorum(final int number, final boolean holds, final Duration limit) {
        cluster.await("quorum=" + holds, () -> (node(number).selfStatus() == NodeStatus.UP) == holds, limit);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"3, 10", "5, 1"})
    void shouldStayUpWhenAMinorityOfTheQuorumMembersFails(final int quorumMembers, final int seeds) {
        for (final long seed : Seeds.few(Seeds.usualOrFull(seeds, 4 * seeds))) {
            start(100, quorumMembers, seed);
            watchFrom(quorumMembers / 2);
            IntStream.range(0, quorumMembers / 2).forEach(failed -> cluster.interfaceDown(id(failed)));
            cluster.run(ofSeconds(6));

            assertEquals(List.of(), statusChanges, "seed=" + seed);
            assertEquals(NodeId.of(id(0)), node(99).externalNodeLeave(NodeId.of(id(0))));
        }
    }

    @Tag("long")
    @Test
    void shouldAskTheQuorumMembersAfterAnOutage() {
        start(100, 3, Seeds.few(1)[0]);
        for (int number = 90; number < 100; number++) {
            final String victim = id(number);
            IntStream.range(0, 3).forEach(member -> cluster.cut(victim, id(member)));
            awaitQuorum(number, false, CUT_OFF);
            cluster.run(ofSeconds(2));
            IntStream.range(0, 3).forEach(member -> cluster.mend(victim, id(member)));
            // The node asks every 0.75 s when a packet arrives, and its own probes bring one every 0.5 s.
            awaitQuorum(number, true, ofMillis(1_500));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void shouldLoseTheQuorumWhenOnlyNodesThatDoNotCountAnswer(final int number) {
        start(8, 3, Seeds.few(1)[0]);
        cluster.partition(id(number), id(6), id(7));
        awaitQuorum(number, false, CUT_OFF);
    }

    @Test
    void shouldStayUpWhenARunningNodeBecomesTheSecondQuorumMember() {
        start(3, 1, Seeds.few(1)[0]);
        watchFrom(0);
        cluster.nodes().forEach(node -> node.gossiper().updateCluster(declaration(cluster, 2)));
        cluster.run(ofSeconds(10));

        assertEquals(List.of(), statusChanges);
    }

    @Test
    void shouldStayUpWhenTheOnlyOtherQuorumMemberWasOnStandby() {
        final NodeId standby = NodeId.of("standby");
        final NodeUpdate onStandby = new NodeUpdate(Optional.empty(), true, "second site");
        final Map<NodeId, NodeUpdate> nodes = new HashMap<>(Map.of(standby, onStandby));
        cluster = VirtualCluster.builder()
                .nodes(id(0), id(1))
                .seedNodes(2)
                .membershipMode(MembershipMode.MANAGED)
                .configure(config -> config.quorumProvider(QuorumProvider.failureDomains()))
                .beforeStart((all, node) -> {
                    nodes.putAll(declaration(all, 1));
                    node.updateCluster(nodes);
                    node.updateClusterDomainsActiveMap(Map.of("", ClusterDomainState.ACTIVE));
                })
                .start();
        cluster.run(ofSeconds(10));
        watchFrom(0);
        nodes.putAll(declaration(cluster, 2));
        cluster.nodes().forEach(node -> node.gossiper().updateCluster(nodes));
        cluster.run(ofSeconds(10));

        assertEquals(List.of(), statusChanges);
    }

    /** The third node keeps answering, and keeps the second from being declared DOWN. */
    @Test
    void shouldLoseTheQuorumWhenTheSoleMemberPromotesAnUnreachableNode() {
        start(3, 1, Seeds.few(1)[0]);
        cluster.cut(id(0), id(1));
        cluster.cut(id(1), id(0));
        node(0).updateCluster(declaration(cluster, 2));
        awaitQuorum(0, false, CUT_OFF);
    }

    /** Each node needs an answer every 1.25 s. {@code -Dnodes} sets another size. */
    @Tag("long")
    @Test
    void shouldSendTheQuorumMembersAboutOnePacketASecondFromEachNode() {
        final int nodes = Integer.getInteger("nodes", Seeds.usualOrFull(100, 300));
        start(nodes, 3, Seeds.few(1)[0]);
        cluster.run(ofSeconds(20));
        watchFrom(1);
        final double idle = packetsPerSecond(1);
        final double ordinary = packetsPerSecond(nodes - 1);
        cluster.interfaceDown(id(0));
        final double afterFailure = packetsPerSecond(1);

        final String rates = "packets/s: idle=" + idle + " afterFailure=" + afterFailure + " ordinary=" + ordinary;
        System.out.println(rates);
        assertTrue(ordinary < 10, rates);
        assertTrue(idle < 20 + nodes / 3.0 && afterFailure < 20 + nodes / 2.0, rates);
        assertEquals(List.of(), statusChanges);
    }

    private double packetsPerSecond(final int receiver) {
        final long before = cluster.traffic(id(receiver), Lane.BEST_EFFORT).packetsReceived();
        cluster.run(ofSeconds(5));
        return (cluster.traffic(id(receiver), Lane.BEST_EFFORT).packetsReceived() - before) / 5.0;
    }

    /** The round trip is 400 ms, and the quorum is lost after 1.5 s without an answer. */
    @Test
    void shouldStayUpWhenTheProbeTimeoutIsAsLongAsTheInterval() {
        final Duration interval = GossipIntervals.lan().probeInterval();
        cluster = VirtualCluster.builder()
                .nodes(IntStream.range(0, 8)
                        .mapToObj(FewQuorumMembersSimulation::id)
                        .toArray(String[]::new))
                .seedNodes(2)
                .link(LinkModel.fixed(ofMillis(200)))
                .intervals(GossipIntervals.lan()
                        .withProbeTimeout(interval)
                        .withProbeTimeoutFloor(interval)
                        .withSuspicionAlpha(1))
                .membershipMode(MembershipMode.MANAGED)
                .beforeStart((all, node) -> node.updateCluster(declaration(all, 2)))
                .start();
        cluster.run(ofSeconds(10));
        watchFrom(0);

        cluster.run(ofSeconds(30));

        assertEquals(List.of(), statusChanges);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"30, 3, 9", "30, 3, 1", "30, 1, 0", "100, 3, 9", "100, 3, 1"})
    void shouldStayUpOverTcpWhenUdpIsBlockedForOneNode(final int nodes, final int quorumMembers, final int blocked) {
        for (final long seed : Seeds.few(1)) {
            start(nodes, quorumMembers, seed);
            watchFrom(0);
            IntStream.range(0, nodes).filter(other -> other != blocked).forEach(other -> {
                cluster.cutDatagrams(id(blocked), id(other));
                cluster.cutDatagrams(id(other), id(blocked));
            });

            cluster.run(ofSeconds(40));
            assertEquals(List.of(), statusChanges, "seed=" + seed);

            cluster.partition(id(blocked));
            awaitQuorum(Math.max(1, blocked), false, CUT_OFF);
            statusChanges.clear();
        }
    }

    /** Only the few nodes whose own probe of the member fails have a reason to connect. {@code -Dnodes} sets another size. */
    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void shouldNotFloodAPausedQuorumMemberWithConnections(final int quorumMembers) {
        final int nodes = Integer.getInteger("nodes", Seeds.usualOrFull(100, 300));
        start(nodes, quorumMembers, Seeds.few(1)[0]);
        cluster.run(ofSeconds(10));
        final long before = cluster.traffic(id(0), Lane.RELIABLE).packetsReceived();

        cluster.pause(id(0));
        cluster.run(ofSeconds(3));
        cluster.resume(id(0));
        cluster.run(ofMillis(1));

        final long messages = cluster.traffic(id(0), Lane.RELIABLE).packetsReceived() - before;
        assertTrue(messages < 64, "messages=" + messages);
    }
}
