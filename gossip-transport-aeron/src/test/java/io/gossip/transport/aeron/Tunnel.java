package io.gossip.transport.aeron;

import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.gossip.NodeAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayDeque;
import java.util.Deque;

/** Relays datagrams between one sender and one receiver on the test's thread, and silently drops long ones. */
final class Tunnel implements AutoCloseable {
    /** Frames that control a stream are not longer than this. */
    private static final int MAX_CONTROL_LENGTH = 64;

    private final DatagramChannel channel = DatagramChannel.open();
    private final ByteBuffer datagram = ByteBuffer.allocate(8_192);
    private final InetSocketAddress receiver;
    private final int maxLength;
    private final Deque<ByteBuffer> held = new ArrayDeque<>();
    private boolean isHolding;
    private SocketAddress sender;
    private int dataDatagrams;
    private int dropped;
    private int receiverWindow;

    Tunnel(final NodeAddress receiver, final int maxLength) throws IOException {
        this.receiver = new InetSocketAddress(receiver.host(), receiver.port());
        this.maxLength = maxLength;
        channel.bind(new InetSocketAddress(receiver.host(), 0)).configureBlocking(false);
    }

    NodeAddress entrance() {
        return new NodeAddress(receiver.getHostString(), channel.socket().getLocalPort());
    }

    void relay() {
        try {
            for (SocketAddress from = channel.receive(datagram.clear());
                    from != null;
                    from = channel.receive(datagram.clear())) {
                datagram.flip();
                if (from.equals(receiver)) {
                    final StatusMessageFlyweight status = new StatusMessageFlyweight(datagram);
                    if (status.headerType() == HeaderFlyweight.HDR_TYPE_SM) {
                        receiverWindow = status.receiverWindowLength();
                    }
                    channel.send(datagram, sender);
                } else if (datagram.remaining() > maxLength) {
                    dropped++;
                } else if (isHolding && datagram.remaining() > MAX_CONTROL_LENGTH) {
                    held.push(ByteBuffer.allocate(datagram.remaining())
                            .put(datagram)
                            .flip());
                } else {
                    sender = from;
                    dataDatagrams += datagram.remaining() > MAX_CONTROL_LENGTH ? 1 : 0;
                    channel.send(datagram, receiver);
                }
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Relays only control frames and holds back data. Returns whether it holds the given number of bytes. */
    boolean tryHold(final int length) {
        isHolding = true;
        relay();
        isHolding = false;
        return held.stream().mapToInt(ByteBuffer::remaining).sum() >= length;
    }

    /** Delivers the held datagrams in reverse order. */
    void release() throws IOException {
        while (!held.isEmpty()) {
            channel.send(held.pop(), receiver);
        }
    }

    int dataDatagrams() {
        return dataDatagrams;
    }

    /** Returns the window in the receiver's latest status message. */
    int receiverWindow() {
        return receiverWindow;
    }

    int dropped() {
        return dropped;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
