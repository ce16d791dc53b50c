package io.gossip.simulation;

import static io.gossip.simulation.Clusters.KEY;
import static io.gossip.simulation.Clusters.settled;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ClusterView;
import io.gossip.Generation;
import io.gossip.GossipEvent;
import io.gossip.Incarnation;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.core.wire.JoinRequest;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.spi.Lane;
import io.gossip.spi.Transport;
import io.gossip.store.KeyedHash;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** N7: forged packets with a valid checksum freeze nobody, and kill nobody. The forger knows the cluster id and speaks in others' names. */
class ForgerySimulation {
    private static final KeyedHash HASH = KeyedHash.of("virtual", "v1");
    private static final NodeId VICTIM = NodeId.of("n2");
    private static final NodeAddress FORGER = NodeAddress.parse("10.9.9.9:7946");

    private static Incarnation forged(final long above) {
        return new Incarnation(new Generation(1_700_000_000_000L + above, 666), 0);
    }

    /** Sends one packet to each node, as if from that member. */
    private static void send(
            final VirtualCluster cluster,
            final Transport socket,
            final NodeId sender,
            final Consumer<PacketEncoder> message) {
        final PacketEncoder packet = new PacketEncoder(HASH.clusterHash(), HASH.of(sender), 1_400);
        message.accept(packet.begin(1_400));
        final int length = packet.end();
        cluster.nodes().forEach(node -> socket.send(Lane.BEST_EFFORT, node.address(), packet.buffer(), 0, length));
    }

    private static void shouldRecover(final Consumer<PacketEncoder> forgery) {
        final VirtualCluster cluster = settled(VirtualCluster.builder().nodes(5).seed(4));
        cluster.write("n2", KEY, "kept");
        cluster.runTicks(20);
        final Transport socket = cluster.network().open(FORGER);
        send(cluster, socket, VICTIM, forgery);
        cluster.runTicks(150);
        Clusters.awaitEqual(cluster, 150);
        assertTrue(cluster.views().allHold("n2", KEY, "kept"));
        cluster.write("n2", KEY, "still heard");
        cluster.runTicks(20);
        assertTrue(cluster.views().allHold("n2", KEY, "still heard"));
        cluster.nodes()
                .forEach(node -> assertEquals(
                        cluster.node("n2").address(),
                        node.store().view().members().get(VICTIM).address().orElseThrow(),
                        "at " + node.id()));
    }

    private static JoinRequest join(final Incarnation inc) {
        return new JoinRequest(1, VICTIM, FORGER, inc, 0, "virtual", "v1");
    }

    private static MemberClaim claim(final MemberState state, final Incarnation inc) {
        return new MemberClaim(state, VICTIM, HASH.of(VICTIM), FORGER, inc, 0, false);
    }

    @Test
    void shouldRecoverFromAForgedJoinOfALaterLife() {
        shouldRecover(packet -> packet.tryJoin(join(forged(1_000))));
    }

    @Test
    void shouldRecoverFromAForgedJoinOfALifeBeyondBelief() {
        shouldRecover(packet -> packet.tryJoin(join(forged(1L << 60))));
    }

    @Test
    void shouldRecoverFromAForgedJoinAndDeathOfALifeBeyondBelief() {
        shouldRecover(packet -> {
            packet.tryJoin(join(forged(1L << 60)));
            packet.tryMember(claim(MemberState.DEAD, forged(1L << 60)));
        });
    }

    @Test
    void shouldRecoverFromAForgedDeathAndADepartureInItsOwnLife() {
        for (final MemberState state : new MemberState[] {MemberState.DEAD, MemberState.LEFT, MemberState.GONE}) {
            shouldRecover(packet -> packet.tryMember(claim(state, forged(1_000))));
        }
    }

    @Test
    void shouldRecoverFromAForgedRefutationAtTheLimit() {
        shouldRecover(packet -> packet.tryMember(claim(
                MemberState.DEAD, new Incarnation(new Generation(1_700_000_000_500L, 1), Incarnation.MAX_REFUTATION))));
    }

    /** A filter has rejected connections to it ever since it started, it stands still for a moment, and just then somebody says that it is dead. */
    @Test
    @Tag("long")
    void shouldNotTakeAPauseForADeathThatIsToldWhereConnectionsAreRejected() {
        final VirtualCluster cluster =
                settled(VirtualCluster.builder().nodes(16).seed(4));
        final Transport socket = cluster.network().open(FORGER);
        final NodeId liar = NodeId.of("n3");
        cluster.crash(VICTIM.value());
        DetectionSimulation.rejectAllTo(cluster, VICTIM.value());
        cluster.restart(VICTIM.value());
        Clusters.awaitEqual(cluster, 150);
        // A node recognizes the firewall of a new member once they have exchanged packets after the first refusal.
        cluster.run(Duration.ofMillis(500));
        cluster.node(VICTIM.value()).messenger().spread(Duration.ofSeconds(1));
        cluster.run(Duration.ofMillis(100));
        final long failures = failures(cluster);
        for (int i = 0; i < 10; i++) {
            cluster.pause(VICTIM.value());
            final ClusterView.Member held = shown(cluster, liar);
            send(
                    cluster,
                    socket,
                    liar,
                    packet -> packet.tryMember(new MemberClaim(
                            MemberState.DEAD,
                            VICTIM,
                            HASH.of(VICTIM),
                            held.address().orElseThrow(),
                            held.incarnation(),
                            HASH.of(liar),
                            false)));
            cluster.run(Duration.ofMillis(700));
            cluster.nodes().stream()
                    .map(VirtualNode::id)
                    .filter(id -> !id.equals(VICTIM))
                    .forEach(id -> assertTrue(shown(cluster, id).suspected(), "believed so far, at " + id));
            cluster.resume(VICTIM.value());
            cluster.run(Duration.ofMillis(3_000 + 77 * i));
        }
        assertEquals(failures, failures(cluster), "nobody was taken for dead");
    }

    private static long failures(final VirtualCluster cluster) {
        return cluster.nodes().stream()
                .flatMap(node -> node.events().stream())
                .filter(seen -> seen.event() instanceof GossipEvent.MemberFailed)
                .count();
    }

    private static ClusterView.Member shown(final VirtualCluster cluster, final NodeId observer) {
        return cluster.node(observer.value()).store().view().members().get(VICTIM);
    }
}
