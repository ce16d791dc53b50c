package io.gossip.transport.aeron;

import io.gossip.NodeAddress;
import io.gossip.spi.address.IpLiteral;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;

/**
 * The local address from which a node sends. Aeron sends only from an address that a network interface lists, but a socket can be bound to
 * others too, such as 127.0.1.1 on Linux. For those the system chooses the source address.
 */
final class SendSource {
    private final InetSocketAddress bind;
    private final boolean isUnlisted;

    SendSource(final InetSocketAddress bind) {
        this.bind = bind;
        this.isUnlisted = !bind.getAddress().isAnyLocalAddress() && !isListed(bind.getAddress());
    }

    private static boolean isListed(final InetAddress address) {
        try {
            return NetworkInterface.getByInetAddress(address) != null;
        } catch (final SocketException e) {
            return false;
        }
    }

    /** Returns the text to append to the URI of a publication, which may be empty. */
    String channelParameter() {
        return isUnlisted || bind.getAddress().isAnyLocalAddress() ? "" : "|interface=" + AeronEndpoint.text(bind, 0);
    }

    /**
     * Returns the sender's address for the headers of messages. A receiver replies to the source of the datagrams if a host name resolves
     * to another address. The node does not listen on a source that the system has chosen, so it states its IP address instead of a name.
     */
    NodeAddress senderAddress(final NodeAddress advertised) {
        return isUnlisted && IpLiteral.parseOrNull(advertised.host()) == null
                ? new NodeAddress(IpLiteral.format(bind.getAddress()), advertised.port())
                : advertised;
    }
}
