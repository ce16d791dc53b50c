package io.gossip.transport.udp;

import io.gossip.core.net.address.SourceAddresses;
import io.gossip.core.net.tcp.ReadyListener;
import io.gossip.spi.PacketHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The receiving half of the reliable lane. At the limit of connections, a newcomer gets a place in this order:
 *
 * <ol>
 *   <li>A connection that has never brought a message is closed, unless its first one may be arriving. Those by which peers watch this
 *       node go last. A flood of idle connections therefore displaces itself.
 *   <li>Idle connections of peers {@linkplain IncomingConnection#retire retire}, as long as peers keep half of the places.
 * </ol>
 *
 * Until a place is free, the newcomer waits, and later ones stay in the socket's backlog. Driving thread only.
 */
final class IncomingConnections implements ReadyListener {
    private static final int MAX_ACCEPTS_PER_POLL = 64;
    private static final long ACCEPT_PAUSE_NS = 1_000_000_000L;
    private static final long ROOM_CHECK_NS = 50_000_000L;

    /** A backlog that has not been empty for this long is refused, so that it keeps room for connect probes. */
    private static final long MAX_BACKLOG_NS = 10_000_000_000L;

    /** Retiring takes a round trip, so one connection in this many may do so at a time. */
    private static final int RETIRING_DIVISOR = 4;

    private final ReliableParts parts;
    private final ServerSocketChannel server;
    private final Set<IncomingConnection> connections = new LinkedHashSet<>();
    private final ArrayDeque<IncomingConnection> waiting = new ArrayDeque<>();
    private SelectionKey serverKey;
    private long earliestNs = UdpLanes.NEVER;
    private long resumeNs = UdpLanes.NEVER;
    /** An accepted connection that has no place yet, or null. It is registered without interest, so that a close includes it. */
    private SelectionKey newcomer;
    /** When the first of the waiting connections was accepted. */
    private long backlogSinceNs = UdpLanes.NEVER;

    IncomingConnections(final ReliableParts parts, final ServerSocketChannel server) {
        this.parts = parts;
        this.server = server;
    }

    /** @param key of the server socket, watched for connections */
    void begin(final SelectionKey key) {
        serverKey = key;
    }

    /** @return whether a message can be polled without reading any further */
    boolean isReady() {
        return !waiting.isEmpty();
    }

    @Override
    public void onReady(final int operations, final long nowNs) {
        accept(nowNs);
    }

    private void accept(final long nowNs) {
        try {
            resumeNs = acceptAll(nowNs);
        } catch (final IOException e) {
            // Most likely out of file descriptors: the socket would stay ready and keep the driver from waiting.
            parts.counters().increment(UdpCounter.ACCEPT_ERRORS);
            resumeNs = nowNs + ACCEPT_PAUSE_NS;
        }
        serverKey.interestOps(resumeNs == UdpLanes.NEVER ? SelectionKey.OP_ACCEPT : 0);
    }

    /** Returns when to continue, or {@code NEVER} if the backlog is empty. */
    private long acceptAll(final long nowNs) throws IOException {
        for (int i = 0; i < MAX_ACCEPTS_PER_POLL; i++) {
            if (newcomer == null) {
                newcomer = acceptOrNull();
            }
            if (newcomer == null) {
                backlogSinceNs = UdpLanes.NEVER;
                return UdpLanes.NEVER;
            }
            backlogSinceNs = Math.min(backlogSinceNs, nowNs);
            if (makeRoom(nowNs)) {
                admit(newcomer, nowNs);
            } else if (nowNs - backlogSinceNs < MAX_BACKLOG_NS) {
                return nowNs + ROOM_CHECK_NS;
            } else {
                parts.counters().increment(UdpCounter.CONNECTIONS_REFUSED);
                parts.sockets().close(newcomer.channel());
            }
            newcomer = null;
        }
        return nowNs;
    }

    private SelectionKey acceptOrNull() throws IOException {
        final SocketChannel channel = server.accept();
        if (channel == null) {
            return null;
        }
        try {
            final InetSocketAddress remote = (InetSocketAddress) channel.getRemoteAddress();
            return parts.sockets()
                    .registerOrNull(
                            channel,
                            0,
                            new IncomingConnection(this, parts, channel, SourceAddresses.toNodeAddress(remote)));
        } catch (final IOException e) {
            parts.counters().increment(UdpCounter.CONNECTIONS_FAILED);
            parts.sockets().close(channel);
            return null;
        }
    }

    private void admit(final SelectionKey key, final long nowNs) {
        final IncomingConnection connection = (IncomingConnection) key.attachment();
        key.interestOps(SelectionKey.OP_READ);
        parts.counters().increment(UdpCounter.CONNECTIONS_ACCEPTED);
        connections.add(connection);
        connection.begin(nowNs);
    }

    private boolean makeRoom(final long nowNs) {
        while (connections.size() >= parts.config().maxIncoming()) {
            final IncomingConnection unused = unusedOrNull(nowNs);
            if (unused == null) {
                retireIdlePeers(nowNs);
                return false;
            }
            if (!unused.tryRead(nowNs)) {
                end(unused, UdpCounter.CONNECTIONS_REFUSED);
            }
        }
        return true;
    }

    /** Returns the connection to close among those that have never brought a message. */
    private IncomingConnection unusedOrNull(final long nowNs) {
        IncomingConnection watch = null;
        IncomingConnection silent = null;
        int silentCount = 0;
        for (final IncomingConnection connection : connections) {
            if (connection.isTrusted() || connection.isWaiting()) {
                continue;
            }
            if (connection.isWatch()) {
                watch = watch == null ? connection : watch;
            } else if (nowNs - connection.activeNs() >= IncomingConnection.GRACE_NS) {
                return connection;
            } else if (connection.isSilent()) {
                silent = silent == null ? connection : silent;
                silentCount++;
            }
        }
        // A peer is silent for a moment after it has connected. A flood must not hold up the backlog by that grace.
        final boolean isFlood =
                2 * silentCount > connections.size() || nowNs - backlogSinceNs >= IncomingConnection.GRACE_NS;
        if (silent != null) {
            return isFlood ? silent : null;
        }
        return watch;
    }

    private void retireIdlePeers(final long nowNs) {
        final List<IncomingConnection> idle = new ArrayList<>();
        int peers = 0;
        int retiring = 0;
        for (final IncomingConnection connection : connections) {
            if (connection.isRetiring()) {
                retiring++;
            } else if (connection.isTrusted()) {
                peers++;
                if (!connection.isWithinFrame() && nowNs - connection.activeNs() >= IncomingConnection.GRACE_NS) {
                    idle.add(connection);
                }
            }
        }
        idle.sort(Comparator.comparingLong(IncomingConnection::activeNs));
        final int limit = parts.config().maxIncoming();
        final int allowed = Math.min(peers - limit / 2, Math.max(1, limit / RETIRING_DIVISOR) - retiring);
        for (int i = 0; i < Math.min(allowed, idle.size()); i++) {
            parts.counters().increment(UdpCounter.CONNECTIONS_RETIRED);
            idle.get(i).retire(nowNs);
        }
    }

    void onComplete(final IncomingConnection connection) {
        waiting.add(connection);
    }

    void onIncomplete(final IncomingConnection connection) {
        earliestNs = Math.min(earliestNs, connection.deadlineNs());
    }

    /** @param reason counted besides, or null when there was no error */
    void end(final IncomingConnection connection, final UdpCounter reason) {
        connections.remove(connection);
        if (newcomer != null) {
            resumeNs = 0;
        }
        parts.sockets().close(connection.channel());
        parts.counters().increment(UdpCounter.CONNECTIONS_CLOSED);
        if (reason != null) {
            parts.counters().increment(reason);
        }
        connection.end();
    }

    /** One message of each connection in turn, so that none waits for all of another's. */
    int poll(final PacketHandler handler, final int limit, final long nowNs) {
        int polled = 0;
        while (polled < limit && !waiting.isEmpty() && !parts.sockets().isClosed()) {
            polled++;
            waiting.remove().handOver(handler, nowNs);
        }
        return polled;
    }

    /** @return when {@link #runTimers} is due, perhaps too early */
    long deadlineNs() {
        return Math.min(earliestNs, resumeNs);
    }

    void runTimers(final long nowNs) {
        parts.memory().trimIfIdle(nowNs);
        if (resumeNs <= nowNs && backlogSinceNs != UdpLanes.NEVER) {
            accept(nowNs);
        } else if (resumeNs <= nowNs) {
            resumeNs = UdpLanes.NEVER;
            serverKey.interestOps(SelectionKey.OP_ACCEPT);
        }
        if (earliestNs <= nowNs) {
            earliestNs = UdpLanes.NEVER;
            endOverdue(nowNs);
        }
    }

    private void endOverdue(final long nowNs) {
        for (final IncomingConnection connection : List.copyOf(connections)) {
            if (connection.isWaiting()) {
                continue;
            }
            if (connection.deadlineNs() > nowNs) {
                onIncomplete(connection);
            } else if (connection.isWithinFrame()) {
                end(connection, UdpCounter.CONNECTIONS_TIMED_OUT);
            } else if (!connection.tryRead(nowNs)) {
                end(connection, null);
            }
        }
    }
}
