package io.gossip.simulation;

import io.gossip.NodeAddress;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.network.VirtualTransport;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Somebody without a key who sees all packets of a cluster, and sends them again: from one place after the other, one in the members' own network. */
final class Recorder {
    private static final List<String> PLACES = List.of("10.66.6.6", "10.0.0.250", "192.0.2.7", "fd66::6");

    private final List<VirtualTransport> sockets;
    private final VirtualCluster cluster;
    private List<Packet> recorded = new ArrayList<>();
    private NodeAddress overtaken;
    private int copies;

    /** What was sent, and from where. */
    record Packet(Lane lane, NodeAddress source, NioBuffer bytes) {}

    /** Begins to record. */
    Recorder(final VirtualCluster cluster) {
        this.cluster = cluster;
        this.sockets = PLACES.stream()
                .map(place -> cluster.network().open(new NodeAddress(place, 1)))
                .toList();
        cluster.network().tap((lane, source, buffer, offset, length) -> {
            if (!PLACES.contains(source.host())) {
                final byte[] bytes = new byte[length];
                buffer.getBytes(offset, bytes);
                onPacket(new Packet(lane, source, NioBuffer.wrapping(bytes)));
            }
        });
    }

    private void onPacket(final Packet packet) {
        recorded.add(packet);
        if (packet.source().equals(overtaken) && packet.lane() == Lane.BEST_EFFORT) {
            cluster.nodes().forEach(to -> repeat(packet, to));
        }
    }

    /** From now on copies of all datagrams of a member are there before these. */
    void overtake(final VirtualNode member) {
        overtaken = member.address();
        for (final VirtualTransport socket : sockets) {
            cluster.nodes()
                    .forEach(to -> cluster.network()
                            .faults()
                            .link(socket.localAddress(), to.address(), LinkModel.fixed(Duration.ZERO)));
        }
    }

    /** @return what was sent since the last call */
    List<Packet> take() {
        final List<Packet> taken = recorded;
        recorded = new ArrayList<>();
        return taken;
    }

    /** Sends a packet to a member, whomever it was for. */
    void repeat(final Packet packet, final VirtualNode to) {
        sockets.get(copies++ % sockets.size())
                .send(
                        packet.lane(),
                        to.address(),
                        packet.bytes(),
                        0,
                        packet.bytes().capacity());
    }
}
