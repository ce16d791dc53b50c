package io.gossip.core.shell.seeds;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A name server (RFC 1035) on the loopback address that knows the SRV records of one name. */
public final class NameServer implements AutoCloseable {
    private static final int HEADER_LENGTH = 12;
    private static final int SRV = 33;
    private static final int IN = 1;
    private static final int ANSWER = 0x8180;
    private static final int NO_SUCH_NAME = 3;

    /** A target and its port. */
    public record Service(String target, int port) {}

    /** What is answered; nobody when empty. */
    final List<Service> services = new CopyOnWriteArrayList<>();

    private final String name;
    private final DatagramSocket socket;

    NameServer(final String name) throws IOException {
        this.name = name;
        this.socket = new DatagramSocket(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0));
        final Thread thread = new Thread(this::serve, "name-server");
        thread.setDaemon(true);
        thread.start();
    }

    String url() {
        return "dns://127.0.0.1:" + socket.getLocalPort();
    }

    private void serve() {
        try {
            while (true) {
                final DatagramPacket query = new DatagramPacket(new byte[512], 512);
                socket.receive(query);
                final byte[] answer = answer(query.getData());
                socket.send(new DatagramPacket(answer, answer.length, query.getSocketAddress()));
            }
        } catch (final IOException e) {
            // Closed.
        }
    }

    private byte[] answer(final byte[] query) {
        final StringBuilder asked = new StringBuilder();
        int at = HEADER_LENGTH;
        for (int length = query[at]; length > 0; length = query[at]) {
            asked.append(new String(query, at + 1, length, StandardCharsets.US_ASCII))
                    .append('.');
            at += 1 + length;
        }
        final int end = at + 5;
        final boolean isKnown = asked.toString().equalsIgnoreCase(name + ".") && query[at + 2] == SRV;
        final ByteBuffer answer = ByteBuffer.allocate(512).put(query, 0, end);
        answer.putShort(2, (short) (isKnown ? ANSWER : ANSWER | NO_SUCH_NAME));
        answer.putShort(6, (short) (isKnown ? services.size() : 0));
        answer.putShort(10, (short) 0);
        if (isKnown) {
            services.forEach(service -> put(service, answer));
        }
        return Arrays.copyOf(answer.array(), answer.position());
    }

    private static void put(final Service service, final ByteBuffer answer) {
        // The name is that of the question, to which these two bytes point.
        answer.putShort((short) (0xC000 | HEADER_LENGTH))
                .putShort((short) SRV)
                .putShort((short) IN)
                .putInt(5);
        final int lengthAt = answer.position();
        answer.putShort((short) 0).putShort((short) 0).putShort((short) 0).putShort((short) service.port());
        for (final String label : service.target().split("\\.", -1)) {
            answer.put((byte) label.length()).put(label.getBytes(StandardCharsets.US_ASCII));
        }
        answer.put((byte) 0);
        answer.putShort(lengthAt, (short) (answer.position() - lengthAt - 2));
    }

    @Override
    public void close() {
        socket.close();
    }
}
