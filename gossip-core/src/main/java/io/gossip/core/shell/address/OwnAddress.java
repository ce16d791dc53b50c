package io.gossip.core.shell.address;

import io.gossip.NodeAddress;
import io.gossip.spi.address.BindAddress;
import io.gossip.spi.address.IpLiteral;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Recognises this node's own addresses, and chooses the one to advertise when it is bound to a wildcard. Only the {@code find} methods block. */
public final class OwnAddress {
    /** With the timeout below, this bounds the delay of a start by seeds that are down. */
    private static final int MAX_CONNECTS = 4;

    private static final int CONNECT_TIMEOUT_MS = 1_000;

    public final NodeAddress bind;
    private final Optional<NodeAddress> advertise;
    /** The bind address, or null if it is a host name. */
    private final InetAddress host;

    /** Creates an instance for the configured bind and advertise addresses. */
    public OwnAddress(final NodeAddress bind, final Optional<NodeAddress> advertise) {
        this.bind = bind;
        this.advertise = advertise;
        this.host = IpLiteral.parseOrNull(bind.host());
    }

    /** Returns whether the node is bound to a loopback address. */
    public boolean isOnLoopback() {
        return host != null && host.isLoopbackAddress();
    }

    /** Returns whether the configuration determines the advertised address. */
    public boolean isConfigured() {
        return advertise.isPresent() || host == null || !host.isAnyLocalAddress();
    }

    /** Returns whether a seed is known to be this node. Host names are not resolved. */
    public boolean isOwn(final NodeAddress seed) {
        if (advertise.isPresent() && seed.equals(advertise.get())) {
            return true;
        }
        final InetAddress address = IpLiteral.parseOrNull(seed.host());
        if (seed.port() != bind.port() || address == null || host == null) {
            return false;
        }
        return host.isAnyLocalAddress() ? BindAddress.isLocal(address) : address.equals(host);
    }

    /** Returns whether a socket with the bind address can send to the seed. */
    public boolean canReach(final NodeAddress seed) {
        return BindAddress.canReach(bind, seed);
    }

    /**
     * Chooses the address to advertise. It prefers the local address on the route to another seed, then a seed that is this node,
     * and then the machine's only address.
     *
     * @param seeds host names or IP literals
     * @return the address with port 0, which stands for the bound port, or empty if it cannot be determined yet
     */
    public Optional<NodeAddress> find(final Collection<NodeAddress> seeds) {
        final List<InetAddress> own = new ArrayList<>();
        final List<InetSocketAddress> others = new ArrayList<>();
        for (final NodeAddress seed : lookedUp(seeds)) {
            final InetAddress address = IpLiteral.parseOrNull(seed.host());
            if (address != null && canReach(seed)) {
                if (!isOwn(seed)) {
                    final Optional<NodeAddress> found =
                            towards(address, seed.port()).map(OwnAddress::toNodeAddress);
                    if (found.isPresent()) {
                        return found;
                    }
                    others.add(new InetSocketAddress(address, seed.port()));
                } else if (!address.isLoopbackAddress()) {
                    own.add(address);
                }
            }
        }
        final Optional<NodeAddress> connected = isUdpForbidden() ? byConnecting(others) : Optional.empty();
        if (connected.isPresent()) {
            return connected;
        }
        return own.isEmpty() ? only() : Optional.of(toNodeAddress(own.get(0)));
    }

    /** A sandbox may allow only TCP. The JDK can then neither look up a route nor list the interfaces. */
    private static boolean isUdpForbidden() {
        try {
            new DatagramSocket().close();
            return false;
        } catch (final SocketException e) {
            return true;
        }
    }

    /** The JDK reveals the local address of a TCP socket only when it has connected, so this needs a seed that is running. */
    private static Optional<NodeAddress> byConnecting(final List<InetSocketAddress> seeds) {
        for (final InetSocketAddress seed : seeds.subList(0, Math.min(seeds.size(), MAX_CONNECTS))) {
            if (BindAddress.isLocal(seed.getAddress())) {
                return Optional.of(toNodeAddress(seed.getAddress()));
            }
            try (Socket socket = new Socket(Proxy.NO_PROXY)) {
                socket.connect(seed, CONNECT_TIMEOUT_MS);
                return Optional.of(toNodeAddress(socket.getLocalAddress()));
            } catch (final IOException e) {
                // The next seed may be running.
            }
        }
        return Optional.empty();
    }

    /** The host name of a container resolves to its address. */
    private Optional<NodeAddress> byHostName() {
        try {
            return Optional.of(InetAddress.getLocalHost())
                    .filter(address -> !address.isLoopbackAddress() && BindAddress.isLocal(address))
                    .map(OwnAddress::toNodeAddress)
                    .filter(this::canReach);
        } catch (final IOException e) {
            return Optional.empty();
        }
    }

    /** Returns the machine's only address, or else the one on the route to the first peer that {@link #towards} accepts. */
    public Optional<NodeAddress> findWithoutSeeds(final Collection<NodeAddress> peers) {
        Optional<NodeAddress> found = only();
        for (final Iterator<NodeAddress> next = peers.iterator(); found.isEmpty() && next.hasNext(); ) {
            found = towards(next.next());
        }
        return found;
    }

    private static Collection<NodeAddress> lookedUp(final Collection<NodeAddress> seeds) {
        try {
            return Names.lookUp(seeds);
        } catch (final IOException e) {
            return List.of();
        }
    }

    /**
     * Returns the local address on the route to another machine, with port 0. The result is empty if there is no route, or if the
     * destination is local or a host name. Does not block.
     */
    public Optional<NodeAddress> towards(final NodeAddress other) {
        final InetAddress address = IpLiteral.parseOrNull(other.host());
        return address == null || address.isLoopbackAddress() || !canReach(other)
                ? Optional.empty()
                : towards(address, other.port())
                        .filter(local -> !local.equals(address))
                        .map(OwnAddress::toNodeAddress);
    }

    /** Asks the routing table: connecting a datagram socket sends nothing. */
    private static Optional<InetAddress> towards(final InetAddress address, final int port) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(address, port));
            final InetAddress local = socket.getLocalAddress();
            return local == null || local.isAnyLocalAddress() ? Optional.empty() : Optional.of(local);
        } catch (final SocketException e) {
            // There is currently no route.
            return Optional.empty();
        }
    }

    /** Returns the machine's address if it has exactly one, as a container usually does. */
    private Optional<NodeAddress> only() {
        final List<InetAddress> ipv4 = new ArrayList<>();
        final List<InetAddress> ipv6 = new ArrayList<>();
        try {
            for (final NetworkInterface network : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                for (final InetAddress address : Collections.list(network.getInetAddresses())) {
                    if (network.isUp()
                            && !address.isLoopbackAddress()
                            && !address.isLinkLocalAddress()
                            && canReach(toNodeAddress(address))) {
                        (address instanceof Inet4Address ? ipv4 : ipv6).add(address);
                    }
                }
            }
        } catch (final SocketException e) {
            return isUdpForbidden() ? byHostName() : Optional.empty();
        }
        // A dual-stack socket is reachable by either family, so prefer IPv4.
        final List<InetAddress> all = ipv4.isEmpty() ? ipv6 : ipv4;
        return all.size() == 1 ? Optional.of(toNodeAddress(all.get(0))) : Optional.empty();
    }

    private static NodeAddress toNodeAddress(final InetAddress address) {
        return new NodeAddress(IpLiteral.format(address), 0);
    }
}
