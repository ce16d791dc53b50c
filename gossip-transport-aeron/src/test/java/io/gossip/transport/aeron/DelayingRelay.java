package io.gossip.transport.aeron;

import io.aeron.protocol.DataHeaderFlyweight;
import io.gossip.NodeAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** A long link in front of one receiver, for any number of senders. It runs on the caller's thread. */
final class DelayingRelay implements AutoCloseable {
    static final long DELAY_NS = TimeUnit.MILLISECONDS.toNanos(25);

    private final DatagramChannel entrance = bind();
    private final Map<SocketAddress, DatagramChannel> exitsBySender = new HashMap<>();
    private final Queue<Datagram> inFlight = new ArrayDeque<>();
    private final ByteBuffer buffer = ByteBuffer.allocate(2_048);
    private SocketAddress receiver;
    private Predicate<DataHeaderFlyweight> isDropped = frame -> false;

    private record Datagram(long dueNs, DatagramChannel from, SocketAddress to, ByteBuffer content) {}

    private static DatagramChannel bind() {
        try {
            final DatagramChannel channel = DatagramChannel.open().setOption(StandardSocketOptions.SO_RCVBUF, 2 << 20);
            channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .configureBlocking(false);
            return channel;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the address that the receiver advertises. */
    NodeAddress entrance() {
        return new NodeAddress("127.0.0.1", entrance.socket().getLocalPort());
    }

    void leadTo(final int port) {
        receiver = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /** Drops the datagrams for the receiver whose first frame matches. */
    void drop(final Predicate<DataHeaderFlyweight> filter) {
        isDropped = filter;
    }

    void relay() {
        try {
            for (SocketAddress from = entrance.receive(buffer.clear());
                    from != null;
                    from = entrance.receive(buffer.clear())) {
                if (!isDropped.test(new DataHeaderFlyweight(buffer))) {
                    delay(exitsBySender.computeIfAbsent(from, sender -> bind()), receiver);
                }
            }
            for (final Map.Entry<SocketAddress, DatagramChannel> exit : exitsBySender.entrySet()) {
                while (exit.getValue().receive(buffer.clear()) != null) {
                    delay(entrance, exit.getKey());
                }
            }
            while (!inFlight.isEmpty() && inFlight.peek().dueNs() - System.nanoTime() <= 0) {
                final Datagram datagram = inFlight.remove();
                datagram.from().send(datagram.content(), datagram.to());
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void delay(final DatagramChannel from, final SocketAddress to) {
        final ByteBuffer copy = ByteBuffer.allocate(buffer.position()).put(buffer.flip());
        inFlight.add(new Datagram(System.nanoTime() + DELAY_NS, from, to, copy.flip()));
    }

    @Override
    public void close() throws IOException {
        entrance.close();
        for (final DatagramChannel exit : exitsBySender.values()) {
            exit.close();
        }
    }
}
