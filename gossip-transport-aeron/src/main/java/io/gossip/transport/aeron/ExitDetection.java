package io.gossip.transport.aeron;

import io.gossip.NodeAddress;
import io.gossip.NodeHealth.Problem;
import io.gossip.core.net.address.AddressResolver;
import io.gossip.core.net.tcp.OpenSockets;
import io.gossip.core.net.tcp.PeerWatcher;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Detects the exit of a peer's process through TCP connections. Aeron does not report an exit, but the peer's operating system closes and
 * refuses connections at once. A peer's port is {@linkplain ProbePorts learned from its frames}. Not thread-safe.
 */
final class ExitDetection implements PeerWatcher.Ports {
    static final String PROBLEM = "slow-exit-detection";

    private static final int MAX_DEFERRED_PROBES = 4_096;

    private final OpenSockets sockets;
    private final PeerWatcher watcher;
    private final ProbeListener listener;
    private final ProbePorts ports = new ProbePorts();
    private final BlockedPorts blockedPorts = new BlockedPorts();
    /** The peers to probe as soon as their port is known, the oldest request first. */
    private final Set<NodeAddress> deferredProbes = new LinkedHashSet<>();

    private long announcement = ProbePorts.announcementOf(0);
    /** Null if this node listens. */
    private Problem notListening;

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

    /** Records why this node has no TCP port, and what to do about it. */
    void onNotListening(final String cause, final String remedy) {
        notListening =
                new Problem(PROBLEM, "peers detect the exit of this process only by timeout, because " + cause, remedy);
    }

    /** Returns the reserved value for this node's frames. */
    long announcement() {
        return announcement;
    }

    void onAnnouncement(final NodeAddress peer, final long value, final long nowNs) {
        final int assumed = portOf(peer, nowNs);
        if (ports.update(peer, value) && portOf(peer, nowNs) != assumed) {
            blockedPorts.forget(peer);
            watcher.onPortChanged(peer, nowNs);
        }
        blockedPorts.onFrame(peer);
        if (deferredProbes.remove(peer)) {
            watcher.probe(peer, nowNs);
        }
    }

    void watch(final Set<NodeAddress> peers, final long nowNs) {
        blockedPorts.retain(peers);
        watcher.watch(peers, nowNs);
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

    @Override
    public void onWatchAttempt(final NodeAddress peer, final boolean isAccepted) {
        blockedPorts.onAttempt(peer, isAccepted);
    }

    void addProblemsTo(final List<Problem> problems) {
        if (notListening != null) {
            problems.add(notListening);
        }
        final List<NodeAddress> blocked = blockedPorts.blocked();
        if (!blocked.isEmpty()) {
            problems.add(new Problem(
                    PROBLEM,
                    "the exit of a peer is detected only by timeout, because its TCP port cannot be reached, peers="
                            + blocked,
                    "set the transport option tcpPort on all nodes to a port that the firewall admits for TCP;"
                            + " tcpPort=bind uses the number of the UDP port"));
        }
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
