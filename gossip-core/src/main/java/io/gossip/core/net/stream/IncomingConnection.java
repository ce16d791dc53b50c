package io.gossip.core.net.stream;

import io.gossip.NodeAddress;
import io.gossip.core.net.frame.FrameReader;
import io.gossip.core.net.frame.FrameVerdict;
import io.gossip.core.net.tcp.ReadyListener;
import io.gossip.spi.PacketHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;

/**
 * Reads the frames of one accepted connection, which any host may have opened. It reads only while no complete frame waits to be polled,
 * so a node that polls slowly applies back pressure to the sender. A subclass interprets the frames.
 */
public abstract class IncomingConnection implements ReadyListener {
    private static final int IDLE_TIMEOUTS = 2;
    /** Peers close their own watches, so this timeout only removes those of machines that have vanished. */
    private static final int WATCH_TIMEOUTS = 200;

    protected final SocketChannel channel;
    private final IncomingConnections<?> owner;
    private final NodeAddress remote;
    private ConnectionParts parts;
    private FrameReader reader;
    private SelectionKey key;
    private boolean isWaiting;
    private boolean isEnded;
    private long sinceNs;
    private long activeNs;
    /** The bytes that may still be read before the next select. */
    private int readQuota;

    /** Creates a connection that must begin with the given preamble. */
    protected IncomingConnection(
            final IncomingConnections<?> owner,
            final ConnectionParts parts,
            final SocketChannel channel,
            final NodeAddress remote,
            final long preamble) {
        this.owner = owner;
        this.parts = parts;
        this.channel = channel;
        this.remote = remote;
        this.reader = new FrameReader(parts.memory(), parts.limits().maxLength(), preamble);
    }

    /** Handles a complete frame, and returns whether it has passed it to the handler. */
    protected abstract boolean onFrame(FrameReader frame, PacketHandler handler);

    /** Returns whether the peer holds this connection only to see it end. */
    protected abstract boolean isWatch();

    /** Returns how long the connection may stay without a frame. */
    protected long idleTimeoutNs() {
        return (isWatch() ? WATCH_TIMEOUTS : IDLE_TIMEOUTS)
                * parts.limits().idleTimeout().toNanos();
    }

    /** Returns how many more bytes the reader may take now. If none, the connection has been paused or ended. */
    protected int readLimit(final FrameReader frame) {
        return Integer.MAX_VALUE;
    }

    /** Starts the timeouts, and reads what has arrived while the connection waited to be admitted. */
    final void begin(final SelectionKey registered, final long nowNs) {
        key = registered;
        activeNs = nowNs;
        restartTimeout(nowNs);
        tryRead(nowNs);
    }

    protected final void setInterest(final int operations) {
        key.interestOps(operations);
    }

    protected final void restartTimeout(final long nowNs) {
        sinceNs = nowNs;
        owner.onIncomplete(this);
    }

    /** Returns the address of the socket's far end. */
    public final NodeAddress remote() {
        return remote;
    }

    /** Returns whether a complete frame waits to be polled. */
    public final boolean isWaiting() {
        return isWaiting;
    }

    /** Returns whether the preamble is still incomplete. */
    public final boolean isSilent() {
        return !reader.hasPreamble();
    }

    /** Returns whether a frame or the preamble has begun to arrive, or the preamble is still to come. */
    public final boolean isWithinFrame() {
        return reader.isWithinFrame();
    }

    /** Returns when it was admitted, or when bytes last arrived. */
    public final long activeNs() {
        return activeNs;
    }

    /** Returns when the incomplete frame began, or when the connection was admitted if that frame is its first. */
    public final long frameSinceNs() {
        return sinceNs;
    }

    /** Returns when it times out. Only a complete frame extends that time, so a peer cannot hold memory by sending single bytes. */
    public long deadlineNs() {
        return sinceNs + (reader.isWithinFrame() ? parts.limits().frameTimeout().toNanos() : idleTimeoutNs());
    }

    @Override
    public final void onReady(final int operations, final long nowNs) {
        if ((operations & SelectionKey.OP_READ) != 0) {
            tryRead(nowNs);
        }
    }

    /** Reads at most one staging buffer, and returns whether bytes or the end of the connection had arrived. */
    public final boolean tryRead(final long nowNs) {
        if (isWaiting) {
            return false;
        }
        readQuota = parts.staging().capacity();
        return continueReading(nowNs);
    }

    private boolean continueReading(final long nowNs) {
        final int limit = isEnded || isWaiting || readQuota == 0 ? 0 : Math.min(readQuota, readLimit(reader));
        if (limit == 0) {
            return false;
        }
        final ByteBuffer staging = parts.staging().clear().limit(limit);
        final int count = read(staging);
        readQuota = count == limit ? readQuota - count : 0;
        if (count <= 0) {
            return count < 0;
        }
        activeNs = nowNs;
        if (!reader.isWithinFrame()) {
            sinceNs = nowNs;
        }
        if (reader.tryAdd(staging.flip())) {
            judge();
            continueReading(nowNs);
        } else {
            owner.end(this, SocketCounter.FRAMES_OUT_OF_MEMORY);
        }
        return true;
    }

    /** Returns the number of bytes read, or -1 if the connection has ended. */
    private int read(final ByteBuffer staging) {
        try {
            final int count = channel.read(staging);
            if (count < 0) {
                owner.end(this, null);
            }
            return count;
        } catch (final IOException e) {
            owner.end(this, SocketCounter.CONNECTIONS_FAILED);
            return -1;
        }
    }

    private void judge() {
        final FrameVerdict verdict = reader.verdict();
        isWaiting = verdict == FrameVerdict.COMPLETE;
        switch (verdict) {
            case COMPLETE -> owner.onComplete(this);
            case STRANGER -> owner.end(this, SocketCounter.STRANGERS_REFUSED);
            case TOO_LONG -> owner.end(this, SocketCounter.FRAMES_TOO_LONG);
            case INCOMPLETE -> owner.onIncomplete(this);
        }
    }

    /** Handles the waiting frame, and returns whether the handler has received it. */
    final boolean handOver(final PacketHandler handler, final long nowNs) {
        final FrameReader frame = reader;
        sinceNs = nowNs;
        try {
            return onFrame(frame, handler);
        } finally {
            if (!isEnded) {
                if (reader == frame) {
                    frame.removeFrame();
                }
                judge();
                continueReading(nowNs);
            }
        }
    }

    /** Counts the current frame and passes it to the handler, without its first {@code skipped} bytes. For {@link #onFrame}. */
    protected final void deliver(final PacketHandler handler, final NodeAddress source, final int skipped) {
        final int length = reader.length() - skipped;
        final boolean isReliable = parts.isReliable();
        parts.counters().increment(isReliable ? SocketCounter.MESSAGES_RECEIVED : SocketCounter.PACKETS_RECEIVED);
        parts.counters()
                .add(isReliable ? SocketCounter.MESSAGE_BYTES_RECEIVED : SocketCounter.PACKET_BYTES_RECEIVED, length);
        handler.onPacket(parts.limits().lane(), source, reader.buffer(), reader.offset() + skipped, length);
    }

    /** Drops all bytes that have been read, and reads further frames within other limits. For {@link #onFrame}. */
    protected final void continueWith(final ConnectionParts next) {
        reader.release();
        parts = next;
        reader = FrameReader.afterPreamble(next.memory(), next.limits().maxLength());
    }

    /** Releases the memory of a connection that has been closed. */
    protected void onEnded() {
        isEnded = true;
        reader.release();
    }
}
