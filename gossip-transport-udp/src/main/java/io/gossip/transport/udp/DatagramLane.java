package io.gossip.transport.udp;

import io.gossip.core.net.address.LinkLocalZones;
import io.gossip.core.net.address.RecentSources;
import io.gossip.core.net.address.SourceAddresses;
import io.gossip.core.net.tcp.OpenSockets;
import io.gossip.core.net.tcp.ReadyListener;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import io.gossip.spi.PacketHandler;
import io.gossip.spi.Transport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.agrona.DirectBuffer;

/** The best-effort lane: one socket, one datagram per packet. Driving thread only. */
final class DatagramLane implements ReadyListener {
    private static final int SOURCES_REMEMBERED = 4_096;
    /** How often it asks for another packet behind a lone one. */
    private static final int POLLS_PER_SECOND_LOOK = 4;

    final RecentSources oversizedSources = new RecentSources();

    private final DatagramChannel channel;
    private final OpenSockets sockets;
    private final UdpCounters counters;
    private final int maxLength;
    private final SourceAddresses sources;
    private final ByteBuffer outgoing;
    private final ByteBuffer incoming;
    private final NioBuffer received;
    /** Whether the last poll found several. */
    private boolean isStreaming;
    /** Whether there may be something. */
    private boolean isReadable = true;

    private int lonePolls;

    DatagramLane(
            final DatagramChannel channel,
            final OpenSockets sockets,
            final UdpCounters counters,
            final int maxLength,
            final LinkLocalZones zones) {
        this.channel = channel;
        this.sockets = sockets;
        this.counters = counters;
        this.maxLength = maxLength;
        this.sources = new SourceAddresses(SOURCES_REMEMBERED, zones);
        this.outgoing = ByteBuffer.allocateDirect(maxLength);
        // One more byte, to tell a packet of the longest length from one that was cut off at it.
        this.incoming = ByteBuffer.allocateDirect(maxLength + 1);
        this.received = NioBuffer.wrapping(incoming);
    }

    int send(final InetSocketAddress destination, final DirectBuffer buffer, final int offset, final int length) {
        buffer.boundsCheck(offset, length);
        outgoing.clear();
        buffer.getBytes(offset, outgoing, 0, length);
        outgoing.limit(length);
        try {
            // An empty datagram counts as 0 bytes also when it is sent.
            if (channel.send(outgoing, destination) < length) {
                counters.increment(UdpCounter.PACKETS_BACK_PRESSURED);
                return Transport.BACK_PRESSURED;
            }
        } catch (final IOException e) {
            if (sockets.isClosed()) {
                return Transport.CLOSED;
            }
            counters.increment(UdpCounter.PACKETS_FAILED);
            return Transport.UNREACHABLE;
        }
        counters.add(UdpCounter.PACKETS_SENT, UdpCounter.PACKET_BYTES_SENT, length);
        return Transport.SENT;
    }

    /** @param isSaid whether {@link #onReady} follows if there is a packet */
    void beginLook(final boolean isSaid) {
        isReadable = !isSaid;
    }

    @Override
    public void onReady(final int operations, final long nowNs) {
        isReadable = true;
    }

    /**
     * Errors and over-long packets count against the limit, but are not handed over: the loop ends in any case. While packets come alone
     * it mostly does not ask for a second one, which costs as much as to receive it: the next wait tells of one that is there.
     */
    int poll(final PacketHandler handler, final int limit) {
        if (!isReadable) {
            return 0;
        }
        final boolean isOneEnough = !isStreaming && ++lonePolls % POLLS_PER_SECOND_LOOK != 0;
        isStreaming = false;
        int polled = 0;
        for (int i = 0; i < limit && !sockets.isClosed(); i++) {
            incoming.clear();
            final SocketAddress source;
            try {
                source = channel.receive(incoming);
            } catch (final IOException e) {
                counters.increment(UdpCounter.RECEIVE_ERRORS);
                continue;
            }
            if (source == null) {
                break;
            }
            isStreaming = i > 0;
            polled += handOver(handler, source, incoming.position());
            if (isOneEnough && polled > 0) {
                break;
            }
        }
        return polled;
    }

    private int handOver(final PacketHandler handler, final SocketAddress source, final int length) {
        if (length > maxLength) {
            counters.increment(UdpCounter.PACKETS_OVERLONG);
            oversizedSources.add(sources.nameOf(source));
            return 0;
        }
        counters.add(UdpCounter.PACKETS_RECEIVED, UdpCounter.PACKET_BYTES_RECEIVED, length);
        handler.onPacket(Lane.BEST_EFFORT, sources.nameOf(source), received, 0, length);
        return 1;
    }
}
