package io.gossip.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeAddress;
import io.gossip.core.net.stream.SocketCounter;
import io.gossip.spi.Lane;
import io.gossip.spi.Transport;
import io.gossip.testkit.transport.TransportPeer;
import io.gossip.transport.tcp.Greeting.Kind;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The exchange of greetings, byte by byte. */
class GreetingTest {
    @RegisterExtension
    final Loopback loopback = new Loopback();

    private final TransportPeer node = loopback.peer();

    @ParameterizedTest
    @CsvSource({"BEST_EFFORT, 01, 020000000007", "RELIABLE, 02, 0100000007"})
    void shouldSendOnlyTheGreetingUntilItIsAnswered(final Lane lane, final String kind, final String frame) {
        final RawServer server = new RawServer(loopback);
        node.transport().moveTo(new NodeAddress("a.b", 0x1234));
        assertEquals(Transport.SENT, node.send(lane, server.address(), new byte[] {7}));
        final RawSocket socket = server.accept();
        assertEquals(
                "676f737369700101" + "06000000" + kind + "3412" + "612e62",
                HexFormat.of().formatHex(socket.take(18)));

        socket.write(Arrays.copyOf(RawSocket.ANSWER, 7));
        loopback.deliver(lane, node, loopback.peer());
        assertEquals(0, socket.received().length);

        socket.write(new byte[] {1});
        assertEquals(frame, HexFormat.of().formatHex(socket.take(frame.length() / 2)));
    }

    @ParameterizedTest
    @EnumSource
    void shouldSendNothingWhenTheAnswerHasAnotherVersion(final Lane lane) {
        final RawServer server = new RawServer(loopback);
        node.send(lane, server.address(), new byte[1]);
        final RawSocket socket = server.acceptGreeting();
        socket.write(new byte[] {'g', 'o', 's', 's', 'i', 'p', 1, 2});
        loopback.until(socket::isEnded);
        assertEquals(0, socket.received().length);
        assertEquals(1, Loopback.count(node, SocketCounter.CONNECTIONS_FAILED));
    }

    @ParameterizedTest
    @EnumSource
    void shouldAnswerAGreetingWithThePreamble(final Kind kind) {
        final RawSocket socket = RawSocket.connect(loopback, node.address());
        socket.write(new Greeting(kind, new NodeAddress("a.b", 1)).encode());
        assertArrayEquals(RawSocket.ANSWER, socket.take(RawSocket.ANSWER.length));
    }

    @ParameterizedTest
    @CsvSource({
        "the preamble of the UDP transport, 676f737369700001",
        "another version,                   676f737369700102",
        "an unknown kind,                   676f7373697001010400000003010061",
        "port 0,                            676f7373697001010400000001000061",
        "no host,                           676f73736970010103000000010100",
        "a malformed host,                  676f73736970010104000000010100ff",
        "a greeting that is too long,       676f737369700101ffff0000",
        "a frame before the answer,         676f7373697001010400000002010061" + "0100000007"
    })
    void shouldCloseWithoutAnAnswerWhenTheGreetingIsInvalid(final String fault, final String hex) {
        final RawSocket socket = RawSocket.connect(loopback, node.address());
        socket.write(HexFormat.of().parseHex(hex));
        loopback.until(socket::isEnded);
        assertEquals(0, socket.received().length, fault);
        assertEquals(List.of(), node.received());
        assertEquals(
                1,
                Loopback.count(node, SocketCounter.STRANGERS_REFUSED)
                        + Loopback.count(node, SocketCounter.FRAMES_TOO_LONG));
    }

    @ParameterizedTest
    @EnumSource
    void shouldStateTheNewAddressAfterAMove(final Lane lane) {
        final TransportPeer other = loopback.peer();
        assertEquals(node.address(), loopback.deliver(lane, node, other).source());
        final NodeAddress moved =
                new NodeAddress("moved.example", node.address().port());
        node.transport().moveTo(moved);
        assertEquals(moved, loopback.deliver(lane, node, other).source());
    }
}
