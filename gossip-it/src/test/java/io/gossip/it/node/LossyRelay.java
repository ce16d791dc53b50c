package io.gossip.it.node;

import io.gossip.NodeAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Stands in front of nodes on the loopback address as a NAT does, and drops a percentage of the datagrams in both directions. It does not
 * forward TCP, so the TCP port of each advertised address is closed. It needs no privileges.
 */
public final class LossyRelay implements AutoCloseable {
    private static final String HOST = "127.0.0.1";

    private final int percent;
    private final Selector selector = Selector.open();
    private final Thread thread = new Thread(this::run, "lossy-relay");
    private final Random random = new Random(1);
    private final ByteBuffer datagram = ByteBuffer.allocateDirect(65_536);
    private final AtomicLong dropped = new AtomicLong();
    private volatile boolean isClosed;

    /** An advertised address: the node behind it, and a socket towards that node for each sender. */
    private record Front(SocketAddress node, Map<SocketAddress, DatagramChannel> backs) {}

    /** The way back from a node to one sender. */
    private record Back(DatagramChannel front, SocketAddress sender) {}

    /** Starts a relay that drops this percentage of datagrams. */
    public LossyRelay(final int percent) throws IOException {
        this.percent = percent;
        thread.setDaemon(true);
        thread.start();
    }

    /** Launches a node that other nodes reach only through this relay. */
    public RemoteNode launch(
            final RemoteCluster cluster, final String id, final String classPath, final List<String> jvmFlags) {
        try {
            final SocketAddress node;
            try (DatagramChannel free = bound()) {
                node = free.getLocalAddress();
            }
            final DatagramChannel front = register(new Front(node, new HashMap<>()));
            selector.wakeup();
            final List<String> flags = new ArrayList<>(jvmFlags);
            flags.add(NodeProcess.advertiseFlag(addressOf(front.getLocalAddress())));
            return cluster.launch(cluster.settings(id).withBind(addressOf(node)), classPath, List.of(), flags);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns how many datagrams have been dropped. */
    public long dropped() {
        return dropped.get();
    }

    private static NodeAddress addressOf(final SocketAddress address) {
        return new NodeAddress(HOST, ((InetSocketAddress) address).getPort());
    }

    private static DatagramChannel bound() throws IOException {
        return DatagramChannel.open(StandardProtocolFamily.INET)
                .bind(new InetSocketAddress(InetAddress.getAllByName(HOST)[0], 0));
    }

    private DatagramChannel register(final Object attachment) throws IOException {
        final DatagramChannel channel = bound();
        channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, attachment);
        return channel;
    }

    private void run() {
        try {
            while (!isClosed) {
                selector.select();
                for (final SelectionKey key : selector.selectedKeys()) {
                    forward((DatagramChannel) key.channel(), key.attachment());
                }
                selector.selectedKeys().clear();
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void forward(final DatagramChannel channel, final Object attachment) throws IOException {
        final SocketAddress sender = channel.receive(datagram.clear());
        if (sender == null) {
            return;
        }
        if (random.nextInt(100) < percent) {
            dropped.incrementAndGet();
        } else if (attachment instanceof final Back back) {
            back.front().send(datagram.flip(), back.sender());
        } else if (attachment instanceof final Front front) {
            if (!front.backs().containsKey(sender)) {
                front.backs().put(sender, register(new Back(channel, sender)));
            }
            front.backs().get(sender).send(datagram.flip(), front.node());
        }
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        selector.wakeup();
        try {
            thread.join();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        for (final SelectionKey key : selector.keys()) {
            key.channel().close();
        }
        selector.close();
    }
}
