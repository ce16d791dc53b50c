package io.gossip.transport.udp;

import io.gossip.NodeAddress;
import io.gossip.core.net.stream.ListenSocket;
import io.gossip.spi.Lane;
import io.gossip.spi.TransportException;
import io.gossip.spi.address.BindAddress;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.NetworkChannel;

/**
 * The two sockets of a transport, on the same port of the same address.
 *
 * @param packets for the best-effort lane
 * @param server takes in connections of the reliable lane
 */
record BoundSockets(DatagramChannel packets, ListenSocket server) {
    /** A free UDP port is taken by TCP once in a while, hardly ever so many times in a row. */
    private static final int ATTEMPTS = 128;

    /**
     * Binds both, or nothing. Blocks while it looks up a name.
     *
     * @throws TransportException when that fails, naming the address and the cause
     */
    static BoundSockets bind(final UdpTransportConfig config) {
        final InetAddress host = BindAddress.find(config.bind());
        if (config.bind().port() != 0) {
            return bindOnce(config, host);
        }
        for (int attempt = 1; attempt < ATTEMPTS; attempt++) {
            try {
                return bindOnce(config, host);
            } catch (final PortTakenByTcpException e) {
                // The next attempt gets another port.
                continue;
            }
        }
        return bindOnce(config, host);
    }

    /** Bound for UDP, taken for TCP. */
    private static final class PortTakenByTcpException extends TransportException {
        private static final long serialVersionUID = 1L;

        PortTakenByTcpException(final String message, final Throwable cause) {
            super(message, cause);
        }
    }

    private static BoundSockets bindOnce(final UdpTransportConfig config, final InetAddress host) {
        final DatagramChannel packets = bindPackets(config, host);
        try {
            final int port = ((InetSocketAddress) packets.getLocalAddress()).getPort();
            return new BoundSockets(packets, bindServer(config, host, port));
        } catch (final IOException e) {
            ListenSocket.close(packets, e);
            throw failure(config.bind(), Lane.BEST_EFFORT, host, e);
        } catch (final RuntimeException e) {
            ListenSocket.close(packets, e);
            throw e;
        }
    }

    private static DatagramChannel bindPackets(final UdpTransportConfig config, final InetAddress host) {
        DatagramChannel channel = null;
        try {
            channel = DatagramChannel.open(ListenSocket.protocolFamily(host));
            option(channel, StandardSocketOptions.SO_RCVBUF, config.receiveBufferLength());
            option(channel, StandardSocketOptions.SO_SNDBUF, config.sendBufferLength());
            return channel.bind(new InetSocketAddress(host, config.bind().port()));
        } catch (final IOException | UnsupportedOperationException e) {
            ListenSocket.close(channel, e);
            throw failure(config.bind(), Lane.BEST_EFFORT, host, e);
        }
    }

    private static ListenSocket bindServer(final UdpTransportConfig config, final InetAddress host, final int port) {
        try {
            return ListenSocket.bind(host, port);
        } catch (final IOException | UnsupportedOperationException e) {
            throw failure(config.bind(), Lane.RELIABLE, host, e);
        }
    }

    private static void option(final NetworkChannel channel, final SocketOption<Integer> option, final int value)
            throws IOException {
        if (value != 0) {
            channel.setOption(option, value);
        }
    }

    private static TransportException failure(
            final NodeAddress bind, final Lane lane, final InetAddress host, final Exception cause) {
        final TransportException failure = ListenSocket.failure(bind, " lane=" + lane, host, cause);
        final boolean isTakenByTcp =
                lane == Lane.RELIABLE && cause instanceof BindException && BindAddress.isLocal(host);
        return isTakenByTcp ? new PortTakenByTcpException(failure.getMessage(), cause) : failure;
    }

    /** Closes both, because of something that went wrong later. */
    void close(final Throwable cause) {
        ListenSocket.close(packets, cause);
        ListenSocket.close(server.channel(), cause);
    }
}
