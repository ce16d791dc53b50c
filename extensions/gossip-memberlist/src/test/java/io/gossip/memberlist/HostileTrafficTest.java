package io.gossip.memberlist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.memberlist.wire.MsgPackWriter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Strangers at the sockets of a member, on the loopback interface. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HostileTrafficTest {
    private static MemberlistNode start(final String name) {
        final MemberlistConfig config =
                MemberlistConfig.builder().name(name).bind("127.0.0.1:0").build();
        return MemberlistNode.start(config, new byte[0], new MessageListener() {});
    }

    private static SocketChannel connect(final MemberlistNode node) throws IOException {
        return SocketChannel.open(
                new InetSocketAddress(node.address().host(), node.address().port()));
    }

    private static void assertUsable(final MemberlistNode node) {
        try (MemberlistNode other = start("other")) {
            assertEquals(1, other.join(List.of(node.address())));
        }
    }

    /** No type, a number where a map belongs, more than it takes in length, in members, and in both. */
    static List<byte[]> beginnings() {
        return List.of(
                new byte[] {99},
                new byte[] {6, 1},
                new byte[] {10, 127, -1, -1, -1},
                new MsgPackWriter()
                        .type(6)
                        .map(1)
                        .text("Nodes")
                        .integer(1 << 30)
                        .toArray(),
                new MsgPackWriter()
                        .type(8)
                        .map(1)
                        .text("UserMsgLen")
                        .integer(1 << 30)
                        .toArray());
    }

    /** It need not wait for the rest. */
    @ParameterizedTest
    @MethodSource("beginnings")
    void shouldCloseAConnectionAtOnceWhenItsBeginIsNoGood(final byte[] beginning) throws IOException {
        try (MemberlistNode node = start("node");
                SocketChannel stranger = connect(node)) {
            stranger.write(ByteBuffer.wrap(beginning));
            assertEquals(-1, stranger.read(ByteBuffer.allocate(1)));
            assertUsable(node);
        }
    }

    @Test
    void shouldCountPacketsThatAreNoGood() throws IOException {
        try (MemberlistNode node = start("node");
                DatagramChannel stranger = DatagramChannel.open()) {
            stranger.connect(
                    new InetSocketAddress(node.address().host(), node.address().port()));
            final Random random = new Random(1);
            for (int i = 0; i < 100; i++) {
                final byte[] noise = new byte[random.nextInt(1_400)];
                random.nextBytes(noise);
                stranger.write(ByteBuffer.wrap(noise));
            }
            assertUsable(node);
            assertTrue(node.dropped().get("malformed") > 0);
        }
    }

    /** Whoever comes when all places are taken is sent away, and the places are free again afterwards. */
    @Test
    void shouldHoldSoManyConnectionsOnly() throws IOException {
        try (MemberlistNode node = start("node")) {
            final List<SocketChannel> held = new ArrayList<>();
            for (int i = 0; i < 128; i++) {
                held.add(connect(node));
            }
            try (SocketChannel late = connect(node)) {
                assertEquals(-1, late.read(ByteBuffer.allocate(1)));
            }
            // The node itself would close an idle connection only after 10 s.
            assertTimeout(Duration.ofSeconds(5), () -> closeAndAwaitThePeer(held));
            assertUsable(node);
        }
    }

    /** A connection counts towards the limit until the node has noticed its end. */
    private static void closeAndAwaitThePeer(final List<SocketChannel> connections) throws IOException {
        for (final SocketChannel connection : connections) {
            try (connection) {
                connection.shutdownOutput();
                assertEquals(-1, connection.read(ByteBuffer.allocate(1)));
            }
        }
    }
}
