package io.gossip.transport.tcp;

import io.gossip.NodeAddress;
import io.gossip.core.net.stream.OutgoingConnection;
import io.gossip.core.net.stream.SocketCounter;
import io.gossip.core.net.stream.SocketTransport;
import io.gossip.spi.NioBuffer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import org.agrona.DirectBuffer;

/**
 * An outgoing connection of the best-effort lane. It holds a few packets while it opens. After that it queues only the packet that
 * has filled the socket, and drops later ones, because a late packet is worth less than the next one.
 *
 * <p>A write succeeds even if a partition or a firewall has cut the connection. The connection therefore sends heartbeats, which are empty
 * frames that the peer acknowledges with one byte each, and is reset if one stays unacknowledged.
 */
final class PacketConnection extends OutgoingConnection {
    /** A zero byte precedes each packet, so that an empty packet differs from a heartbeat. */
    static final int PREFIX_LENGTH = 1;

    private static final int MAX_HELD_LENGTH = 8 * TcpOptions.MAX_PACKET_LENGTH;

    /** Just enough for the fragments of one long write, which a node sends in a burst of up to 68 KiB. */
    private static final int SEND_BUFFER_LENGTH = 96 * 1024;

    private static final long SECOND_NS = 1_000_000_000L;

    /** With the timeout below, this replaces a dead connection within 9 s. A connection in use sends a heartbeat each second. */
    private static final long IDLE_HEARTBEAT_NS = 5 * SECOND_NS;

    /** On a local network, TCP retransmits four times in this time. Later retransmits are slower than a new connection. */
    private static final long ACK_TIMEOUT_NS = 4 * SECOND_NS;

    private static final long UNKNOWN_IDLE_NS = 30 * SECOND_NS;

    private final PacketLane lane;
    private final Peers peers;
    /** Whether it was opened for a reply. */
    private final boolean isReply;

    private final NioBuffer frame;
    /** When the unacknowledged heartbeat was sent, if there is one. */
    private long heartbeatNs = SocketTransport.NEVER;
    /** When the peer last acknowledged a heartbeat or the greeting. */
    private long ackNs;

    private long packetNs;

    /** The frame is a buffer that all connections of the lane share, and whose prefix stays zero. */
    PacketConnection(
            final PacketLane owner,
            final NodeAddress destination,
            final InetSocketAddress address,
            final SocketChannel channel,
            final Peers peers,
            final NioBuffer frame) {
        super(owner, destination, address, channel, peers.newHandshake(Greeting.Kind.PACKETS));
        this.lane = owner;
        this.peers = peers;
        this.isReply = destination.equals(peers.senderOrNull);
        this.frame = frame;
    }

    @Override
    protected void configure() throws IOException {
        super.configure();
        channel.setOption(StandardSocketOptions.SO_SNDBUF, SEND_BUFFER_LENGTH);
    }

    @Override
    protected void onOpened(final long nowNs) {
        ackNs = nowNs;
        lane.onOpened(destination());
    }

    /** Returns whether the TCP handshake is complete. The greetings follow it. */
    boolean isAccepted() {
        return channel.isConnected();
    }

    @Override
    protected boolean tryAdd(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        if (isOpen() ? queuedLength() > 0 : queuedLength() + length > MAX_HELD_LENGTH) {
            return false;
        }
        packetNs = nowNs;
        frame.putBytes(PREFIX_LENGTH, buffer, offset, length);
        final boolean isAdded = super.tryAdd(frame, 0, PREFIX_LENGTH + length, nowNs);
        if (isOpen() && heartbeatNs == SocketTransport.NEVER && nowNs - ackNs >= SECOND_NS) {
            addHeartbeat(nowNs);
        }
        return isAdded;
    }

    private void addHeartbeat(final long nowNs) {
        super.tryAdd(frame, 0, 0, nowNs);
        heartbeatNs = nowNs;
    }

    @Override
    protected boolean isPeerThere(final long nowNs) {
        final int count = read();
        if (count > 0) {
            heartbeatNs = SocketTransport.NEVER;
            ackNs = nowNs;
        }
        return count >= 0;
    }

    @Override
    protected long deadlineNs() {
        if (!isOpen()) {
            return super.deadlineNs();
        }
        // Whole seconds, so that one wake-up serves the heartbeats of many connections.
        return heartbeatNs == SocketTransport.NEVER
                ? ackNs - ackNs % SECOND_NS + IDLE_HEARTBEAT_NS
                : heartbeatNs + ACK_TIMEOUT_NS;
    }

    @Override
    protected void onDeadline(final long nowNs) {
        // The ack may be unread, because the socket was full or this process was paused.
        if (!isOpen() || !isPeerThere(nowNs) || heartbeatNs != SocketTransport.NEVER) {
            owner.end(this, SocketCounter.CONNECTIONS_TIMED_OUT);
        } else if (!peers.isMember(destination()) && nowNs - packetNs >= UNKNOWN_IDLE_NS) {
            owner.end(this, null);
        } else {
            addHeartbeat(nowNs);
            flush(nowNs);
        }
    }

    /** After a timeout it resets the connection, so that the kernel does not deliver old packets when the path returns. */
    @Override
    protected void close(final SocketCounter reasonOrNull) {
        if (isReply && !isOpen() && reasonOrNull != null) {
            // The core moves a host name to its next address only if its own request fails, and never for a reply.
            lane.resolver.onSilence(destination());
        }
        try {
            if (reasonOrNull == SocketCounter.CONNECTIONS_TIMED_OUT) {
                channel.setOption(StandardSocketOptions.SO_LINGER, 0);
            }
        } catch (final IOException e) {
            parts.counters().increment(SocketCounter.CLOSE_ERRORS);
        }
        super.close(reasonOrNull);
    }
}
