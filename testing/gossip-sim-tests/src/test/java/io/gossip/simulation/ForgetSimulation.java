package io.gossip.simulation;

import static io.gossip.simulation.Clusters.settled;
import static io.gossip.simulation.Clusters.ticks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ClusterView;
import io.gossip.Generation;
import io.gossip.GossipEvent;
import io.gossip.Incarnation;
import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.spi.Lane;
import io.gossip.spi.Transport;
import io.gossip.store.KeyedHash;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Who is gone for good does not cost the others their quorum. */
class ForgetSimulation {
    private VirtualCluster cluster;

    private void start(final int nodes) {
        cluster =
                settled(VirtualCluster.builder().nodes(nodes).expectedMembers(1).seed(5));
    }

    private boolean forget(final String by, final String whom) {
        return cluster.node(by)
                .node()
                .forget(NodeId.of(whom), cluster.node(by).clock().monotonicNs());
    }

    private ClusterView view(final String id) {
        return cluster.node(id).store().view();
    }

    private boolean allCount(final int members) {
        return cluster.nodes().stream()
                .filter(VirtualNode::isLive)
                .allMatch(node -> node.store().view().quorum().members() == members);
    }

    @Test
    void shouldCountTheForgottenNoMoreHereAtOnceAndSoonEverywhere() {
        start(5);
        cluster.crash("n3");
        cluster.crash("n4");
        cluster.await("they are missed", () -> view("n0").quorum().up() == 3, ticks(300));
        assertEquals(5, view("n0").quorum().members());

        assertTrue(forget("n0", "n4"));

        assertEquals(4, view("n0").quorum().members());
        cluster.await("all know", () -> allCount(4), ticks(50));
    }

    @Test
    void shouldRefuseToForgetTheLivingItselfAndSayWhoIsUnknown() {
        start(3);
        assertThrows(InvalidValueException.class, () -> forget("n0", "n1"));
        assertThrows(InvalidValueException.class, () -> forget("n0", "n0"));
        assertFalse(forget("n0", "nobody"));
        assertEquals(3, view("n0").quorum().up());
    }

    @Test
    void shouldCountWhoWasCutOffAgainInANewLife() {
        start(4);
        cluster.interfaceDown("n3");
        cluster.await("it is missed", () -> view("n0").quorum().up() == 3, ticks(300));
        final Incarnation before = view("n0").members().get(NodeId.of("n3")).incarnation();
        forget("n0", "n3");
        cluster.run(Duration.ofMinutes(1));
        cluster.interfaceUp("n3");

        cluster.await(
                "it is back",
                () -> allCount(4)
                        && view("n0").quorum().up() == 4
                        && view("n3").quorum().up() == 4,
                Duration.ofSeconds(35));
        assertTrue(view("n0")
                        .members()
                        .get(NodeId.of("n3"))
                        .incarnation()
                        .generation()
                        .compareTo(before.generation())
                > 0);
    }

    /** Taken for good-byes, what the two say would end the lives of the three. */
    @Test
    void shouldBuryNobodyWhenAMinorityHasForgottenTheMajority() {
        start(5);
        cluster.partition("n3", "n4");
        cluster.await("they are missed", () -> view("n3").quorum().up() == 2, ticks(300));
        for (final String other : new String[] {"n0", "n1", "n2"}) {
            forget("n3", other);
        }
        cluster.run(Duration.ofSeconds(10));
        cluster.heal();
        cluster.await("all are one", () -> allCount(5) && view("n3").quorum().up() == 5, Duration.ofSeconds(60));

        for (final String one : new String[] {"n0", "n1", "n2"}) {
            assertTrue(
                    cluster.events(one).stream().noneMatch(event -> event.event() instanceof GossipEvent.MemberLeft),
                    one);
        }
    }

    /** Those that crashed and were replaced under another name would cost the quorum until they are forgotten after a day. */
    @Test
    void shouldHoldTheQuorumWhenTenCrashAndAreReplaced() {
        cluster = VirtualCluster.builder()
                .nodes("a", "b", "c")
                .expectedMembers(3)
                .forgetFailedAfter(Duration.ofSeconds(5))
                .seed(5)
                .start();
        cluster.await("all are met", () -> view("a").quorum().up() == 3, ticks(100));
        String last = "c";
        for (int i = 0; i < 10; i++) {
            cluster.crash(last);
            last = "r" + i;
            cluster.add(last);
            cluster.run(Duration.ofSeconds(10));
            for (final String one : new String[] {"a", "b", last}) {
                assertEquals(NodeStatus.UP, view(one).selfStatus(), one + " after crash " + i);
                assertEquals(3, view(one).quorum().members(), one + " after crash " + i);
            }
        }
    }

    /** Deaths that were recorded long ago, sent again. */
    @Test
    void shouldNotCountWhoWasNeverPresentHere() {
        start(3);
        cluster.run(Duration.ofSeconds(30));
        final KeyedHash hash = KeyedHash.of("virtual", "v1");
        final NodeAddress place = NodeAddress.parse("10.9.9.9:7946");
        final Transport socket = cluster.network().open(place);
        for (int i = 0; i < 20; i++) {
            final NodeId ghost = NodeId.of("ghost-" + i);
            final Incarnation life = new Incarnation(new Generation(1_000, i), 0);
            final PacketEncoder packet = new PacketEncoder(hash.clusterHash(), hash.of(ghost), 1_400);
            packet.tryMember(new MemberClaim(MemberState.DEAD, ghost, hash.of(ghost), place, life, 0, false));
            final int length = packet.end();
            cluster.nodes().forEach(node -> socket.send(Lane.BEST_EFFORT, node.address(), packet.buffer(), 0, length));
        }
        cluster.run(Duration.ofSeconds(10));

        assertTrue(allCount(3));
        assertEquals(NodeStatus.UP, view("n0").selfStatus());
    }
}
