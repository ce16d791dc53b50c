package io.gossip.transport.aeron;

import io.gossip.NodeAddress;
import io.gossip.NodeHealth.Problem;
import io.gossip.core.net.address.AddressResolver;
import io.gossip.spi.address.IpLiteral;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Detects that peers drop the status messages of a node that is bound to the wildcard address. The system sends them from the address of
 * its route, which need not be the advertised one. A driver that this transport does not embed then drops them, and so may a stateful
 * firewall. The symptom is an image that is set up and ends without data. Not thread-safe.
 */
final class ReplyAddressCheck {
    static final String PROBLEM = "wrong-reply-address";

    /** How long the problem outlasts the last empty image. */
    private static final long DURATION_NS = TimeUnit.MINUTES.toNanos(1);

    private final boolean isWildcard;
    private final AddressResolver resolver;
    /** The source of an empty image that has not been examined yet, or null. */
    private InetAddress pendingPeer;

    private long untilNs = Long.MIN_VALUE;
    private Problem problem;

    ReplyAddressCheck(final InetAddress bind, final AddressResolver resolver) {
        this.isWildcard = bind.isAnyLocalAddress();
        this.resolver = resolver;
    }

    /** Records an image that has ended without data. A single one is ignored, because its sender may just have exited. */
    void onEmptyImage(final String sourceHost, final long nowNs) {
        if (nowNs < untilNs && isWildcard) {
            pendingPeer = IpLiteral.parseOrNull(sourceHost);
        }
        untilNs = nowNs + DURATION_NS;
    }

    void addProblemTo(final List<Problem> problems, final NodeAddress advertised, final long nowNs) {
        if (pendingPeer != null) {
            examine(pendingPeer, advertised);
            pendingPeer = null;
        }
        if (nowNs >= untilNs) {
            problem = null;
        } else if (problem != null) {
            problems.add(problem);
        }
    }

    private void examine(final InetAddress peer, final NodeAddress advertised) {
        final InetSocketAddress own = resolver.resolve(advertised).address();
        // An advertised address that is not local belongs to a NAT, which translates the replies too.
        if (own == null || !AddressRefusal.isLocal(own.getAddress())) {
            return;
        }
        final InetAddress source = sourceTowardsOrNull(new InetSocketAddress(peer, own.getPort()));
        if (source != null && !source.equals(own.getAddress())) {
            problem = new Problem(
                    PROBLEM,
                    "a peer cannot connect, because this node replies from another address than it advertises, peer="
                            + IpLiteral.format(peer) + " source=" + IpLiteral.format(source) + " advertise="
                            + advertised,
                    "set bind to the advertised address instead of the wildcard address");
        }
    }

    /** Asks the routing table. Connecting a datagram socket sends nothing. */
    private static InetAddress sourceTowardsOrNull(final InetSocketAddress peer) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(peer);
            return socket.getLocalAddress().isAnyLocalAddress() ? null : socket.getLocalAddress();
        } catch (final SocketException e) {
            return null;
        }
    }
}
