package io.gossip.transport.tcp;

import io.gossip.NodeAddress;
import io.gossip.core.net.stream.ConnectionParts;
import io.gossip.core.net.stream.ListenSocket;
import io.gossip.core.net.stream.OutgoingConnection;
import io.gossip.core.net.stream.OutgoingConnections;
import io.gossip.core.net.stream.SocketCounter;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.List;

/**
 * The outgoing connections of a lane. A node replies to addresses that any host can state, so connections to unknown peers are limited in
 * rate, take at most half of the limit, and are the only ones to be evicted.
 */
class OutgoingLane extends OutgoingConnections {
    final Peers peers;
    private final ConnectRate unknownRate;

    OutgoingLane(final ConnectionParts parts, final ListenSocket server, final int maxConnections, final Peers peers) {
        super(parts, server, maxConnections);
        this.peers = peers;
        this.unknownRate = new ConnectRate(maxConnections / 2);
    }

    @Override
    protected OutgoingConnection create(
            final NodeAddress destination, final InetSocketAddress address, final SocketChannel channel) {
        return new OutgoingConnection(this, destination, address, channel, peers.newHandshake(Greeting.Kind.MESSAGES));
    }

    /** Ends all connections, as is necessary when their greetings state an address that this node no longer has. */
    void endAll() {
        for (final OutgoingConnection connection : List.copyOf(connections.values())) {
            end(connection, null);
        }
    }

    @Override
    protected boolean makeRoom(final NodeAddress destination, final long nowNs) {
        final boolean isMember = peers.isMember(destination);
        if (!isMember && !unknownRate.tryAcquire(nowNs)) {
            parts.counters().increment(SocketCounter.CONNECTIONS_REFUSED);
            return false;
        }
        OutgoingConnection leastRecent = null;
        int unknown = 0;
        for (final OutgoingConnection connection : connections.values()) {
            if (!peers.isMember(connection.destination())) {
                leastRecent = leastRecent == null ? connection : leastRecent;
                unknown++;
            }
        }
        if (connections.size() < maxConnections && (isMember || unknown < maxConnections / 2)) {
            return true;
        }
        parts.counters().increment(SocketCounter.CONNECTIONS_REFUSED);
        if (leastRecent != null) {
            end(leastRecent, null);
        }
        return leastRecent != null;
    }
}
