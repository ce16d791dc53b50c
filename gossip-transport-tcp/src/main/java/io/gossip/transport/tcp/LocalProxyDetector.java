package io.gossip.transport.tcp;

import io.gossip.NodeAddress;
import io.gossip.spi.address.BindAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Finds the members whose traffic passes a proxy on this machine, such as the sidecar of a service mesh. The redirection of an outgoing
 * connection is invisible to its socket, so the evidence is an incoming one: it comes from this machine, although its sender's address
 * belongs to another.
 *
 * <p>The verdict applies to one member and follows its latest frame, so a tunnel says nothing about the other members. It outlasts the
 * connection and the membership, because it is needed when the proxy has ended and the member seems to have failed. Not thread-safe.
 */
final class LocalProxyDetector {
    private final int capacity;
    private final InetSocketAddress bound;
    private final Function<NodeAddress, InetSocketAddress> resolver;

    /** The members whose latest frame came from this machine. The one that has been silent for longest is first. */
    private final Map<NodeAddress, Boolean> localSenders = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * Creates a detector that remembers at most {@code capacity} members.
     *
     * @param bound the address at which this node listens
     * @param resolver returns the address that is in use for a member, or null, without blocking
     */
    LocalProxyDetector(
            final int capacity,
            final InetSocketAddress bound,
            final Function<NodeAddress, InetSocketAddress> resolver) {
        this.capacity = capacity;
        this.bound = bound;
        this.resolver = resolver;
    }

    /** Notes the origin of a member's packet or heartbeat. Allocates only if that has changed. */
    void onFrame(final NodeAddress member, final boolean isFromThisMachine) {
        if (!isFromThisMachine) {
            localSenders.remove(member);
        } else if (localSenders.put(member, true) == null && localSenders.size() > capacity) {
            localSenders.remove(localSenders.keySet().iterator().next());
        }
    }

    /** Returns whether a member runs on another machine, and has last reached this node through a proxy on this one. */
    boolean isProxied(final NodeAddress member, final NodeAddress self) {
        final InetSocketAddress address = localSenders.containsKey(member) ? resolver.apply(member) : null;
        return address != null && !BindAddress.isLocal(address.getAddress()) && !isForwarded(self);
    }

    /**
     * Returns whether this node advertises an address at which it does not listen. NAT or a port forwarder then explains the local
     * connections, and is assumed to carry no outgoing ones. The node of a transparent sidecar listens at its advertised address.
     */
    private boolean isForwarded(final NodeAddress self) {
        if (self.port() != bound.getPort()) {
            return true;
        }
        final InetSocketAddress advertised = resolver.apply(self);
        if (advertised == null) {
            return false;
        }
        return bound.getAddress().isAnyLocalAddress()
                ? !BindAddress.isLocal(advertised.getAddress())
                : !bound.getAddress().equals(advertised.getAddress());
    }
}
