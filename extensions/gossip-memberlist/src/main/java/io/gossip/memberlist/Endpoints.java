package io.gossip.memberlist;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.SwimEndpoint;
import io.gossip.spi.TransportException;
import java.net.InetAddress;
import java.net.UnknownHostException;

/** Addresses as users write them, and as they stand on the wire. */
final class Endpoints {
    private Endpoints() {}

    /** Looks a host up, which blocks if it is a name. */
    static InetAddress resolve(final NodeAddress address) {
        try {
            return InetAddress.getByName(address.host());
        } catch (final UnknownHostException e) {
            throw new TransportException("unknown host, address=" + address, e);
        }
    }

    static SwimEndpoint of(final InetAddress address, final int port) {
        return new SwimEndpoint(Bytes.of(address.getAddress()), port);
    }

    /** @param endpoint one that can be used */
    static NodeAddress toAddress(final SwimEndpoint endpoint) {
        try {
            final InetAddress ip = InetAddress.getByAddress(endpoint.ip().toArray());
            return new NodeAddress(ip.getHostAddress(), endpoint.port());
        } catch (final UnknownHostException e) {
            throw new InvalidValueException("no address, ip=" + endpoint.ip(), e);
        }
    }
}
