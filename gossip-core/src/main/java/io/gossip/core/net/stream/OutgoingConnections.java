package io.gossip.core.net.stream;

import io.gossip.NodeAddress;
import io.gossip.spi.Transport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.DirectBuffer;

/** The sending half of a lane: one connection for each destination, opened for the first frame. */
public class OutgoingConnections {
    private static final float LOAD_FACTOR = 0.75f;
    private static final int INITIAL_CAPACITY = 16;

    protected final ConnectionParts parts;
    protected final int maxConnections;
    /** The least recently used connection comes first. */
    protected final Map<NodeAddress, OutgoingConnection> connections =
            new LinkedHashMap<>(INITIAL_CAPACITY, LOAD_FACTOR, true);

    private final StandardProtocolFamily family;
    private final InetSocketAddress localOrNull;
    private final ArrayDeque<OutgoingConnection> due = new ArrayDeque<>();
    private long earliestNs = SocketTransport.NEVER;

    /** Creates a lane whose connections originate from the address of the server socket. */
    public OutgoingConnections(final ConnectionParts parts, final ListenSocket server, final int maxConnections) {
        this.parts = parts;
        this.maxConnections = maxConnections;
        this.family = ListenSocket.protocolFamily(server.host());
        this.localOrNull = server.outgoingOrNull();
    }

    /** Sends or queues a frame, and returns a code of {@link Transport#send}. */
    public int send(
            final NodeAddress destination,
            final InetSocketAddress address,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long nowNs) {
        OutgoingConnection connection = usableOrNull(destination, address, nowNs);
        if (connection == null) {
            if (!makeRoom(destination, nowNs)) {
                return backPressured();
            }
            connection = openOrNull(destination, address, nowNs);
        }
        if (connection == null) {
            return parts.sockets().isClosed() ? Transport.CLOSED : Transport.UNREACHABLE;
        }
        if (!connection.tryAdd(buffer, offset, length, nowNs)) {
            return backPressured();
        }
        connection.flush(nowNs);
        if (connection.isEnded()) {
            return Transport.UNREACHABLE;
        }
        final boolean isReliable = parts.isReliable();
        parts.counters().increment(isReliable ? SocketCounter.MESSAGES_SENT : SocketCounter.PACKETS_SENT);
        parts.counters().add(isReliable ? SocketCounter.MESSAGE_BYTES_SENT : SocketCounter.PACKET_BYTES_SENT, length);
        return Transport.SENT;
    }

    /** Closes the connection to a destination unless it makes progress. The kernel still tries to deliver what it has accepted. */
    public final void reconnect(final NodeAddress destination, final long nowNs) {
        final OutgoingConnection connection = connections.get(destination);
        if (connection != null && connection.mayBeDead(nowNs)) {
            end(connection, connection.isIdle() ? null : SocketCounter.CONNECTIONS_TIMED_OUT);
        }
    }

    /** Notes the deadline of a connection, which may have become earlier. */
    final void schedule(final OutgoingConnection connection) {
        earliestNs = Math.min(earliestNs, connection.deadlineNs());
    }

    private int backPressured() {
        parts.counters()
                .increment(
                        parts.isReliable()
                                ? SocketCounter.MESSAGES_BACK_PRESSURED
                                : SocketCounter.PACKETS_BACK_PRESSURED);
        return Transport.BACK_PRESSURED;
    }

    private OutgoingConnection usableOrNull(
            final NodeAddress destination, final InetSocketAddress address, final long nowNs) {
        final OutgoingConnection connection = connections.get(destination);
        // Testing for the peer's close costs a system call, which saves a message but is not worth it for a packet.
        if (connection != null
                && (!connection.leadsTo(address)
                        || (parts.isReliable() && connection.isIdle() && !connection.isPeerThere(nowNs)))) {
            end(connection, null);
            return null;
        }
        return connection;
    }

    /** Returns whether a connection to the destination may be opened. At the limit, the least recently used idle one is closed. */
    protected boolean makeRoom(final NodeAddress destination, final long nowNs) {
        if (connections.size() < maxConnections) {
            return true;
        }
        for (final OutgoingConnection connection : connections.values()) {
            if (connection.isIdle()) {
                end(connection, null);
                return true;
            }
        }
        return false;
    }

    /** Creates the connection for a new channel. */
    protected OutgoingConnection create(
            final NodeAddress destination, final InetSocketAddress address, final SocketChannel channel) {
        return new OutgoingConnection(this, destination, address, channel, null);
    }

    /** Starts to connect after {@link #makeRoom} has allowed it. Returns null if that fails at once. */
    protected OutgoingConnection openOrNull(
            final NodeAddress destination, final InetSocketAddress address, final long nowNs) {
        OutgoingConnection connection = null;
        try {
            connection = create(destination, address, SocketChannel.open(family));
            return tryBegin(connection, nowNs) ? connection : null;
        } catch (final IOException e) {
            parts.counters().increment(SocketCounter.CONNECTIONS_FAILED);
            if (connection != null) {
                connection.close(SocketCounter.CONNECTIONS_FAILED);
            }
            return null;
        }
    }

    private boolean tryBegin(final OutgoingConnection connection, final long nowNs) throws IOException {
        final SelectionKey key =
                parts.sockets().registerOrNull(connection.channel, SelectionKey.OP_CONNECT, connection);
        if (key == null) {
            return false;
        }
        connection.configure();
        if (localOrNull != null) {
            connection.channel.bind(localOrNull);
        }
        connection.begin(key, nowNs);
        connections.put(connection.destination(), connection);
        parts.counters().increment(SocketCounter.CONNECTIONS_OPENED);
        schedule(connection);
        return true;
    }

    /** Closes a connection, and counts the reason if there is one. */
    public void end(final OutgoingConnection connection, final SocketCounter reasonOrNull) {
        connections.remove(connection.destination(), connection);
        parts.counters().increment(SocketCounter.CONNECTIONS_CLOSED);
        parts.counters().add(SocketCounter.MESSAGE_BYTES_LOST, connection.queuedLength());
        if (reasonOrNull != null) {
            parts.counters().increment(reasonOrNull);
        }
        connection.close(reasonOrNull);
    }

    /** Returns when {@link #runTimers} is due, possibly too early. */
    public long deadlineNs() {
        return earliestNs;
    }

    /** Notifies the connections whose deadline has passed. */
    public void runTimers(final long nowNs) {
        parts.memory().trimIfIdle(nowNs);
        if (nowNs < earliestNs) {
            return;
        }
        earliestNs = SocketTransport.NEVER;
        for (final OutgoingConnection connection : connections.values()) {
            if (connection.deadlineNs() <= nowNs) {
                due.add(connection);
            } else {
                schedule(connection);
            }
        }
        while (!due.isEmpty()) {
            due.remove().onDeadline(nowNs);
        }
    }
}
