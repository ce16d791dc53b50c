package io.gossip.bench.sustained;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The baseline of bare sockets. As in this library, a writer wakes its node's thread, which sends the waiting writes to each peer in one
 * datagram. Nothing is acknowledged or retransmitted.
 */
final class SocketStore implements ReplicatedStore {
    private static final int MAX_PACKET_LENGTH = 1_400;

    /** A write is its index in the replica, followed by its value. */
    private static final int WRITE_LENGTH = Integer.BYTES + Long.BYTES;

    private final List<Node> nodes = new ArrayList<>();
    private volatile boolean isClosed;

    SocketStore(final int size) {
        try {
            for (int i = 0; i < size; i++) {
                nodes.add(new Node(size));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        nodes.forEach(node -> new Thread(node, "sockets-" + node.address).start());
    }

    @Override
    public void put(final int owner, final int key, final long value) {
        try {
            nodes.get(owner).put(owner * KEYS + key, value);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public long get(final int reader, final int owner, final int key) {
        return nodes.get(reader).replica.get(owner * KEYS + key);
    }

    @Override
    public void close() {
        isClosed = true;
        nodes.forEach(node -> node.selector.wakeup());
    }

    private final class Node implements Runnable {
        private final DatagramChannel channel = DatagramChannel.open();
        private final Selector selector = Selector.open();
        private final ByteBuffer received = ByteBuffer.allocateDirect(MAX_PACKET_LENGTH);
        /** Guarded by this node's monitor. */
        private final ByteBuffer unsent = ByteBuffer.allocateDirect(MAX_PACKET_LENGTH);

        private final AtomicLongArray replica;
        private final SocketAddress address;

        Node(final int size) throws IOException {
            replica = new AtomicLongArray(size * KEYS);
            address = channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .getLocalAddress();
            channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
        }

        void put(final int index, final long value) throws IOException {
            replica.set(index, value);
            synchronized (this) {
                if (unsent.remaining() < WRITE_LENGTH) {
                    send();
                }
                unsent.putInt(index).putLong(value);
            }
            selector.wakeup();
        }

        @Override
        public void run() {
            try (channel;
                    selector) {
                while (!isClosed) {
                    if (selector.select(key -> {}) > 0) {
                        receive();
                    }
                    send();
                }
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Reads until the socket is empty only under load, which saves a system call for a single write. */
        private void receive() throws IOException {
            do {
                channel.receive(received.clear());
                received.flip();
                while (received.remaining() >= WRITE_LENGTH) {
                    replica.lazySet(received.getInt(), received.getLong());
                }
            } while (received.limit() > WRITE_LENGTH);
        }

        private synchronized void send() throws IOException {
            unsent.flip();
            for (int i = 0; i < nodes.size() && unsent.limit() > 0; i++) {
                if (nodes.get(i) != this) {
                    channel.send(unsent.rewind(), nodes.get(i).address);
                }
            }
            unsent.clear();
        }
    }
}
