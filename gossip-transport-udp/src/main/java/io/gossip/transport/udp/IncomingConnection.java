package io.gossip.transport.udp;

import io.gossip.NodeAddress;
import io.gossip.core.net.tcp.ReadyListener;
import io.gossip.spi.Lane;
import io.gossip.spi.PacketHandler;
import io.gossip.transport.udp.frame.FrameReader;
import io.gossip.transport.udp.frame.FrameVerdict;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;

/**
 * One connection from a peer, or from whoever found the port. It is read only while no complete message waits in it: what
 * the driver does not take stays with the sender. Driving thread only.
 */
final class IncomingConnection implements ReadyListener {
    /** How long a connection keeps its place without sending, and how long a retiring one waits for the peer's close. */
    static final long GRACE_NS = 1_000_000_000L;

    private static final int IDLE_TIMEOUTS = 2;
    /** Only a machine that is gone without a word leaves one behind; the others end their own. */
    private static final int WATCH_TIMEOUTS = 200;

    private final IncomingConnections owner;
    private final ReliableParts parts;
    private final SocketChannel channel;
    private final NodeAddress source;
    private final FrameReader reader;
    private boolean isWaiting;
    private boolean isEnded;
    private boolean isTrusted;
    private boolean isRetiring;
    private long sinceNs;
    private long activeNs;

    IncomingConnection(
            final IncomingConnections owner,
            final ReliableParts parts,
            final SocketChannel channel,
            final NodeAddress source) {
        this.owner = owner;
        this.parts = parts;
        this.channel = channel;
        this.source = source;
        this.reader = new FrameReader(parts.memory(), parts.config().maxLength());
    }

    /** Starts the timeouts, and reads what has arrived while the connection waited for a place. */
    void begin(final long nowNs) {
        sinceNs = nowNs;
        activeNs = nowNs;
        owner.onIncomplete(this);
        tryRead(nowNs);
    }

    SocketChannel channel() {
        return channel;
    }

    /** @return whether a complete message waits to be polled */
    boolean isWaiting() {
        return isWaiting;
    }

    /** @return whether it has ever brought a message */
    boolean isTrusted() {
        return isTrusted;
    }

    /** @return whether the peer holds it only to see it end: it speaks the protocol, and has no message */
    boolean isWatch() {
        return !isTrusted && !reader.isWithinFrame();
    }

    /** Returns whether it has not even sent the preamble. */
    boolean isSilent() {
        return !reader.hasPreamble();
    }

    /** Returns when it got its place, or when bytes last arrived. */
    long activeNs() {
        return activeNs;
    }

    boolean isRetiring() {
        return isRetiring;
    }

    /** Asks the peer to close the connection, by closing the unused direction. Messages in flight are still read. */
    void retire(final long nowNs) {
        isRetiring = true;
        sinceNs = nowNs;
        try {
            channel.shutdownOutput();
            owner.onIncomplete(this);
        } catch (final IOException e) {
            owner.end(this, UdpCounter.CONNECTIONS_FAILED);
        }
    }

    /** @return when it is to be ended; bytes alone do not put it off, whole messages do */
    long deadlineNs() {
        if (reader.isWithinFrame()) {
            return sinceNs + parts.config().frameTimeout().toNanos();
        }
        if (isRetiring) {
            return sinceNs + GRACE_NS;
        }
        return sinceNs
                + (isTrusted ? IDLE_TIMEOUTS : WATCH_TIMEOUTS)
                        * parts.config().idleTimeout().toNanos();
    }

    boolean isWithinFrame() {
        return reader.isWithinFrame();
    }

    @Override
    public void onReady(final int operations, final long nowNs) {
        if ((operations & SelectionKey.OP_READ) != 0) {
            tryRead(nowNs);
        }
    }

    /** Reads once, and returns whether bytes or the end of the connection had arrived. */
    boolean tryRead(final long nowNs) {
        if (isEnded || isWaiting) {
            return false;
        }
        final boolean isFirstOfFrame = !reader.isWithinFrame();
        final ByteBuffer staging = parts.staging().clear();
        final int count = read(staging);
        if (count <= 0) {
            return count < 0;
        }
        activeNs = nowNs;
        if (isFirstOfFrame) {
            sinceNs = nowNs;
        }
        if (reader.tryAdd(staging.flip())) {
            judge();
        } else {
            owner.end(this, UdpCounter.FRAMES_OUT_OF_MEMORY);
        }
        return true;
    }

    /** @return bytes read; -1 when the connection is over, and ended */
    private int read(final ByteBuffer staging) {
        try {
            final int count = channel.read(staging);
            if (count < 0) {
                owner.end(this, null);
            }
            return count;
        } catch (final IOException e) {
            owner.end(this, UdpCounter.CONNECTIONS_FAILED);
            return -1;
        }
    }

    private void judge() {
        final FrameVerdict verdict = reader.verdict();
        isWaiting = verdict == FrameVerdict.COMPLETE;
        switch (verdict) {
            case COMPLETE -> owner.onComplete(this);
            case STRANGER -> owner.end(this, UdpCounter.STRANGERS_REFUSED);
            case TOO_LONG -> owner.end(this, UdpCounter.FRAMES_TOO_LONG);
            case INCOMPLETE -> owner.onIncomplete(this);
        }
    }

    /** Hands over the message that waits, and looks whether there is another. */
    void handOver(final PacketHandler handler, final long nowNs) {
        isTrusted = true;
        sinceNs = nowNs;
        parts.counters().add(UdpCounter.MESSAGES_RECEIVED, UdpCounter.MESSAGE_BYTES_RECEIVED, reader.length());
        try {
            handler.onPacket(Lane.RELIABLE, source, reader.buffer(), reader.offset(), reader.length());
        } finally {
            reader.removeFrame();
            judge();
        }
    }

    void end() {
        isEnded = true;
        reader.release();
    }
}
