package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.network.VirtualTransport;
import io.gossip.spi.Lane;
import io.gossip.spi.PacketHandler;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportLayer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A running node is off the network for a while, and returns with another address, as after a new DHCP lease. */
class MovedMemberSimulation {
    private static final NodeAddress OLD = NodeAddress.parse("10.9.9.1:7946");
    private static final NodeAddress NEW = NodeAddress.parse("10.9.9.2:7946");
    private static final NodeId MOVER = NodeId.of("mover");

    private VirtualCluster cluster;
    private MovingTransport transport;
    private Stranger mover;

    /** Advertises the old address until the node notices the change. */
    private static final class MovingTransport extends TransportLayer {
        private NodeAddress advertised = OLD;

        MovingTransport(final Transport socket) {
            super(socket);
        }

        void switchTo(final Transport socket) {
            replace(socket);
        }

        @Override
        public NodeAddress localAddress() {
            return advertised;
        }
    }

    /** Sends from another address than it advertises, as behind a NAT, and receives at both. */
    private final class TranslatedTransport extends TransportLayer {
        private final VirtualTransport translated = cluster.network().open(NEW);

        TranslatedTransport(final Transport socket) {
            super(socket);
            translated.onReady(() -> mover.runNow());
        }

        @Override
        public int send(
                final Lane lane, final NodeAddress to, final DirectBuffer buffer, final int offset, final int length) {
            return translated.send(lane, to, buffer, offset, length);
        }

        @Override
        public int poll(final PacketHandler handler, final int limit) {
            return translated.poll(handler, limit) + super.poll(handler, limit);
        }
    }

    private void start(final long seed, final UnaryOperator<Transport> layer) {
        cluster = VirtualCluster.builder()
                .nodes(4)
                .seed(seed)
                .link(LinkModel.fixed(ofMillis(40)))
                .start();
        mover = Stranger.in(cluster, MOVER.value(), OLD.toString())
                .transport(layer)
                .start();
        cluster.run(ofSeconds(15));
    }

    private void awaitUpAt(final NodeAddress address, final Duration limit, final long seed) {
        cluster.await(
                "all show the mover UP at " + address + ", seed=" + seed,
                () -> cluster.nodes().stream()
                        .map(node -> node.store().view().members().get(MOVER))
                        .allMatch(shown -> shown.status() == NodeStatus.UP
                                && shown.address().equals(Optional.of(address))),
                limit);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {1, 10})
    void shouldTellAllItsNewAddress(final int awaySeconds) {
        for (final long seed : Seeds.few(100)) {
            start(seed, socket -> transport = new MovingTransport(socket));
            cluster.network().faults().interfaceDown(OLD);
            cluster.run(ofSeconds(awaySeconds));
            final VirtualTransport socket = cluster.network().open(NEW);
            socket.onReady(mover::runNow);
            transport.switchTo(socket);
            // A node checks its routes every 3 s.
            cluster.run(ofMillis(seed * 30 % 3_000));
            transport.advertised = NEW;
            mover.node().onMoved();
            mover.runNow();

            awaitUpAt(NEW, ofSeconds(30), seed);
        }
    }

    /** Its packets look like those of a member that has moved. A failed member is found within a quarter of its absence. */
    @Test
    void shouldReadmitAMemberBehindANat() {
        for (final long seed : Seeds.dear(2, 20)) {
            start(seed, TranslatedTransport::new);
            List.of(OLD, NEW).forEach(cluster.network().faults()::interfaceDown);
            cluster.run(ofSeconds(10));
            assertTrue(cluster.nodes().stream()
                    .allMatch(node -> node.store().view().members().get(MOVER).status() == NodeStatus.DOWN));
            List.of(OLD, NEW).forEach(cluster.network().faults()::interfaceUp);

            awaitUpAt(OLD, ofSeconds(3), seed);
        }
    }
}
