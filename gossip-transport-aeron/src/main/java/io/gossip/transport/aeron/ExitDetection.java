package io.gossip.transport.aeron;

import io.gossip.core.net.tcp.OpenSockets;
import io.gossip.core.net.tcp.PeerWatcher;

/**
 * The TCP side of the transport. Aeron does not report that a peer's process has exited, but the peer's operating system closes and
 * refuses TCP connections at once.
 *
 * @param sockets the node's selector and TCP sockets
 * @param watcher connects to peers
 * @param listener accepts the connections of peers
 */
record ExitDetection(OpenSockets sockets, PeerWatcher watcher, ProbeListener listener) {
    void runTimers(final long nowNs) {
        watcher.runTimers(nowNs);
        listener.runTimers(nowNs);
    }
}
