package io.gossip.transport.aeron;

import io.gossip.NodeAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The TCP ports on which peers accept connect probes. A node announces its port in the reserved value of each Aeron frame: {@code MAGIC}
 * in the upper 48 bits, and the port, or 0 for none, in the lower 16. Any other value means the port of the node's address. Not
 * thread-safe.
 */
final class ProbePorts {
    /** The announcement of a node whose TCP port has the number of its UDP port. */
    static final long SAME_PORT = 0;

    static final int UNKNOWN = -1;
    /** How long a port is still used after a refusal. That is enough to confirm an exit; a restarted peer has another port. */
    static final long REFUSED_TTL_NS = TimeUnit.SECONDS.toNanos(3);

    private static final long MAGIC = 0x676F_7373_6970_0000L;
    private static final long PORT_MASK = 0xFFFF;
    private static final int CAPACITY = 16_384;

    private final Map<NodeAddress, Peer> peers = new LinkedHashMap<>(16, 0.75f, true);

    private static final class Peer {
        int port = UNKNOWN;
        long expiresNs = Long.MAX_VALUE;
    }

    static long announcementOf(final int port) {
        return MAGIC | port;
    }

    /** Records the reserved value of a frame, and returns whether the peer's port has changed. */
    boolean update(final NodeAddress address, final long announcement) {
        final Peer peer = peers.computeIfAbsent(address, absent -> new Peer());
        if (peers.size() > CAPACITY) {
            peers.remove(peers.keySet().iterator().next());
        }
        final int previous = peer.port;
        peer.port = (announcement & ~PORT_MASK) == MAGIC ? (int) (announcement & PORT_MASK) : address.port();
        peer.expiresNs = Long.MAX_VALUE;
        return peer.port != previous;
    }

    void onRefused(final NodeAddress address, final long nowNs) {
        final Peer peer = peers.get(address);
        if (peer != null) {
            peer.expiresNs = Math.min(peer.expiresNs, nowNs + REFUSED_TTL_NS);
        }
    }

    /** Returns the peer's port, 0 if it has none, or {@link #UNKNOWN}. */
    int portOf(final NodeAddress address, final long nowNs) {
        final Peer peer = peers.get(address);
        return peer == null || nowNs >= peer.expiresNs ? UNKNOWN : peer.port;
    }
}
