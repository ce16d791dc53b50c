package io.gossip.transport.aeron;

import io.gossip.core.net.tcp.KeepAlive;
import io.gossip.core.net.tcp.OpenSockets;
import io.gossip.core.net.tcp.ReadyListener;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Accepts the TCP connections with which peers detect the exit of this process, and holds them open. They carry no messages. The node
 * listens rather than the driver, because an external driver outlives the node. Not thread-safe.
 *
 * <p>At the limit, the oldest connection that has not sent the greeting is closed first, so a flood of idle connections displaces itself.
 */
final class ProbeListener implements ReadyListener {
    static final int MAX_CONNECTIONS = 256;

    private static final byte[] GREETING = "gossip-w".getBytes(StandardCharsets.US_ASCII);
    private static final int BACKLOG = 128;
    private static final int MAX_ACCEPTS_PER_POLL = 64;
    private static final long ACCEPT_PAUSE_NS = 1_000_000_000L;

    private final OpenSockets sockets;
    private final AeronCounters counters;
    private final ByteBuffer scratch = ByteBuffer.allocateDirect(GREETING.length + 1);
    private final Set<Connection> unknown = new LinkedHashSet<>();
    private final Set<Connection> watchers = new LinkedHashSet<>();
    private ServerSocketChannel server;
    private SelectionKey serverKey;
    private long resumeNs = Long.MAX_VALUE;

    ProbeListener(final OpenSockets sockets, final AeronCounters counters) {
        this.sockets = sockets;
        this.counters = counters;
    }

    /** Returns what a peer sends on a connection that it holds open. */
    static ByteBuffer greeting() {
        return ByteBuffer.wrap(GREETING).asReadOnlyBuffer();
    }

    /** Binds the address and returns its port. If the system chooses the port, it is not the excluded one. */
    int listen(final InetSocketAddress address, final int excludedPort) throws IOException {
        server = bind(address);
        if (address.getPort() == 0 && server.socket().getLocalPort() == excludedPort) {
            final ServerSocketChannel excluded = server;
            try {
                server = bind(address);
            } finally {
                sockets.close(excluded);
            }
        }
        serverKey = sockets.registerOrNull(server, SelectionKey.OP_ACCEPT, this);
        return server.socket().getLocalPort();
    }

    private ServerSocketChannel bind(final InetSocketAddress address) throws IOException {
        final ServerSocketChannel channel = ServerSocketChannel.open(
                address.getAddress() instanceof Inet4Address
                        ? StandardProtocolFamily.INET
                        : StandardProtocolFamily.INET6);
        try {
            return channel.bind(address, BACKLOG);
        } catch (final IOException e) {
            sockets.close(channel);
            throw e;
        }
    }

    @Override
    public void onReady(final int operations, final long nowNs) {
        try {
            for (int i = 0; i < MAX_ACCEPTS_PER_POLL; i++) {
                final SocketChannel channel = server.accept();
                if (channel == null) {
                    return;
                }
                admit(new Connection(channel));
            }
        } catch (final IOException e) {
            // Probably no file descriptors are left. The socket would stay ready and keep the node awake.
            counters.increment(AeronCounter.TCP_ERRORS);
            serverKey.interestOps(0);
            resumeNs = nowNs + ACCEPT_PAUSE_NS;
        }
    }

    void runTimers(final long nowNs) {
        if (nowNs >= resumeNs) {
            resumeNs = Long.MAX_VALUE;
            serverKey.interestOps(SelectionKey.OP_ACCEPT);
        }
    }

    private void admit(final Connection connection) {
        if (unknown.size() + watchers.size() >= MAX_CONNECTIONS) {
            (unknown.isEmpty() ? watchers : unknown).iterator().next().close();
        }
        try {
            sockets.registerOrNull(connection.channel, SelectionKey.OP_READ, connection);
            unknown.add(connection);
        } catch (final IOException e) {
            counters.increment(AeronCounter.TCP_ERRORS);
        }
    }

    private final class Connection implements ReadyListener {
        private final SocketChannel channel;
        private int greetedLength;

        Connection(final SocketChannel channel) {
            this.channel = channel;
        }

        @Override
        public void onReady(final int operations, final long nowNs) {
            try {
                if (channel.read(scratch.clear()) < 0 || !continuesGreeting(scratch.flip())) {
                    close();
                } else if (greetedLength == GREETING.length && unknown.remove(this)) {
                    watchers.add(this);
                    // Releases the connection if the peer's host disappears.
                    KeepAlive.begin(channel);
                }
            } catch (final IOException e) {
                close();
            }
        }

        private boolean continuesGreeting(final ByteBuffer bytes) {
            while (bytes.hasRemaining()) {
                if (greetedLength == GREETING.length || bytes.get() != GREETING[greetedLength++]) {
                    return false;
                }
            }
            return true;
        }

        void close() {
            unknown.remove(this);
            watchers.remove(this);
            sockets.close(channel);
        }
    }
}
