package io.gossip.transport.tcp;

import static io.gossip.testkit.transport.TransportPeer.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.NodeAddress;
import io.gossip.core.net.stream.SocketCounter;
import io.gossip.spi.Lane;
import io.gossip.testkit.transport.TransportPeer;
import io.gossip.transport.tcp.Greeting.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Connections that state a member's address compete for the memory of incoming messages. */
class MessageReservationsTest {
    private static final int MAX_LENGTH = 128 * 1024;
    private static final int BEGUN_LENGTH = 10_000;
    private static final Duration FRAME_TIMEOUT = Duration.ofSeconds(30);

    @RegisterExtension
    final Loopback loopback = new Loopback();

    /** It reserves two of the longest messages for any connections, and two more for the two oldest. */
    private final TransportPeer node =
            loopback.peer(Map.of("maxReliableLength", "" + MAX_LENGTH, "memoryLength", "" + 8 * MAX_LENGTH));

    private final TransportPeer member = loopback.peer();

    MessageReservationsTest() {
        Loopback.setMembers(node, member.address());
    }

    private RawSocket greet() {
        return RawSocket.greet(loopback, node.address(), Kind.MESSAGES, member.address());
    }

    private RawSocket greetAsUnknown() {
        return RawSocket.greet(loopback, node.address(), Kind.MESSAGES, new NodeAddress("unknown.example", 1));
    }

    /** Begins a long message behind an empty one in the same segment, whose delivery shows that the node has seen the header. */
    private RawSocket begin(final RawSocket socket) {
        socket.write(RawSocket.frame(0, RawSocket.frame(MAX_LENGTH, new byte[BEGUN_LENGTH])));
        awaitMessage(0);
        return socket;
    }

    private List<RawSocket> beginMessages(final int count) {
        final List<RawSocket> sockets = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            sockets.add(begin(greet()));
        }
        return sockets;
    }

    private void finish(final RawSocket socket) {
        socket.write(new byte[MAX_LENGTH - BEGUN_LENGTH]);
        awaitMessage(MAX_LENGTH);
    }

    private void awaitMessage(final int length) {
        loopback.until(() -> !node.received().isEmpty());
        assertEquals(length, node.received().remove(0).bytes().length);
    }

    private long count(final SocketCounter counter) {
        return Loopback.count(node, counter);
    }

    @Test
    void shouldKeepANewerConnectionInMidMessageWhenOlderOnesFillTheMemory() {
        final List<RawSocket> older = Stream.generate(this::greet).limit(80).toList();
        final RawSocket own = begin(greet());
        older.forEach(this::begin);
        assertFalse(own.isEnded());
        finish(own);
        assertEquals(0, count(SocketCounter.CONNECTIONS_CLOSED));
    }

    @Test
    void shouldDeliverAllMessagesInOrderWhenMembersTogetherExceedTheMemory() {
        final List<TransportPeer> senders =
                Stream.generate(loopback::peer).limit(16).toList();
        Loopback.setMembers(node, senders.stream().map(TransportPeer::address).toArray(NodeAddress[]::new));
        final byte[][] messages = {
            bytes(1, MAX_LENGTH), bytes(2, 8_192), bytes(3, 8_193), bytes(4, 1), bytes(5, MAX_LENGTH)
        };
        for (final byte[] message : messages) {
            senders.forEach(sender -> sender.send(Lane.RELIABLE, node, message));
        }
        loopback.until(() -> node.received().size() == senders.size() * messages.length
                || count(SocketCounter.CONNECTIONS_CLOSED) > 0);
        for (final TransportPeer sender : senders) {
            assertArrayEquals(
                    messages,
                    node.received().stream()
                            .filter(message -> message.source().equals(sender.address()))
                            .map(TransportPeer.Received::bytes)
                            .toArray());
        }
    }

    @Test
    void shouldDelayOnlyLongMessagesWhenTheMemoryIsFull() {
        final List<RawSocket> others = beginMessages(2);
        member.send(Lane.RELIABLE, node, new byte[8_192]);
        member.send(Lane.RELIABLE, node, new byte[8_193]);
        awaitMessage(8_192);
        loopback.until(() -> count(SocketCounter.FRAMES_OUT_OF_MEMORY) == 1);
        assertEquals(List.of(), node.received());
        others.get(0).close();
        awaitMessage(8_193);
    }

    @Test
    void shouldLetNoMessageOvertakeOneThatWaits() {
        begin(greet());
        greet().write(RawSocket.frame(0, RawSocket.frame(2 * BEGUN_LENGTH, new byte[BEGUN_LENGTH])));
        awaitMessage(0);
        begin(greet());
        member.send(Lane.RELIABLE, node, new byte[BEGUN_LENGTH]);
        loopback.until(() -> count(SocketCounter.FRAMES_OUT_OF_MEMORY) == 2
                || !node.received().isEmpty());
        assertEquals(List.of(), node.received());
    }

    @Test
    void shouldCloseTheSlowPeersButNotTheOnesThatWaitForThem() {
        final List<RawSocket> sockets = beginMessages(5);
        loopback.advance(FRAME_TIMEOUT);
        assertEquals(2, count(SocketCounter.CONNECTIONS_CLOSED));
        loopback.advance(Duration.ofSeconds(1));
        sockets.subList(2, 5).forEach(this::finish);
    }

    @Test
    void shouldCloseAConnectionSoonWhenItIsSilentAfterALongWait() {
        beginMessages(4);
        loopback.advance(FRAME_TIMEOUT);
        loopback.drive();
        loopback.advance(Duration.ofSeconds(2));
        assertEquals(4, count(SocketCounter.CONNECTIONS_TIMED_OUT));
    }

    /** Two of the cut connections hold the memory, and two more are ahead in the queue. */
    @Test
    void shouldDeliverAMessageWithin15SecondsWhenAFirewallHasCutOthersInMidMessage() {
        beginMessages(4);
        member.send(Lane.RELIABLE, node, new byte[BEGUN_LENGTH]);
        loopback.until(() -> count(SocketCounter.FRAMES_OUT_OF_MEMORY) == 3);
        for (int second = 0; second < 15; second++) {
            loopback.advance(Duration.ofSeconds(1));
        }
        assertEquals(4, count(SocketCounter.CONNECTIONS_TIMED_OUT));
        awaitMessage(BEGUN_LENGTH);
    }

    @Test
    void shouldEvictAnUnknownPeerWhenAMemberNeedsItsMemory() {
        greet();
        begin(greet());
        final RawSocket unknown = begin(greetAsUnknown());
        finish(begin(greet()));
        loopback.until(unknown::isEnded);
        assertEquals(1, count(SocketCounter.CONNECTIONS_CLOSED));
    }

    @Test
    void shouldCloseAnUnknownPeerWhenMembersHoldTheMemory() {
        beginMessages(2);
        final RawSocket unknown = greetAsUnknown();
        loopback.until(begin(unknown)::isEnded);
        assertEquals(1, count(SocketCounter.CONNECTIONS_CLOSED));
    }
}
