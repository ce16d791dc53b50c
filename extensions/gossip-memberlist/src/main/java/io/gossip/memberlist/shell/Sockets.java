package io.gossip.memberlist.shell;

import io.gossip.spi.TransportException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;

/** The UDP and TCP sockets of a member, bound to the same port. */
record Sockets(DatagramChannel datagrams, ServerSocketChannel server) {
    /** Buffers packets during a pause of the process, including suspicions that it must refute. */
    private static final int RECEIVE_BUFFER_LENGTH = 1 << 20;

    /** A port that is free for one protocol may be in use for the other. */
    private static final int TRIES = 20;

    /**
     * Binds both sockets. Port 0 picks a free port.
     *
     * @throws TransportException if either cannot be bound
     */
    static Sockets open(final InetSocketAddress bind) {
        for (int tries = bind.getPort() == 0 ? TRIES : 1; ; tries--) {
            try {
                return tryOpen(bind);
            } catch (final UnsupportedAddressTypeException e) {
                throw new TransportException(
                        "cannot listen, IPv6 is not available, bind=" + bind + "; bind an IPv4 address", e);
            } catch (final IOException e) {
                if (tries == 1) {
                    throw new TransportException("cannot listen, bind=" + bind + " cause='" + e.getMessage() + "'", e);
                }
            }
        }
    }

    private static Sockets tryOpen(final InetSocketAddress bind) throws IOException {
        final ServerSocketChannel server = ServerSocketChannel.open();
        try {
            // Permits a restart while old connections are in TIME_WAIT.
            server.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            server.bind(bind).configureBlocking(false);
            final int port = ((InetSocketAddress) server.getLocalAddress()).getPort();
            return new Sockets(openDatagrams(new InetSocketAddress(bind.getAddress(), port)), server);
        } catch (final IOException | RuntimeException e) {
            server.close();
            throw e;
        }
    }

    private static DatagramChannel openDatagrams(final InetSocketAddress bind) throws IOException {
        final DatagramChannel datagrams = DatagramChannel.open();
        try {
            datagrams.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER_LENGTH);
            datagrams.bind(bind).configureBlocking(false);
            return datagrams;
        } catch (final IOException e) {
            datagrams.close();
            throw e;
        }
    }

    int port() {
        return server.socket().getLocalPort();
    }

    void close() throws IOException {
        try {
            datagrams.close();
        } finally {
            server.close();
        }
    }
}
