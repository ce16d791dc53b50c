package io.gossip.bench.ping;

import io.gossip.NodeAddress;
import io.gossip.spi.NioBuffer;
import io.gossip.transport.udp.UdpTransportConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.BusySpinIdleStrategy;

/** A datagram channel for any number of peers, as little as one needs of it; a selector where it waits. */
final class ChannelEnd implements PingEnd {
    private static final int LONGEST = 2_048;
    private static final long WAIT_MS = 100;
    private static final int RECEIVE_BUFFER_LENGTH = UdpTransportConfig.builder(new NodeAddress(PingVariant.HOST, 0))
            .build()
            .receiveBufferLength();

    private final DatagramChannel channel;
    /** Null when it spins. */
    private final Selector selector;

    private final ByteBuffer outgoing = ByteBuffer.allocateDirect(LONGEST);
    private final ByteBuffer incoming = ByteBuffer.allocateDirect(LONGEST);
    private final DirectBuffer received = NioBuffer.wrapping(incoming);
    private final Consumer<SelectionKey> nothing = key -> {};
    private InetSocketAddress peer;
    private boolean hasSent;

    ChannelEnd(final boolean isSpinning) throws IOException {
        // The protocol family and the receive buffer are the same as the UDP transport's.
        channel = DatagramChannel.open(StandardProtocolFamily.INET);
        channel.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER_LENGTH);
        channel.bind(new InetSocketAddress(InetAddress.getByName(PingVariant.HOST), 0));
        channel.configureBlocking(false);
        selector = isSpinning ? null : Selector.open();
        if (selector != null) {
            channel.register(selector, SelectionKey.OP_READ);
        }
    }

    @Override
    public int port() {
        return channel.socket().getLocalPort();
    }

    @Override
    public void connect(final int port) {
        peer = new InetSocketAddress(PingVariant.HOST, port);
    }

    @Override
    public boolean trySend(final DirectBuffer buffer, final int offset, final int length) {
        hasSent = true;
        outgoing.clear();
        buffer.getBytes(offset, outgoing, 0, length);
        outgoing.limit(length);
        try {
            return channel.send(outgoing, peer) == length;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Drains a stream, so that one select serves many packets. Stops after a packet that follows or causes a send, because in a
     * ping-pong a further receive would find nothing and add a system call to the round trip. An end that spins has no select to save.
     */
    @Override
    public int poll(final Handler handler) {
        final int limit = selector == null ? 1 : GossipEnd.POLL_LIMIT;
        int count = 0;
        while (count < limit && tryReceive()) {
            handler.onPacket(received, 0, incoming.position());
            count++;
            if (hasSent) {
                hasSent = false;
                break;
            }
        }
        return count;
    }

    private boolean tryReceive() {
        incoming.clear();
        try {
            return channel.receive(incoming) != null;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** With a selector it waits after every poll, as the transport does. */
    @Override
    public void idle(final boolean hasWorked) {
        if (selector == null) {
            BusySpinIdleStrategy.INSTANCE.idle(hasWorked ? 1 : 0);
            return;
        }
        try {
            selector.select(nothing, WAIT_MS);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
            if (selector != null) {
                selector.close();
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
