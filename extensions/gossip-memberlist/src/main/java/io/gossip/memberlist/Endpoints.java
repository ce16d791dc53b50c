package io.gossip.memberlist;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.SwimEndpoint;
import io.gossip.spi.TransportException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;

/** Converts between API addresses and wire endpoints. */
final class Endpoints {
    private Endpoints() {}

    /** Resolves the host, and blocks if it is a name. */
    static InetAddress resolve(final NodeAddress address) {
        return lookUp(address)[0];
    }

    /** Returns an endpoint for each address of the host, in the resolver's order. Blocks if the host is a name. */
    static List<SwimEndpoint> resolveAll(final NodeAddress address) {
        return Stream.of(lookUp(address))
                .map(ip -> of(ip, address.port()))
                .distinct()
                .toList();
    }

    private static InetAddress[] lookUp(final NodeAddress address) {
        try {
            return InetAddress.getAllByName(address.host());
        } catch (final UnknownHostException e) {
            throw new TransportException("unknown host, address=" + address, e);
        }
    }

    static SwimEndpoint of(final InetAddress address, final int port) {
        return new SwimEndpoint(Bytes.of(address.getAddress()), port);
    }

    /** Converts an endpoint, which must be usable. */
    static NodeAddress toAddress(final SwimEndpoint endpoint) {
        try {
            final InetAddress ip = InetAddress.getByAddress(endpoint.ip().toArray());
            return new NodeAddress(ip.getHostAddress(), endpoint.port());
        } catch (final UnknownHostException e) {
            throw new InvalidValueException("invalid IP address, ip=" + endpoint.ip(), e);
        }
    }
}
