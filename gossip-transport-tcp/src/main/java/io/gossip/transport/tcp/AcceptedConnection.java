package io.gossip.transport.tcp;

import io.gossip.NodeAddress;
import io.gossip.core.net.frame.FrameDescriptor;
import io.gossip.core.net.frame.FrameReader;
import io.gossip.core.net.stream.ConnectionParts;
import io.gossip.core.net.stream.IncomingConnection;
import io.gossip.core.net.stream.SocketCounter;
import io.gossip.spi.PacketHandler;
import io.gossip.transport.tcp.Greeting.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** An incoming connection. It answers the greeting and the heartbeats, and writes nothing else. */
final class AcceptedConnection extends IncomingConnection {
    private final AcceptedConnections owner;
    private final ByteBuffer staging;
    private Greeting greetingOrNull;

    AcceptedConnection(
            final AcceptedConnections owner,
            final ConnectionParts parts,
            final SocketChannel channel,
            final NodeAddress remote) {
        super(owner, parts, channel, remote, Greeting.PREAMBLE);
        this.owner = owner;
        this.staging = parts.staging();
    }

    /** Returns the greeting, or null until it has been accepted. */
    Greeting greetingOrNull() {
        return greetingOrNull;
    }

    @Override
    protected boolean isWatch() {
        return greetingOrNull != null && greetingOrNull.kind() == Kind.WATCH;
    }

    @Override
    protected boolean onFrame(final FrameReader frame, final PacketHandler handler) {
        if (greetingOrNull == null) {
            onGreeting(frame);
        } else if (isWatch()) {
            owner.end(this, SocketCounter.STRANGERS_REFUSED);
        } else if (greetingOrNull.kind() == Kind.PACKETS && frame.length() == 0) {
            reply(staging.clear().put((byte) 0));
        } else {
            owner.onDelivery(this);
            deliver(
                    handler,
                    greetingOrNull.sender(),
                    greetingOrNull.kind() == Kind.PACKETS ? PacketConnection.PREFIX_LENGTH : 0);
            return true;
        }
        return false;
    }

    private void onGreeting(final FrameReader frame) {
        final Greeting greeting = Greeting.decodeOrNull(frame.buffer(), frame.offset(), frame.length());
        frame.removeFrame();
        // A node sends nothing more until it has received the answer.
        if (greeting == null || frame.isWithinFrame()) {
            owner.end(this, SocketCounter.STRANGERS_REFUSED);
        } else if (!owner.tryAssign(this, greeting.kind())) {
            owner.end(this, SocketCounter.CONNECTIONS_REFUSED);
        } else {
            greetingOrNull = greeting;
            continueWith(owner.partsOf(greeting.kind()));
            reply(FrameDescriptor.putPreamble(staging.clear(), Greeting.PREAMBLE));
        }
    }

    /** Writes the bytes before the buffer's position. A peer that has let the socket fill with acks is not a node. */
    private void reply(final ByteBuffer bytes) {
        try {
            channel.write(bytes.flip());
            if (bytes.hasRemaining()) {
                owner.end(this, SocketCounter.STRANGERS_REFUSED);
            }
        } catch (final IOException e) {
            owner.end(this, SocketCounter.CONNECTIONS_FAILED);
        }
    }

    @Override
    protected void onEnded() {
        super.onEnded();
        owner.onEnded(this);
    }
}
