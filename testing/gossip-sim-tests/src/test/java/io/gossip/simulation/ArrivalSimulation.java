package io.gossip.simulation;

import static io.gossip.simulation.Clusters.settled;
import static io.gossip.simulation.Clusters.ticks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.node.GossipNode;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.VirtualTransport;
import io.gossip.spi.Lane;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportLayer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nobody becomes present before it has answered where it says it is. */
class ArrivalSimulation {
    private static final String NOBODY_THERE = "10.9.9.9:7999";

    private final VirtualCluster cluster =
            settled(VirtualCluster.builder().nodes(5).seed(11));

    /** A node behind a port that is forwarded to nowhere, or that says another address than it has. */
    private static Stranger startWithFalseAddress(final VirtualCluster cluster) {
        return Stranger.in(cluster, "lost", "10.9.9.1:7946")
                .transport(socket -> new Misplaced(socket, NodeAddress.parse(NOBODY_THERE)))
                .start();
    }

    private static final class Misplaced extends TransportLayer {
        private final NodeAddress told;

        Misplaced(final Transport socket, final NodeAddress told) {
            super(socket);
            this.told = told;
        }

        @Override
        public NodeAddress localAddress() {
            return told;
        }

        /** Its machine has another address from now on. */
        void moveOnto(final Transport next) {
            replace(next).close();
        }
    }

    private static List<Finding> findings(final GossipNode node, final FindingCode code) {
        return node.findings().stream()
                .filter(finding -> finding.code() == code)
                .toList();
    }

    @Test
    @Tag("long")
    void shouldNotShowWhoAnswersNowhereAndTellBothSidesWhyWithinThreeSeconds() {
        final Stranger lost = startWithFalseAddress(cluster);
        cluster.run(Duration.ofSeconds(3));

        final Finding atTheDoor = findings(cluster.node("n0").node(), FindingCode.MEMBER_NOT_REACHED)
                .get(0);
        assertEquals("lost", atTheDoor.subject());
        assertTrue(atTheDoor.fact().contains(NOBODY_THERE), atTheDoor::fact);
        assertTrue(atTheDoor.fact().contains("10.9.9.1:7946"), atTheDoor::fact);
        final Finding atTheJoiner =
                findings(lost.node(), FindingCode.NOT_REACHED).get(0);
        assertTrue(atTheJoiner.fact().contains(NOBODY_THERE), atTheJoiner::fact);
        assertTrue(atTheJoiner.fact().contains("10.9.9.1:7946"), atTheJoiner::fact);

        cluster.run(Duration.ofMinutes(10));
        assertNobodyHasMet("lost", cluster);
    }

    /** Whoever still answers it holds it for dead after a while, and is asked why again and again. */
    @Test
    void shouldTellAMemberThatItsAddressLeadsToItNoMore() {
        final NodeAddress former = NodeAddress.parse("10.9.9.1:7946");
        final Misplaced[] socket = new Misplaced[1];
        final Stranger moving = Stranger.in(cluster, "moving", former.toString())
                .transport(first -> socket[0] = new Misplaced(first, former))
                .start();
        cluster.await("it is met by all", () -> everybodyShows(6), ticks(300));

        final VirtualTransport next = cluster.network().open(NodeAddress.parse("10.9.9.2:7946"));
        next.onReady(moving::runNow);
        socket[0].moveOnto(next);
        cluster.await(
                "it knows",
                () -> !findings(moving.node(), FindingCode.NOT_REACHED).isEmpty(),
                Duration.ofSeconds(15));
        final String fact =
                findings(moving.node(), FindingCode.NOT_REACHED).get(0).fact();
        assertTrue(fact.endsWith("cannot reach this node at 10.9.9.1:7946 and sees it as 10.9.9.2:7946"), fact);
    }

    /** Its address is right: nothing is said of it until it has been asked in vain twice. */
    @Test
    void shouldBlameNoAddressWhileAProcessMayBeSlowToStart() {
        final NodeAddress address = NodeAddress.parse("10.9.9.1:7946");
        cluster.network().register(address);
        cluster.nodes().forEach(node -> cluster.network().faults().cut(node.address(), address));
        Stranger.in(cluster, "slow", "10.9.9.1:7946").start();
        cluster.run(Duration.ofSeconds(3));
        assertEquals(List.of(), findings(cluster.node("n0").node(), FindingCode.MEMBER_NOT_REACHED));

        cluster.await(
                "it is reported",
                () -> !findings(cluster.node("n0").node(), FindingCode.MEMBER_NOT_REACHED)
                        .isEmpty(),
                Duration.ofMinutes(1));
        cluster.heal();
        cluster.await("it is met by all", () -> everybodyShows(6), ticks(300));
    }

    private static void assertNobodyHasMet(final String id, final VirtualCluster cluster) {
        for (final VirtualNode node : cluster.nodes()) {
            assertTrue(
                    node.events().stream()
                            .noneMatch(event -> event.event() instanceof final GossipEvent.MemberJoined joined
                                    && joined.node().equals(NodeId.of(id))),
                    node::toString);
        }
    }

    /** The others find it by a source of seeds, and ask it to let them in. Young nodes believe tables, but nobody's word of itself. */
    @Test
    @Tag("long")
    void shouldNotShowWhoAnswersNowhereWhenItIsASeedOfYoungNodes() {
        for (int seed = 0; seed < 10; seed++) {
            final VirtualCluster young =
                    VirtualCluster.builder().nodes(3).seed(seed).start();
            young.run(Duration.ofSeconds(1));
            startWithFalseAddress(young);
            for (final VirtualNode node : young.nodes()) {
                node.node()
                        .found(
                                Set.of(NodeAddress.parse("10.9.9.1:7946")),
                                node.clock().monotonicNs());
                young.run(Duration.ofSeconds(1));
            }
            young.run(Duration.ofSeconds(30));
            assertNobodyHasMet("lost", young);
        }
    }

    @Test
    void shouldLetInWhoIsReachedOverTheReliableLaneOnly() {
        final Stranger deaf = Stranger.in(cluster, "deaf", "10.9.9.1:7946").start();
        cluster.nodes()
                .forEach(node ->
                        cluster.network().faults().cutDatagrams(node.address(), NodeAddress.parse("10.9.9.1:7946")));

        cluster.await("all are met", () -> deaf.upCount() == 6, ticks(300));
        cluster.await("it is met by all", () -> everybodyShows(6), ticks(300));
    }

    @Test
    void shouldLetInWhomTheSeedCannotReachWhenOthersCan() {
        final NodeAddress hidden = NodeAddress.parse("10.9.9.1:7946");
        cluster.network().register(hidden);
        cluster.network().faults().cut(cluster.node("n0").address(), hidden);
        Stranger.in(cluster, "hidden", "10.9.9.1:7946").start();

        cluster.await("it is met by all", () -> everybodyShows(6), ticks(300));
    }

    /** One that comes and goes every few seconds costs everybody news each time, and the application a decision. */
    @Test
    void shouldLetAFlappingMemberWaitUntilItStaysAndARestartedOneNever() {
        cluster.run(Duration.ofSeconds(15));
        for (int failures = 1; failures <= 5; failures++) {
            cluster.interfaceDown("n4");
            cluster.await("it is missed", () -> up("n0") == 4 && up("n3") == 4, Duration.ofSeconds(12));
            cluster.interfaceUp("n4");
            final Duration away = cluster.await("it is back", () -> everybodyShows(5), Duration.ofSeconds(40));
            final int patienceS = failures < 3 ? 0 : 2 << (failures - 3);
            assertTrue(away.toSeconds() >= patienceS, "after failure " + failures + " away=" + away);
        }
        assertEquals(
                1, findings(cluster.node("n0").node(), FindingCode.FLAPPING).size());

        for (int i = 0; i < 6; i++) {
            cluster.crash("n3");
            cluster.await("it is missed", () -> everybodyShows(4), Duration.ofSeconds(12));
            cluster.restart("n3");
            cluster.await("it is back", () -> everybodyShows(5), Duration.ofSeconds(2));
        }
    }

    private int up(final String id) {
        return cluster.node(id).store().view().quorum().up();
    }

    private boolean everybodyShows(final int members) {
        return cluster.nodes().stream()
                .filter(VirtualNode::isLive)
                .allMatch(node -> node.store().view().quorum().up() == members);
    }

    /** What a newcomer costs: each member asks it once. */
    @Test
    void shouldAskANewcomerOnceWhereNothingGetsLost() {
        final long before = cluster.totalTraffic(Lane.BEST_EFFORT).bytesSent();
        cluster.add("newcomer");
        cluster.await("it is met by all", () -> everybodyShows(6), ticks(20));

        final long spent = cluster.totalTraffic(Lane.BEST_EFFORT).bytesSent() - before;
        assertTrue(spent < 20_000, () -> "bytes=" + spent);
    }
}
