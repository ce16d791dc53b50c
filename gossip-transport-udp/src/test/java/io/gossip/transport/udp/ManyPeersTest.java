package io.gossip.transport.udp;

import static io.gossip.testkit.transport.TransportPeer.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.spi.Lane;
import io.gossip.spi.SignHandler;
import io.gossip.spi.Transport;
import io.gossip.testkit.transport.TransportPeer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** More peers send long messages than the receiver has places for connections. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ManyPeersTest {
    private static final byte[] PREAMBLE = {'g', 'o', 's', 's', 'i', 'p', 0, 1};
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final TestClock clock = new TestClock();
    private final List<TransportPeer> peers = new ArrayList<>();
    private final List<Socket> sockets = new ArrayList<>();
    private TransportPeer target;

    @AfterEach
    void closeAll() throws IOException {
        peers.forEach(TransportPeer::close);
        for (final Socket socket : sockets) {
            socket.close();
        }
    }

    private static UdpTransportConfig.Builder builder() {
        return UdpTransportConfig.builder(new NodeAddress("127.0.0.1", 0));
    }

    private TransportPeer open(final UdpTransportConfig.Builder builder) {
        peers.add(clock.open(builder.build()));
        return peers.get(peers.size() - 1);
    }

    private TransportPeer newSender(final int length) {
        final TransportPeer sender = open(builder());
        assertEquals(Transport.SENT, sender.send(Lane.RELIABLE, target, bytes(length, length)));
        return sender;
    }

    private Socket connect(final byte[] first) throws IOException {
        final Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), target.address().port());
        sockets.add(socket);
        socket.getOutputStream().write(first);
        return socket;
    }

    private static byte[] frame(final int announced, final int present) {
        return ByteBuffer.allocate(PREAMBLE.length + Integer.BYTES + present)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(PREAMBLE)
                .putInt(announced)
                .array();
    }

    private long count(final UdpCounter counter) {
        return ((UdpTransport) target.transport()).counters().value(counter);
    }

    private void until(final BooleanSupplier condition) {
        TransportPeer.until(condition, peers.toArray(TransportPeer[]::new));
    }

    private void awaitMessages(final int count) {
        until(() -> target.received().size() == count);
    }

    /** Lets the transports do whatever they can without the clock. */
    private void settle() {
        for (int i = 0; i < 20; i++) {
            peers.forEach(TransportPeer::poll);
            target.transport().await(1);
        }
    }

    @Test
    @Tag("long")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "other systems limit the backlog and the open files")
    void shouldReceiveALongMessageFromEachOfAThousandPeers() {
        target = open(builder());
        for (int i = 0; i < 1_000; i++) {
            newSender(i % 10 == 0 ? 200_000 : 2_000);
        }

        for (int second = 1; second <= 4; second++) {
            awaitMessages(Math.min(1_000, 256 * second));
            assertTrue(count(UdpCounter.CONNECTIONS_ACCEPTED) - count(UdpCounter.CONNECTIONS_CLOSED) <= 256);
            clock.advance(SECOND);
        }

        assertEquals(0, count(UdpCounter.CONNECTIONS_REFUSED));
    }

    @Test
    void shouldRetireAPeerOnlyAfterAnIdleSecond() {
        target = open(builder().maxIncoming(1));
        newSender(100);
        awaitMessages(1);

        clock.advance(Duration.ofMillis(900));
        newSender(100);
        settle();
        assertEquals(0, count(UdpCounter.CONNECTIONS_RETIRED));

        clock.advance(Duration.ofMillis(100));
        awaitMessages(2);
        assertEquals(1, count(UdpCounter.CONNECTIONS_RETIRED));
    }

    @Test
    void shouldCloseAnUnusedConnectionBeforeThatOfAnIdlePeer() throws IOException {
        target = open(builder().maxIncoming(3));
        newSender(100);
        newSender(100);
        connect(new byte[0]);
        until(() -> target.received().size() == 2 && count(UdpCounter.CONNECTIONS_ACCEPTED) == 3);
        clock.advance(SECOND);

        newSender(100);
        awaitMessages(3);

        assertEquals(1, count(UdpCounter.CONNECTIONS_REFUSED));
        assertEquals(0, count(UdpCounter.CONNECTIONS_RETIRED));
    }

    @Test
    void shouldReadAMessageThatCrossesTheRetirement() throws IOException {
        target = open(builder().maxIncoming(1));
        final Socket old = connect(frame(0, 0));
        awaitMessages(1);
        clock.advance(SECOND);
        newSender(100);
        until(() -> count(UdpCounter.CONNECTIONS_RETIRED) == 1);
        assertEquals(-1, old.getInputStream().read());

        old.getOutputStream().write(new byte[] {1, 0, 0, 0, 7});
        awaitMessages(2);
        assertArrayEquals(new byte[] {7}, target.received().get(1).bytes());

        // The peer never closes its end, and must not keep the place.
        clock.advance(SECOND);
        awaitMessages(3);
    }

    @Test
    void shouldFinishWritingWhenTheReceiverRetiresTheConnection() throws Exception {
        final int length = 8 << 20;
        final TransportPeer sender = open(builder().maxReliableLength(length).queueLength(length));
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            sender.send(Lane.RELIABLE, new NodeAddress("127.0.0.1", server.getLocalPort()), new byte[length]);
            final Socket receiver = server.accept();
            sockets.add(receiver);
            receiver.shutdownOutput();
            target = sender;
            settle();

            final FutureTask<Long> read =
                    new FutureTask<>(() -> receiver.getInputStream().transferTo(OutputStream.nullOutputStream()));
            new Thread(read).start();
            until(read::isDone);

            assertEquals(PREAMBLE.length + Integer.BYTES + length, read.get());
        }
    }

    @Test
    void shouldLeaveHalfOfThePlacesToPeers() throws IOException {
        target = open(builder().maxIncoming(8));
        for (int i = 0; i < 8; i++) {
            newSender(100);
        }
        awaitMessages(8);
        clock.advance(SECOND);

        for (int i = 0; i < 20; i++) {
            connect(frame(1_000, 1));
        }
        until(() -> count(UdpCounter.CONNECTIONS_ACCEPTED) >= 12);
        settle();

        assertEquals(4, count(UdpCounter.CONNECTIONS_RETIRED));
    }

    @Test
    void shouldNotLookLikeAnExitToARetiredPeer() {
        target = open(builder().maxIncoming(1));
        final TransportPeer sender = newSender(100);
        awaitMessages(1);
        clock.advance(SECOND);
        final List<String> events = new ArrayList<>();

        sender.transport().watch(Set.of(target.address()));
        until(() -> count(UdpCounter.CONNECTIONS_ACCEPTED) == 2);
        settle();
        sender.transport().pollSigns(new SignHandler() {
            @Override
            public void onEnded(final NodeAddress address) {
                events.add("ended");
            }

            @Override
            public void onRefused(final NodeAddress address) {
                events.add("refused");
            }
        });

        assertEquals(1, count(UdpCounter.CONNECTIONS_RETIRED));
        assertEquals(List.of(), events);
        assertEquals(Transport.SENT, sender.send(Lane.RELIABLE, target, bytes(1, 100)));
        awaitMessages(2);
    }
}
