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
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Where this node is, seen from others: which addresses lead back to it, and which one to tell when it listens on all. Only
 * {@link #find} blocks.
 */
public final class OwnAddress {
    public final NodeAddress bind;
    private final Optional<NodeAddress> advertise;
    /** Null when it is a name. */
    private final InetAddress host;

    /**
     * @param bind where it listens
     * @param advertise what it tells others instead, if anything
     */
    public OwnAddress(final NodeAddress bind, final Optional<NodeAddress> advertise) {
        this.bind = bind;
        this.advertise = advertise;
        this.host = IpLiteral.parseOrNull(bind.host());
    }

    /** @return whether only this machine reaches it */
    public boolean isOnLoopback() {
        return host != null && host.isLoopbackAddress();
    }

    /** @return whether there is something to tell others without looking for it */
    public boolean isSaid() {
        return advertise.isPresent() || host == null || !host.isAnyLocalAddress();
    }

    /**
     * @param seed a literal or a name
     * @return whether it leads to this node's sockets; false also when that cannot be told from here
     */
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

    /** @return whether a socket bound here can send there */
    public boolean canReach(final NodeAddress seed) {
        return BindAddress.canReach(bind, seed);
    }

    /**
     * Finds what to tell others: the address that this machine has on the way to the first of the seeds that is another's. Where all
     * lead here, that is the one. Where there is none yet, it must be the only one that this machine has.
     *
     * @param seeds names or literals
     * @return an address for port 0, which stands for the bound one; empty when it cannot be told yet
     */
    public Optional<NodeAddress> find(final Collection<NodeAddress> seeds) {
        final List<InetAddress> own = new ArrayList<>();
        for (final NodeAddress seed : lookedUp(seeds)) {
            final InetAddress address = IpLiteral.parseOrNull(seed.host());
            if (address != null && canReach(seed)) {
                if (!isOwn(seed)) {
                    final Optional<NodeAddress> found =
                            towards(address, seed.port()).map(OwnAddress::told);
                    if (found.isPresent()) {
                        return found;
                    }
                } else if (!address.isLoopbackAddress()) {
                    own.add(address);
                }
            }
        }
        return own.isEmpty() ? only() : Optional.of(told(own.get(0)));
    }

    private static Collection<NodeAddress> lookedUp(final Collection<NodeAddress> seeds) {
        try {
            return Names.lookUp(seeds);
        } catch (final IOException e) {
            return List.of();
        }
    }

    /**
     * Finds the way to another machine; does not block.
     *
     * @param other where somebody is
     * @return this machine's address on the way there, with port 0; empty when there is none, or it leads to this machine, or the host is a name
     */
    public Optional<NodeAddress> towards(final NodeAddress other) {
        final InetAddress address = IpLiteral.parseOrNull(other.host());
        return address == null || address.isLoopbackAddress() || !canReach(other)
                ? Optional.empty()
                : towards(address, other.port())
                        .filter(local -> !local.equals(address))
                        .map(OwnAddress::told);
    }

    /** Asks the routing table: connecting a datagram socket sends nothing. */
    private static Optional<InetAddress> towards(final InetAddress address, final int port) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(address, port));
            final InetAddress local = socket.getLocalAddress();
            return local == null || local.isAnyLocalAddress() ? Optional.empty() : Optional.of(local);
        } catch (final SocketException e) {
            // No way there, or not now.
            return Optional.empty();
        }
    }

    /** Containers have just one of a family; of two nobody knows which the others see. */
    private Optional<NodeAddress> only() {
        final List<InetAddress> ipv4 = new ArrayList<>();
        final List<InetAddress> ipv6 = new ArrayList<>();
        try {
            for (final NetworkInterface network : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                for (final InetAddress address : Collections.list(network.getInetAddresses())) {
                    if (network.isUp()
                            && !address.isLoopbackAddress()
                            && !address.isLinkLocalAddress()
                            && canReach(told(address))) {
                        (address instanceof Inet4Address ? ipv4 : ipv6).add(address);
                    }
                }
            }
        } catch (final SocketException e) {
            return Optional.empty();
        }
        // Who listens for both is reached by either.
        final List<InetAddress> all = ipv4.isEmpty() ? ipv6 : ipv4;
        return all.size() == 1 ? Optional.of(told(all.get(0))) : Optional.empty();
    }

    private static NodeAddress told(final InetAddress address) {
        return new NodeAddress(IpLiteral.format(address), 0);
    }
}
