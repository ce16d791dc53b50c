package io.gossip.bench.baseline;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.locks.LockSupport;

/**
 * Passes a number over the loopback interface with plain sockets. Like a write to the store, it takes two wake-ups: the caller wakes a
 * sending thread, and the datagram wakes a receiving thread, which makes the number readable.
 */
public final class DatagramHandOff implements AutoCloseable {
    private final DatagramChannel sender = DatagramChannel.open();
    private final DatagramChannel receiver = DatagramChannel.open();
    private final ByteBuffer out = ByteBuffer.allocateDirect(Long.BYTES);
    private final SocketAddress destination;
    private final Thread sendingThread = new Thread(this::forward, "datagram-sender");
    private volatile long offered;
    private volatile long received;

    /**
     * Opens both sockets and starts both threads.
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
        sendingThread.setDaemon(true);
        sendingThread.start();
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

    private void forward() {
        long sent = 0;
        try {
            while (sender.isOpen()) {
                if (offered == sent) {
                    LockSupport.park();
                } else {
                    sent = offered;
                    sender.send(out.clear().putLong(0, sent), destination);
                }
            }
        } catch (final ClosedChannelException e) {
            // The benchmark has ended.
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Hands a number to the sending thread. It replaces a number that has not been sent yet. */
    public void send(final long value) {
        offered = value;
        LockSupport.unpark(sendingThread);
    }

    /** {@return the last number that has arrived} */
    public long received() {
        return received;
    }

    @Override
    public void close() throws IOException {
        sender.close();
        receiver.close();
        LockSupport.unpark(sendingThread);
    }
}
