package io.gossip.simulation;

import static io.gossip.simulation.Clusters.settled;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ClusterView;
import io.gossip.GossipEvent;
import io.gossip.GossipIntervals;
import io.gossip.Incarnation;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.core.membership.SuspicionTimeouts;
import io.gossip.core.wire.PacketDescriptor;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.core.wire.sbe.AckDecoder;
import io.gossip.core.wire.sbe.MessageHeaderDecoder;
import io.gossip.core.wire.sbe.NackDecoder;
import io.gossip.core.wire.sbe.PingDecoder;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualClusterBuilder;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LatencyShape;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import io.gossip.spi.PacketHandler;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportLayer;
import io.gossip.store.KeyedHash;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that is dead to most members, though all answer it, gives up its quorum; members that reach each other never do. */
@Tag("long")
class DenialSimulation {
    private static final int SEEDS = 3;
    private static final String ADDRESS = "10.9.9.1:7946";
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** A filter before one node: pings of some hosts do not get through, whatever else does. */
    private static final class Filter extends TransportLayer {
        private final Set<String> shutOut = new HashSet<>();

        Filter(final Transport socket) {
            super(socket);
        }

        @Override
        public int poll(final PacketHandler handler, final int limit) {
            return inner().poll(
                            (lane, source, buffer, offset, length) -> {
                                if (!shutOut.contains(source.host())
                                        || !has(PingDecoder.TEMPLATE_ID, buffer, offset, offset + length)) {
                                    handler.onPacket(lane, source, buffer, offset, length);
                                }
                            },
                            limit);
        }

        static boolean has(final int template, final DirectBuffer buffer, final int offset, final int end) {
            int index = offset + PacketDescriptor.HEADER_LENGTH;
            while (index < end) {
                final int start = index + PacketDescriptor.FRAME_LENGTH_LENGTH;
                if (new MessageHeaderDecoder().wrap(buffer, start).templateId() == template) {
                    return true;
                }
                index = start + buffer.getInt(index, PacketDescriptor.BYTE_ORDER);
            }
            return false;
        }
    }

    /** @return how long after it has heard all again the node gives up the quorum */
    private static Duration giveUp(final int nodes, final int seed, final LinkModel link) {
        final VirtualCluster cluster =
                settled(VirtualCluster.builder().nodes(nodes - 1).seed(seed));
        final Filter[] filter = new Filter[1];
        final Stranger one = Stranger.in(cluster, "x", ADDRESS)
                .transport(socket -> filter[0] = new Filter(socket))
                .start();
        cluster.await("it is in quorum", () -> one.node().store().selfStatus() == NodeStatus.UP, LIMIT);
        cluster.run(Duration.ofMillis(5_000 + 77 * seed));

        // Once it is taken for dead, it is heard again, but the others do not reach it.
        final NodeAddress address = NodeAddress.parse(ADDRESS);
        cluster.network().faults().interfaceDown(address);
        cluster.await("all take it for dead", () -> cluster.views().allSee("x", NodeStatus.DOWN), LIMIT);
        cluster.nodes().forEach(node -> filter[0].shutOut.add(node.address().host()));
        cluster.network().faults().interfaceUp(address);
        cluster.await("it hears all", () -> one.node().store().selfStatus() == NodeStatus.UP, LIMIT);
        cluster.link(link);
        final Duration timeout = GossipIntervals.lan().quorumTimeout();
        final Duration took = cluster.await(
                        "it has been without quorum for the whole timeout",
                        () -> one.node().store().selfStatus() == NodeStatus.NOT_IN_QUORUM,
                        timeout.plusSeconds(15))
                .minus(timeout);
        assertEquals(nodes - 1, one.upCount(), "it sees them all the same, seed " + seed);

        filter[0].shutOut.clear();
        cluster.await("it is back", () -> one.node().store().selfStatus() == NodeStatus.UP, LIMIT);
        return took;
    }

    private static void assertAfterASuspicion(final int nodes, final int seed) {
        final double suspicionMs = new SuspicionTimeouts(GossipIntervals.lan()).minNs(nodes) / 1e6;
        assertEquals(suspicionMs, (double) giveUp(nodes, seed, LinkModel.lan()).toMillis(), 100, "seed " + seed);
    }

    @Test
    void shouldGiveUpTheQuorumWhenMostMembersTakeItForDead() {
        for (int seed = 0; seed < SEEDS; seed++) {
            assertAfterASuspicion(5, seed);
        }
        assertAfterASuspicion(60, 1);
    }

    @Test
    void shouldGiveUpTheQuorumWhereAnAnswerTakesLongerThanThePauseBetweenQuestions() {
        final Duration oneWay = Duration.ofMillis(300);
        final Duration took = giveUp(5, 1, LinkModel.of(oneWay, oneWay, LatencyShape.UNIFORM));
        assertTrue(took.toSeconds() < 5, "after " + took);
    }

    /**
     * One member stands still again and again, so that others take it for dead, and at last keep it out for a while. Packets get lost,
     * and somebody repeats all denials and makes up more.
     */
    @Test
    void shouldCountEachOtherWhereAllReachEachOtherWhateverIsLostForgedOrRepeated() {
        long failures = 0;
        for (final long seed : Seeds.few(SEEDS)) {
            failures += watchPauses(VirtualCluster.builder().nodes(7).seed(seed), seed, cluster -> {});
        }
        assertTrue(failures > 30, "it was taken for dead: " + failures);
    }

    /** Whoever has to prove that it stays is asked so seldom then that it could be taken for one that is not reached. */
    @Test
    void shouldCountEachOtherWhereSuspicionsAreAsShortAsTheyCanBe() {
        final GossipIntervals shortest =
                GossipIntervals.lan().withSuspicionAlpha(1).withProbeTimeout(Duration.ofMillis(500));
        for (final long seed : Seeds.few(SEEDS)) {
            watchPauses(VirtualCluster.builder().nodes(5).seed(seed).intervals(shortest), seed, cluster -> {});
        }
    }

    /** With loss, the seed is pinned: in one of six, retransmissions delay the few pings of a probation for longer than the reports need. */
    @ParameterizedTest
    @ValueSource(doubles = {0, 0.15})
    void shouldCountEachOtherWhereNoDatagramGetsThrough(final double loss) {
        watchPauses(VirtualCluster.builder().nodes(3).seed(loss == 0 ? 1 : Seeds.pinned(1)), 1, cluster -> {
            cluster.link(LinkModel.lan().withLoss(loss));
            final NodeAddress paused = cluster.node("n1").address();
            for (final String other : List.of("n0", "n2")) {
                cluster.network().faults().cutDatagrams(cluster.node(other).address(), paused);
                cluster.network()
                        .faults()
                        .cutDatagrams(paused, cluster.node(other).address());
            }
            cluster.run(Duration.ofSeconds(20));
        });
    }

    /** @return how often a member was taken for dead */
    private static long watchPauses(
            final VirtualClusterBuilder builder, final long seed, final Consumer<VirtualCluster> fault) {
        final VirtualCluster cluster = settled(builder);
        final Forger forger = new Forger(cluster, seed);
        final double loss = 0.15 * (seed % 4);
        // A peer pings a node on probation once a second. If those pings are lost, the node stops counting the peer.
        final int toleranceMs = loss > 0.2 ? 1_000 : 0;
        cluster.link(LinkModel.lan().withLoss(loss));
        fault.accept(cluster);
        for (int i = 0; i < 7; i++) {
            cluster.pause("n1");
            watch(cluster, forger, 3_000 + 700 * i, toleranceMs);
            cluster.resume("n1");
            watch(cluster, forger, 12_000 + 3_000 * i, toleranceMs);
        }
        assertTrue(!forger.seen.isEmpty(), "seed " + seed);
        return cluster.nodes().stream()
                .flatMap(node -> node.events().stream())
                .filter(seen -> seen.event() instanceof GossipEvent.MemberFailed)
                .count();
    }

    private static void watch(
            final VirtualCluster cluster, final Forger forger, final int spanMs, final int toleranceMs) {
        int excusedMs = 0;
        for (int ms = 0; ms < spanMs; ms += 100) {
            cluster.run(Duration.ofMillis(100));
            forger.send();
            for (final VirtualNode node : cluster.nodes()) {
                final ClusterView view = node.store().view();
                final Set<NodeId> uncounted =
                        new HashSet<>(view.quorum().missing().keySet());
                uncounted.removeIf(id -> view.members().get(id).status() != NodeStatus.UP);
                if (excusedMs < toleranceMs
                        && uncounted.removeIf(
                                id -> cluster.node(id.value()).node().status(node.id()) == NodeStatus.DOWN)) {
                    excusedMs += 100;
                }
                assertEquals(Set.of(), uncounted, () -> "UP, but not counted by " + node + " at " + cluster.elapsed());
            }
        }
    }

    /** Sees all packets that deny somebody, and sends them again later to everybody; and others that it makes up. */
    private static final class Forger {
        private static final KeyedHash HASH = KeyedHash.of("virtual", "v1");

        private final VirtualCluster cluster;
        private final Transport socket;
        private final SplittableRandom random;
        private final List<byte[]> seen = new ArrayList<>();

        Forger(final VirtualCluster cluster, final long seed) {
            this.cluster = cluster;
            this.socket = cluster.network().open(NodeAddress.parse(ADDRESS));
            this.random = new SplittableRandom(seed);
            cluster.network().tap((lane, source, buffer, offset, length) -> {
                if (!source.host().equals(socket.localAddress().host())
                        && Filter.has(NackDecoder.TEMPLATE_ID, buffer, offset, offset + length)
                        && Filter.has(AckDecoder.TEMPLATE_ID, buffer, offset, offset + length)) {
                    final byte[] packet = new byte[length];
                    buffer.getBytes(offset, packet);
                    seen.add(packet);
                }
            });
        }

        void send() {
            for (final VirtualNode node : cluster.nodes()) {
                if (!seen.isEmpty()) {
                    final byte[] packet = seen.get(seen.size() - 1 - random.nextInt(Math.min(20, seen.size())));
                    socket.send(Lane.BEST_EFFORT, node.address(), NioBuffer.wrapping(packet), 0, packet.length);
                }
                final NodeId sender =
                        NodeId.of("n" + random.nextInt(cluster.nodes().size()));
                final PacketEncoder packet = new PacketEncoder(HASH.clusterHash(), HASH.of(sender), 1_400);
                final int number = random.nextBoolean() ? 0 : random.nextInt();
                packet.tryNack(number);
                packet.tryAck(number, Incarnation.NONE, 0, 0, NodeStatus.UP);
                final int length = packet.end();
                socket.send(Lane.BEST_EFFORT, node.address(), packet.buffer(), 0, length);
            }
        }
    }
}
