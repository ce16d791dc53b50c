package io.gossip.core.net.stream;

import io.gossip.NodeAddress;
import io.gossip.core.net.address.AddressResolver.Family;
import io.gossip.core.net.address.LinkLocalZones;
import io.gossip.core.net.address.SourceAddresses;
import io.gossip.spi.TransportException;
import io.gossip.spi.address.BindAddress;
import java.io.IOException;
import java.net.BindException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.NetworkChannel;
import java.nio.channels.ServerSocketChannel;

/**
 * The TCP socket on which a transport accepts connections.
 *
 * @param channel the bound channel
 * @param host the address that it is bound to, which may be the wildcard address
 * @param port the port that it is bound to
 */
public record ListenSocket(ServerSocketChannel channel, InetAddress host, int port) {
    /** Peers wait here while the limit on incoming connections is reached. */
    private static final int ACCEPT_BACKLOG = 1_024;

    /** Below it, most systems let only privileged processes listen. */
    private static final int FIRST_FREE_PORT = 1_024;

    /**
     * Binds a socket. Port 0 stands for any free port.
     *
     * @throws IOException if the address cannot be bound
     * @throws UnsupportedOperationException if the system lacks the address family
     */
    public static ListenSocket bind(final InetAddress host, final int port) throws IOException {
        final ServerSocketChannel channel = ServerSocketChannel.open(protocolFamily(host));
        try {
            channel.bind(new InetSocketAddress(host, port), ACCEPT_BACKLOG);
            return new ListenSocket(channel, host, ((InetSocketAddress) channel.getLocalAddress()).getPort());
        } catch (final IOException | RuntimeException e) {
            close(channel, e);
            throw e;
        }
    }

    /**
     * Explains why a socket could not be bound.
     *
     * @param bind the configured address
     * @param detail further {@code name=value} pairs for the message, each after a space
     * @param host the resolved address
     * @param cause the exception of the attempt
     */
    public static TransportException failure(
            final NodeAddress bind, final String detail, final InetAddress host, final Exception cause) {
        final String where = ", bind=" + bind + detail + " cause=" + cause.getMessage();
        if (cause instanceof UnsupportedOperationException) {
            return new TransportException(
                    "this machine does not support the IP version of the address" + where
                            + "; bind to an address of the other version",
                    cause);
        }
        if (!(cause instanceof BindException)) {
            return new TransportException("cannot bind" + where, cause);
        }
        if (!BindAddress.isLocal(host)) {
            return new TransportException(
                    "not an address of this machine" + where + "; " + BindAddress.FOR_ONE_ELSEWHERE, cause);
        }
        // The JDK has one exception for both.
        final int port = bind.port();
        final String doubt = port > 0 && port < FIRST_FREE_PORT ? ", or the port requires privileges" : "";
        return new TransportException("address in use" + doubt + where + "; " + BindAddress.FOR_ONE_IN_USE, cause);
    }

    /** Closes a channel after a failure, to which an error of the close is added as suppressed. */
    public static void close(final NetworkChannel channelOrNull, final Throwable cause) {
        try {
            if (channelOrNull != null) {
                channelOrNull.close();
            }
        } catch (final IOException e) {
            cause.addSuppressed(e);
        }
    }

    /** Returns the family of the sockets that can be bound to an address. */
    public static StandardProtocolFamily protocolFamily(final InetAddress host) {
        return host instanceof Inet4Address ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6;
    }

    /** Returns the destinations that sockets at this address can reach. */
    Family family() {
        if (host instanceof Inet4Address) {
            return Family.IPV4;
        }
        return host.isAnyLocalAddress() ? Family.DUAL : Family.IPV6;
    }

    /** Returns the local address of outgoing connections, so that peers see the address that they know, or null for any. */
    InetSocketAddress outgoingOrNull() {
        return host.isAnyLocalAddress() ? null : new InetSocketAddress(host, 0);
    }

    NodeAddress address() {
        return SourceAddresses.toNodeAddress(new InetSocketAddress(host, port));
    }

    /** Returns the address to advertise: the configured one without its zone, and with the bound port in place of 0. */
    NodeAddress advertised(final NodeAddress configured) {
        return new NodeAddress(
                LinkLocalZones.strip(configured.host()), configured.port() != 0 ? configured.port() : port);
    }
}
