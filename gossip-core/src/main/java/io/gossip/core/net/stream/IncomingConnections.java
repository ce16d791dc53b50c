package io.gossip.core.net.stream;

import io.gossip.NodeAddress;
import io.gossip.core.net.address.SourceAddresses;
import io.gossip.core.net.tcp.ReadyListener;
import io.gossip.spi.PacketHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Accepts connections, delivers their frames and closes those that time out. A subclass decides which connection gives way at the limit.
 * Until it has made room, a new connection waits, and later ones stay in the socket's backlog.
 *
 * @param <C> the type of the connections
 */
public abstract class IncomingConnections<C extends IncomingConnection> implements ReadyListener {
    private static final int MAX_ACCEPTS_PER_POLL = 64;
    private static final long ACCEPT_PAUSE_NS = 1_000_000_000L;
    private static final long ROOM_CHECK_NS = 50_000_000L;

    /** A backlog that has not been empty for this long is refused, so that it keeps room for connect probes. */
    private static final long MAX_BACKLOG_NS = 10_000_000_000L;

    protected final ConnectionParts parts;
    /** The admitted connections, oldest first. */
    protected final Set<C> connections = new LinkedHashSet<>();

    private final ServerSocketChannel server;
    private final ArrayDeque<IncomingConnection> waiting = new ArrayDeque<>();
    private SelectionKey serverKey;
    private long earliestNs = SocketTransport.NEVER;
    private long resumeNs = SocketTransport.NEVER;
    /** An accepted connection that has no place yet, or null. It is registered without interest, so that a close includes it. */
    private C newcomer;

    private SelectionKey newcomerKey;
    /** When the first of the waiting connections was accepted. */
    private long backlogSinceNs = SocketTransport.NEVER;

    protected IncomingConnections(final ConnectionParts parts, final ServerSocketChannel server) {
        this.parts = parts;
        this.server = server;
    }

    /** Creates the connection for a channel that has been accepted. */
    protected abstract C create(SocketChannel channel, NodeAddress remote);

    /** Ends connections if necessary, and returns whether another one may be admitted now. */
    protected abstract boolean makeRoom(long nowNs);

    /** Called when a connection has been admitted, before it is read. */
    protected void onAdmitted(final C connection) {}

    /** Starts to accept connections, given the key of the server socket. */
    public final void begin(final SelectionKey key) {
        serverKey = key;
    }

    /** Returns when the backlog was last empty. Valid in {@link #makeRoom}. */
    protected final long backlogSinceNs() {
        return backlogSinceNs;
    }

    @Override
    public final void onReady(final int operations, final long nowNs) {
        accept(nowNs);
    }

    private void accept(final long nowNs) {
        try {
            resumeNs = acceptAll(nowNs);
        } catch (final IOException e) {
            // Most likely out of file descriptors: the socket would stay ready and keep the driver from waiting.
            parts.counters().increment(SocketCounter.ACCEPT_ERRORS);
            resumeNs = nowNs + ACCEPT_PAUSE_NS;
        }
        serverKey.interestOps(resumeNs == SocketTransport.NEVER ? SelectionKey.OP_ACCEPT : 0);
    }

    /** Returns when to continue, or {@code NEVER} if the backlog is empty. */
    private long acceptAll(final long nowNs) throws IOException {
        for (int i = 0; i < MAX_ACCEPTS_PER_POLL; i++) {
            if (newcomer == null) {
                newcomer = acceptOrNull();
            }
            if (newcomer == null) {
                backlogSinceNs = SocketTransport.NEVER;
                return SocketTransport.NEVER;
            }
            backlogSinceNs = Math.min(backlogSinceNs, nowNs);
            if (makeRoom(nowNs)) {
                admitNewcomer(nowNs);
            } else if (nowNs - backlogSinceNs < MAX_BACKLOG_NS) {
                return nowNs + ROOM_CHECK_NS;
            } else {
                parts.counters().increment(SocketCounter.CONNECTIONS_REFUSED);
                parts.sockets().close(newcomer.channel);
            }
            newcomer = null;
        }
        return nowNs;
    }

    private C acceptOrNull() throws IOException {
        final SocketChannel channel = server.accept();
        if (channel == null) {
            return null;
        }
        try {
            final C connection =
                    create(channel, SourceAddresses.toNodeAddress((InetSocketAddress) channel.getRemoteAddress()));
            newcomerKey = parts.sockets().registerOrNull(channel, 0, connection);
            return newcomerKey == null ? null : connection;
        } catch (final IOException e) {
            parts.counters().increment(SocketCounter.CONNECTIONS_FAILED);
            parts.sockets().close(channel);
            return null;
        }
    }

    private void admitNewcomer(final long nowNs) {
        newcomerKey.interestOps(SelectionKey.OP_READ);
        parts.counters().increment(SocketCounter.CONNECTIONS_ACCEPTED);
        connections.add(newcomer);
        onAdmitted(newcomer);
        newcomer.begin(newcomerKey, nowNs);
    }

    void onComplete(final IncomingConnection connection) {
        waiting.add(connection);
    }

    void onIncomplete(final IncomingConnection connection) {
        earliestNs = Math.min(earliestNs, connection.deadlineNs());
    }

    /** Closes a connection, and counts the reason if there is one. */
    public final void end(final IncomingConnection connection, final SocketCounter reasonOrNull) {
        connections.remove(connection);
        if (connection.isWaiting()) {
            waiting.remove(connection);
        }
        if (newcomer != null) {
            resumeNs = 0;
        }
        parts.sockets().close(connection.channel);
        parts.counters().increment(SocketCounter.CONNECTIONS_CLOSED);
        if (reasonOrNull != null) {
            parts.counters().increment(reasonOrNull);
        }
        connection.onEnded();
    }

    /** Handles at most {@code limit} frames, one of each connection in turn, and returns how many of them the handler has received. */
    public final int poll(final PacketHandler handler, final int limit, final long nowNs) {
        int polled = 0;
        for (int i = 0; i < limit && !waiting.isEmpty() && !parts.sockets().isClosed(); i++) {
            polled += waiting.remove().handOver(handler, nowNs) ? 1 : 0;
        }
        return polled;
    }

    /** Returns when {@link #poll} or {@link #runTimers} is due, possibly too early. */
    public final long deadlineNs() {
        return waiting.isEmpty() ? Math.min(earliestNs, resumeNs) : 0;
    }

    /** Resumes accepting after a pause, and closes the connections that have timed out. */
    public void runTimers(final long nowNs) {
        parts.memory().trimIfIdle(nowNs);
        if (resumeNs <= nowNs && backlogSinceNs != SocketTransport.NEVER) {
            accept(nowNs);
        } else if (resumeNs <= nowNs) {
            resumeNs = SocketTransport.NEVER;
            serverKey.interestOps(SelectionKey.OP_ACCEPT);
        }
        if (earliestNs <= nowNs) {
            earliestNs = SocketTransport.NEVER;
            endOverdue(nowNs);
        }
    }

    private void endOverdue(final long nowNs) {
        for (final IncomingConnection connection : List.copyOf(connections)) {
            if (connection.isWaiting() || !connections.contains(connection)) {
                continue;
            }
            if (connection.deadlineNs() > nowNs) {
                onIncomplete(connection);
            } else if (connection.isWithinFrame()) {
                end(connection, SocketCounter.CONNECTIONS_TIMED_OUT);
            } else if (!connection.tryRead(nowNs)) {
                end(connection, null);
            }
        }
    }
}
