package io.gossip.transport.aeron;

import io.gossip.NodeAddress;
import io.gossip.core.net.address.AddressResolver;
import io.gossip.core.net.tcp.OpenSockets;
import io.gossip.core.net.tcp.PeerWatcher;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Detects the exit of a peer's process through TCP connections. Aeron does not report an exit, but the peer's operating system closes and
 * refuses connections at once. A peer's port is {@linkplain ProbePorts learned from its frames}. Not thread-safe.
 */
final class ExitDetection implements PeerWatcher.Ports {
    private static final int MAX_DEFERRED_PROBES = 4_096;

    private final OpenSockets sockets;
    private final PeerWatcher watcher;
    private final ProbeListener listener;
    private final ProbePorts ports = new ProbePorts();
    /** The peers to probe as soon as their port is known, the oldest request first. */
    private final Set<NodeAddress> deferredProbes = new LinkedHashSet<>();

    private long announcement = ProbePorts.announcementOf(0);

    ExitDetection(
            final OpenSockets sockets,
            final AddressResolver resolver,
            final InetAddress host,
            final AeronCounters counters) {
        this.sockets = sockets;
        this.listener = new ProbeListener(sockets, counters);
        this.watcher = new PeerWatcher(sockets, resolver, host, ProbeListener.greeting(), this);
    }

    /**
     * Starts to accept the connections of peers.
     *
     * @param udp the address of the node's UDP socket
     * @param port the TCP port, or 0 for any free one except the number of the UDP port
     */
    void listen(final InetSocketAddress udp, final int port) throws IOException {
        final int actual = listener.listen(new InetSocketAddress(udp.getAddress(), port), udp.getPort());
        announcement = actual == udp.getPort() ? ProbePorts.SAME_PORT : ProbePorts.announcementOf(actual);
    }

    /** Returns the reserved value for this node's frames. */
    long announcement() {
        return announcement;
    }

    void onAnnouncement(final NodeAddress peer, final long value, final long nowNs) {
        final int assumed = portOf(peer, nowNs);
        if (ports.update(peer, value) && portOf(peer, nowNs) != assumed) {
            watcher.onPortChanged(peer, nowNs);
        }
        if (deferredProbes.remove(peer)) {
            watcher.probe(peer, nowNs);
        }
    }

    void probe(final NodeAddress peer, final long nowNs) {
        if (portOf(peer, nowNs) != ProbePorts.UNKNOWN) {
            watcher.probe(peer, nowNs);
        } else if (deferredProbes.add(peer) && deferredProbes.size() > MAX_DEFERRED_PROBES) {
            deferredProbes.remove(deferredProbes.iterator().next());
        }
    }

    /** A node that listens on the number of its UDP port assumes the same of a peer that has sent it nothing yet. */
    @Override
    public int portOf(final NodeAddress peer, final long nowNs) {
        final int port = ports.portOf(peer, nowNs);
        return port == ProbePorts.UNKNOWN && announcement == ProbePorts.SAME_PORT ? peer.port() : port;
    }

    @Override
    public void onRefused(final NodeAddress peer, final long nowNs) {
        ports.onRefused(peer, nowNs);
    }

    PeerWatcher watcher() {
        return watcher;
    }

    void runTimers(final long nowNs) {
        watcher.runTimers(nowNs);
        listener.runTimers(nowNs);
    }

    /** Closes the node's selector and all TCP sockets. */
    void close() {
        sockets.close();
    }
}
