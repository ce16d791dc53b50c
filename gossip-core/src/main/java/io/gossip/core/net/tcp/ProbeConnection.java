package io.gossip.core.net.tcp;

import io.gossip.NodeAddress;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;

/** A connection without payload: it is accepted or refused, and may be held open to detect its end. Not thread-safe. */
final class ProbeConnection implements ReadyListener {
    /**
     * The JDK throws the same exception for a refusal and for a timeout. A timeout takes at least one retransmit, which is a second
     * (RFC 6298, section 2), so only a faster failure counts as a refusal. Windows retries a refused connect for about two seconds, so a
     * node there detects the exit of a remote peer by its silence.
     */
    private static final long REFUSAL_NS = 1_000_000_000L;

    private final PeerWatcher owner;
    private final NodeAddress destination;
    private final SocketChannel channel;
    private final boolean isHeld;
    private final long beganNs;
    private final Handshake handshakeOrNull;
    private SelectionKey key;
    private boolean isConnected;
    private boolean isOpen;

    ProbeConnection(
            final PeerWatcher owner,
            final NodeAddress destination,
            final SocketChannel channel,
            final boolean isHeld,
            final Handshake handshakeOrNull,
            final long beganNs) {
        this.handshakeOrNull = handshakeOrNull;
        this.owner = owner;
        this.destination = destination;
        this.channel = channel;
        this.isHeld = isHeld;
        this.beganNs = beganNs;
    }

    NodeAddress destination() {
        return destination;
    }

    SocketChannel channel() {
        return channel;
    }

    boolean isHeld() {
        return isHeld;
    }

    /** Returns whether the peer has accepted the connection, and has completed the handshake if there is one. */
    boolean isOpen() {
        return isOpen;
    }

    long beganNs() {
        return beganNs;
    }

    /** Starts to connect. Some systems report the result at once. */
    void begin(
            final SelectionKey registered,
            final InetSocketAddress address,
            final InetSocketAddress localOrNull,
            final long nowNs) {
        key = registered;
        try {
            if (localOrNull != null) {
                channel.bind(localOrNull);
            }
            if (channel.connect(address)) {
                onConnected(nowNs);
            }
        } catch (final IOException e) {
            onFailure(e, nowNs);
        }
    }

    @Override
    public void onReady(final int operations, final long nowNs) {
        try {
            if (!isOpen && channel.finishConnect()) {
                onConnected(nowNs);
            } else if (isOpen && owner.hasEnded(channel)) {
                owner.onEnded(this, nowNs);
            }
        } catch (final IOException e) {
            onFailure(e, nowNs);
        }
    }

    private void onConnected(final long nowNs) throws IOException {
        isConnected = true;
        if (handshakeOrNull != null && !handshakeOrNull.tryComplete(channel)) {
            key.interestOps(SelectionKey.OP_READ);
            return;
        }
        isOpen = true;
        if (isHeld) {
            owner.hold(channel);
            key.interestOps(SelectionKey.OP_READ);
        }
        owner.onAccepted(this, nowNs - beganNs);
    }

    private void onFailure(final IOException cause, final long nowNs) {
        if (isOpen) {
            owner.onEnded(this, nowNs);
        } else {
            owner.onFailed(
                    this, !isConnected && cause instanceof ConnectException && nowNs - beganNs < REFUSAL_NS, nowNs);
        }
    }
}
