package io.gossip.transport.udp;

import io.gossip.NodeAddress;
import io.gossip.core.net.stream.ConnectionParts;
import io.gossip.core.net.stream.IncomingConnections;
import io.gossip.core.net.stream.SocketCounter;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The receiving half of the reliable lane. At the limit of connections, a newcomer gets a place in this order:
 *
 * <ol>
 *   <li>A connection that has never brought a message is closed, unless its first one may be arriving. Those by which peers watch this
 *       node go last. A flood of idle connections therefore displaces itself.
 *   <li>Idle connections of peers {@linkplain RetiringConnection#retire retire}, as long as peers keep half of the places.
 * </ol>
 *
 * Until a place is free, the newcomer waits, and later ones stay in the socket's backlog. Driving thread only.
 */
final class RetiringConnections extends IncomingConnections<RetiringConnection> {
    /** Retiring takes a round trip, so one connection in this many may do so at a time. */
    private static final int RETIRING_DIVISOR = 4;

    private final int maxIncoming;
    private final UdpCounters counters;

    RetiringConnections(
            final ConnectionParts parts,
            final ServerSocketChannel server,
            final int maxIncoming,
            final UdpCounters counters) {
        super(parts, server);
        this.maxIncoming = maxIncoming;
        this.counters = counters;
    }

    @Override
    protected RetiringConnection create(final SocketChannel channel, final NodeAddress remote) {
        return new RetiringConnection(this, parts, channel, remote);
    }

    @Override
    protected boolean makeRoom(final long nowNs) {
        while (connections.size() >= maxIncoming) {
            final RetiringConnection unused = unusedOrNull(nowNs);
            if (unused == null) {
                retireIdlePeers(nowNs);
                return false;
            }
            if (!unused.tryRead(nowNs)) {
                end(unused, SocketCounter.CONNECTIONS_REFUSED);
            }
        }
        return true;
    }

    /** Returns the connection to close among those that have never brought a message. */
    private RetiringConnection unusedOrNull(final long nowNs) {
        RetiringConnection watch = null;
        RetiringConnection silent = null;
        int silentCount = 0;
        for (final RetiringConnection connection : connections) {
            if (connection.isTrusted() || connection.isWaiting()) {
                continue;
            }
            if (connection.isWatch()) {
                watch = watch == null ? connection : watch;
            } else if (nowNs - connection.activeNs() >= RetiringConnection.GRACE_NS) {
                return connection;
            } else if (connection.isSilent()) {
                silent = silent == null ? connection : silent;
                silentCount++;
            }
        }
        // A peer is silent for a moment after it has connected. A flood must not hold up the backlog by that grace.
        final boolean isFlood =
                2 * silentCount > connections.size() || nowNs - backlogSinceNs() >= RetiringConnection.GRACE_NS;
        if (silent != null) {
            return isFlood ? silent : null;
        }
        return watch;
    }

    private void retireIdlePeers(final long nowNs) {
        final List<RetiringConnection> idle = new ArrayList<>();
        int peers = 0;
        int retiring = 0;
        for (final RetiringConnection connection : connections) {
            if (connection.isRetiring()) {
                retiring++;
            } else if (connection.isTrusted()) {
                peers++;
                if (!connection.isWithinFrame() && nowNs - connection.activeNs() >= RetiringConnection.GRACE_NS) {
                    idle.add(connection);
                }
            }
        }
        idle.sort(Comparator.comparingLong(RetiringConnection::activeNs));
        final int allowed = Math.min(peers - maxIncoming / 2, Math.max(1, maxIncoming / RETIRING_DIVISOR) - retiring);
        for (int i = 0; i < Math.min(allowed, idle.size()); i++) {
            counters.increment(UdpCounter.CONNECTIONS_RETIRED);
            idle.get(i).retire(nowNs);
        }
    }
}
