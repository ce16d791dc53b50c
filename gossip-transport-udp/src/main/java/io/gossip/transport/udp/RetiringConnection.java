package io.gossip.transport.udp;

import io.gossip.NodeAddress;
import io.gossip.core.net.frame.FrameDescriptor;
import io.gossip.core.net.frame.FrameReader;
import io.gossip.core.net.stream.ConnectionParts;
import io.gossip.core.net.stream.IncomingConnection;
import io.gossip.core.net.stream.SocketCounter;
import io.gossip.spi.PacketHandler;
import java.io.IOException;
import java.nio.channels.SocketChannel;

/** An incoming connection of the reliable lane, which this node can ask the peer to close. Driving thread only. */
final class RetiringConnection extends IncomingConnection {
    /** How long a connection keeps its place without sending, and how long a retiring one waits for the peer's close. */
    static final long GRACE_NS = 1_000_000_000L;

    private final RetiringConnections owner;
    private boolean isTrusted;
    private boolean isRetiring;

    RetiringConnection(
            final RetiringConnections owner,
            final ConnectionParts parts,
            final SocketChannel channel,
            final NodeAddress remote) {
        super(owner, parts, channel, remote, FrameDescriptor.PREAMBLE);
        this.owner = owner;
    }

    /** Returns whether it has ever brought a message. */
    boolean isTrusted() {
        return isTrusted;
    }

    @Override
    protected boolean isWatch() {
        return !isTrusted && !isWithinFrame();
    }

    boolean isRetiring() {
        return isRetiring;
    }

    /** Asks the peer to close the connection, by closing the unused direction. Messages in flight are still read. */
    void retire(final long nowNs) {
        isRetiring = true;
        try {
            channel.shutdownOutput();
            restartTimeout(nowNs);
        } catch (final IOException e) {
            owner.end(this, SocketCounter.CONNECTIONS_FAILED);
        }
    }

    @Override
    protected long idleTimeoutNs() {
        return isRetiring ? GRACE_NS : super.idleTimeoutNs();
    }

    @Override
    protected boolean onFrame(final FrameReader frame, final PacketHandler handler) {
        isTrusted = true;
        deliver(handler, remote(), 0);
        return true;
    }
}
