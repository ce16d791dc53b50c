package io.gossip.bench.baseline;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;

/** Sends a number over the loopback interface to a thread that blocks in {@code receive} and then makes it readable. */
public final class DatagramHandOff implements AutoCloseable {
    private final DatagramChannel sender = DatagramChannel.open();
    private final DatagramChannel receiver = DatagramChannel.open();
    private final ByteBuffer out = ByteBuffer.allocateDirect(Long.BYTES);
    private final SocketAddress destination;
    private volatile long received;

    /**
     * Opens both sockets and starts the receiving thread.
     *
     * @throws IOException if a socket cannot be opened
     */
    public DatagramHandOff() throws IOException {
        final SocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        sender.bind(anyPort);
        destination = receiver.bind(anyPort).getLocalAddress();
        final Thread thread = new Thread(this::receive, "datagram-receiver");
        thread.setDaemon(true);
        thread.start();
    }

    private void receive() {
        final ByteBuffer in = ByteBuffer.allocateDirect(Long.BYTES);
        try {
            while (true) {
                receiver.receive(in.clear());
                received = in.getLong(0);
            }
        } catch (final ClosedChannelException e) {
            // The benchmark has ended.
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Sends a number. For one thread.
     *
     * @param value the number
     * @throws IOException if the socket fails
     */
    public void send(final long value) throws IOException {
        sender.send(out.clear().putLong(0, value), destination);
    }

    /** {@return the last number that has arrived} */
    public long received() {
        return received;
    }

    @Override
    public void close() throws IOException {
        sender.close();
        receiver.close();
    }
}
