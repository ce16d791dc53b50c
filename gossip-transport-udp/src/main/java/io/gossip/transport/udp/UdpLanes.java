package io.gossip.transport.udp;

import io.gossip.NodeAddress;
import io.gossip.core.net.frame.FrameDescriptor;
import io.gossip.core.net.stream.ConnectionLimits;
import io.gossip.core.net.stream.ConnectionParts;
import io.gossip.core.net.stream.OutgoingConnections;
import io.gossip.core.net.stream.SocketCounter;
import io.gossip.core.net.stream.SocketCounters;
import io.gossip.core.net.stream.SocketTransport;
import io.gossip.core.net.tcp.OpenSockets;
import io.gossip.spi.Lane;
import io.gossip.spi.PacketHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.util.List;
import org.agrona.DirectBuffer;

/** The lanes of an open UDP transport: datagrams for packets, and TCP connections for messages. */
final class UdpLanes extends SocketTransport {
    /** A caller that polls without waiting selects in one poll of this many, because a select costs as much as a packet. */
    private static final int POLLS_PER_SELECT = 4;

    private final UdpTransportConfig config;
    private final DatagramLane packets;
    private final OutgoingConnections outgoing;
    private final RetiringConnections incoming;
    private boolean isReliableFirst;
    private int pollsUntilSelect;

    /** Adds each event to the {@link UdpCounter} of the same name. */
    private static final class Forwarder implements SocketCounters {
        private final UdpCounters counters;
        private final UdpCounter[] targets = new UdpCounter[SocketCounter.values().length];

        Forwarder(final UdpCounters counters) {
            this.counters = counters;
            for (final SocketCounter counter : SocketCounter.values()) {
                targets[index(counter)] = UdpCounter.valueOf(counter.name());
            }
        }

        @SuppressWarnings("EnumOrdinal") // the index never leaves this object
        private static int index(final SocketCounter counter) {
            return counter.ordinal();
        }

        @Override
        public void add(final SocketCounter counter, final long delta) {
            counters.add(targets[index(counter)], delta);
        }
    }

    /** Takes ownership of the sockets. If it throws, the caller must close them. */
    UdpLanes(
            final UdpTransportConfig config,
            final BoundSockets bound,
            final UdpCounters counters,
            final Outside outside)
            throws IOException {
        super(bound.server(), settings(config), new Forwarder(counters), outside);
        this.config = config;
        final ReliableLaneConfig reliable = config.reliable();
        try {
            this.packets = new DatagramLane(bound.packets(), sockets, counters, config.maxPacketLength(), zones);
            this.outgoing =
                    new OutgoingConnections(parts(reliable, sockets, counters), bound.server(), reliable.maxOutgoing());
            this.incoming = new RetiringConnections(
                    parts(reliable, sockets, counters), bound.server().channel(), reliable.maxIncoming(), counters);
            sockets.registerOrNull(bound.packets(), SelectionKey.OP_READ, packets);
            incoming.begin(sockets.registerOrNull(bound.server().channel(), SelectionKey.OP_ACCEPT, incoming));
        } catch (final IOException | RuntimeException | Error e) {
            // Direct memory may have run out.
            sockets.close();
            throw e;
        }
    }

    private static Settings settings(final UdpTransportConfig config) {
        final ByteBuffer preamble = FrameDescriptor.putPreamble(ByteBuffer.allocate(FrameDescriptor.PREAMBLE_LENGTH));
        return new Settings(
                config.advertise().orElse(config.bind()),
                config.resolveTtl(),
                config.resolveNegativeTtl(),
                preamble.flip());
    }

    /** Creates the parts for one direction of the reliable lane. */
    static ConnectionParts parts(
            final ReliableLaneConfig config, final OpenSockets sockets, final UdpCounters counters) {
        final ConnectionLimits limits = new ConnectionLimits(
                Lane.RELIABLE,
                config.maxLength(),
                config.queueLength(),
                config.memoryLength(),
                config.connectTimeout(),
                config.stallTimeout(),
                config.idleTimeout(),
                config.frameTimeout());
        return ConnectionParts.of(limits, sockets, new Forwarder(counters));
    }

    @Override
    public int maxPacketLength() {
        return config.maxPacketLength();
    }

    @Override
    public int maxReliableLength() {
        return config.reliable().maxLength();
    }

    @Override
    protected int transmit(
            final Lane lane,
            final NodeAddress destination,
            final InetSocketAddress address,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return lane == Lane.BEST_EFFORT
                ? packets.send(address, buffer, offset, length)
                : outgoing.send(destination, address, buffer, offset, length, clock.getAsLong());
    }

    @Override
    public boolean isElsewhere(final NodeAddress destination, final NodeAddress source) {
        return resolver.isElsewhere(destination, source);
    }

    @Override
    public void redirect(final NodeAddress destination, final NodeAddress source) {
        resolver.redirect(destination, source);
    }

    @Override
    public void reconnect(final NodeAddress destination) {
        outgoing.reconnect(destination, clock.getAsLong());
    }

    @Override
    public List<NodeAddress> pollOversizedSources() {
        return packets.oversizedSources.poll();
    }

    @Override
    protected boolean beginPoll(final boolean hasWaited) {
        packets.beginLook(hasWaited);
        if (hasWaited || --pollsUntilSelect > 0) {
            return false;
        }
        pollsUntilSelect = POLLS_PER_SELECT;
        return true;
    }

    @Override
    protected void runTimers(final long nowNs) {
        outgoing.runTimers(nowNs);
        incoming.runTimers(nowNs);
    }

    @Override
    protected int deliver(final PacketHandler handler, final int limit, final long nowNs) {
        // The lanes alternate, so that a flood on one does not starve the other.
        isReliableFirst = !isReliableFirst;
        if (isReliableFirst) {
            final int polled = incoming.poll(handler, limit, nowNs);
            return polled + packets.poll(handler, limit - polled);
        }
        final int polled = packets.poll(handler, limit);
        return polled + incoming.poll(handler, limit - polled, nowNs);
    }

    @Override
    protected long deadlineNs() {
        return Math.min(outgoing.deadlineNs(), incoming.deadlineNs());
    }
}
