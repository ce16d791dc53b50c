package io.gossip.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.NodeHealth.Problem;
import io.gossip.core.net.stream.SocketCounter;
import io.gossip.spi.Lane;
import io.gossip.spi.Transport;
import io.gossip.testkit.transport.TransportPeer;
import io.gossip.transport.tcp.Greeting.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections from and to hosts that are not members, and from hosts that only state a member's address. */
class UnknownPeersTest {
    private static final int LIMIT = 4;
    private static final int MAX_LENGTH = 128 * 1024;
    private static final NodeAddress UNKNOWN = new NodeAddress("unknown.example", 1);

    @RegisterExtension
    final Loopback loopback = new Loopback();

    private final TransportPeer node = loopback.peer(Map.of(
            "maxConnections", "" + LIMIT, "maxReliableLength", "" + MAX_LENGTH, "memoryLength", "" + 8 * MAX_LENGTH));
    private final TransportPeer member = loopback.peer();

    UnknownPeersTest() {
        Loopback.setMembers(node, member.address());
    }

    private static Kind kindOf(final Lane lane) {
        return lane == Lane.RELIABLE ? Kind.MESSAGES : Kind.PACKETS;
    }

    private RawSocket greet(final Kind kind, final NodeAddress stated) {
        return RawSocket.greet(loopback, node.address(), kind, stated);
    }

    private void assertMemberUndisturbed(final Lane lane) {
        loopback.deliver(lane, member, node);
        loopback.deliver(lane, node, member);
        assertEquals(0, Loopback.count(member, SocketCounter.CONNECTIONS_CLOSED));
    }

    private static void assertRemedyNames(final TransportPeer peer, final String option) {
        final List<Problem> problems = peer.transport().currentProblems();
        assertEquals(1, problems.size(), problems::toString);
        assertEquals("transport-limit", problems.get(0).code());
        assertTrue(problems.get(0).remedy().contains(option), problems::toString);
    }

    @ParameterizedTest
    @EnumSource
    void shouldEvictOnlyUnknownPeersWhenTheyFillALane(final Lane lane) {
        loopback.deliver(lane, member, node);
        for (int i = 0; i < 3 * LIMIT; i++) {
            assertFalse(greet(kindOf(lane), UNKNOWN).isEnded());
        }
        assertEquals(2 * LIMIT + 1, Loopback.count(node, SocketCounter.CONNECTIONS_REFUSED));
        assertMemberUndisturbed(lane);
        assertRemedyNames(node, "maxConnections");
        loopback.jump(Duration.ofMinutes(1));
        assertEquals(List.of(), node.transport().currentProblems());
    }

    @ParameterizedTest
    @EnumSource
    void shouldAdmitAMemberWhenUnknownPeersHaveFilledALane(final Lane lane) {
        for (int i = 0; i < LIMIT; i++) {
            greet(kindOf(lane), UNKNOWN);
        }
        assertMemberUndisturbed(lane);
    }

    @Test
    void shouldLearnFromItsNodeWhichPeersAreMembers() {
        final Cluster cluster = new Cluster(loopback);
        final Transport limited = loopback.open(Optional.empty(), Map.of("maxConnections", "" + LIMIT));
        final TransportPeer other = new TransportPeer(loopback.open(Optional.empty(), Map.of()));
        cluster.add(limited);
        cluster.add(other.transport());
        cluster.runUntil(Duration.ofSeconds(10), cluster::areAllUp);
        cluster.run(Duration.ofSeconds(1));
        final long closed = Loopback.count(other, SocketCounter.CONNECTIONS_CLOSED);
        for (int i = 0; i < 2 * LIMIT; i++) {
            RawSocket.greet(loopback, limited.localAddress(), Kind.PACKETS, UNKNOWN);
        }
        assertEquals(closed, Loopback.count(other, SocketCounter.CONNECTIONS_CLOSED));
    }

    @Test
    void shouldAdmitAMemberWhenSilentConnectionsHaveFilledTheirLimit() {
        final List<RawSocket> silent = new ArrayList<>();
        for (int i = 0; i < LIMIT; i++) {
            silent.add(RawSocket.connect(loopback, node.address()));
        }
        loopback.until(() -> Loopback.count(node, SocketCounter.CONNECTIONS_ACCEPTED) == LIMIT);
        loopback.advance(Duration.ofMillis(250));
        assertMemberUndisturbed(Lane.BEST_EFFORT);
        loopback.until(silent.get(0)::isEnded);
        loopback.advance(Duration.ofMillis(4_750));
        loopback.until(() -> silent.stream().allMatch(RawSocket::isEnded));
    }

    @ParameterizedTest
    @EnumSource
    void shouldNeitherDisplaceAMemberNorRevealItsPacketsWhenOthersStateItsAddress(final Lane lane) {
        loopback.deliver(lane, member, node);
        final List<RawSocket> others = new ArrayList<>();
        for (int i = 0; i < 2 * LIMIT; i++) {
            others.add(greet(kindOf(lane), member.address()));
        }
        assertMemberUndisturbed(lane);
        assertTrue(others.stream().allMatch(other -> other.received().length == 0));
        assertEquals(LIMIT + 1, others.stream().filter(RawSocket::isEnded).count());
        assertRemedyNames(node, "maxConnections");
    }

    @ParameterizedTest
    @EnumSource(names = {"WATCH", "MESSAGES"})
    void shouldAdmitPacketsWhenAnotherLimitIsReached(final Kind full) {
        for (int i = 0; i < LIMIT; i++) {
            greet(full, member.address());
        }
        assertMemberUndisturbed(Lane.BEST_EFFORT);
    }

    @Test
    void shouldNotRedirectANameToAStatedAddress() {
        final NodeAddress name =
                new NodeAddress("member.example", member.address().port());
        final NodeAddress stated = new RawServer(loopback).address();
        // The lookup thread publishes a name's addresses before it can be sent to.
        loopback.until(() -> node.send(Lane.BEST_EFFORT, name, new byte[1]) == Transport.SENT);
        assertFalse(node.transport().isElsewhere(name, stated));
        node.transport().redirect(name, stated);
        assertEquals(Transport.SENT, node.send(Lane.BEST_EFFORT, name, new byte[1]));
        loopback.until(() -> member.received().size() == 2);
    }

    @ParameterizedTest
    @EnumSource
    void shouldLimitTheRateAndTheNumberOfConnectionsToUnknownAddresses(final Lane lane) {
        loopback.deliver(lane, node, member);
        final List<TransportPeer> unknown = List.of(loopback.peer(), loopback.peer(), loopback.peer());
        loopback.deliver(lane, node, unknown.get(0));
        loopback.deliver(lane, node, unknown.get(1));
        assertEquals(Transport.BACK_PRESSURED, node.send(lane, unknown.get(2), new byte[1]));
        assertRemedyNames(node, "maxConnections");

        loopback.advance(Duration.ofSeconds(1));
        loopback.deliver(lane, node, unknown.get(2));
        loopback.until(() -> Loopback.count(unknown.get(0), SocketCounter.CONNECTIONS_CLOSED) == 1);
        assertMemberUndisturbed(lane);
    }

    @Test
    void shouldLimitTheRateOfKnocksOnlyAtUnknownAddresses() {
        loopback.deliver(Lane.BEST_EFFORT, node, member);
        final NodeAddress unknown = loopback.peer().address();
        for (int i = 0; i < LIMIT; i++) {
            node.transport().knock(unknown);
            node.transport().knock(member.address());
        }
        assertEquals(1 + LIMIT / 2 + LIMIT, Loopback.count(node, SocketCounter.CONNECTIONS_OPENED));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldDeliverTheMessageOfAMemberWhenOthersHaveFilledTheMemory(final boolean stateItsAddress) {
        final TransportPeer receiver =
                loopback.peer(Map.of("maxReliableLength", "" + MAX_LENGTH, "memoryLength", "" + 8 * MAX_LENGTH));
        Loopback.setMembers(receiver, member.address());
        if (stateItsAddress) {
            // Only its age tells the member's connection from the others.
            loopback.deliver(Lane.RELIABLE, member, receiver);
            receiver.received().clear();
        }
        // Small pieces leave less memory unused than the member's message needs.
        while (Loopback.count(receiver, SocketCounter.FRAMES_OUT_OF_MEMORY) == 0) {
            assertTrue(Loopback.count(receiver, SocketCounter.CONNECTIONS_ACCEPTED) < 40, "the memory is not bounded");
            RawSocket.greet(loopback, receiver.address(), Kind.MESSAGES, stateItsAddress ? member.address() : UNKNOWN)
                    .write(RawSocket.frame(MAX_LENGTH, new byte[40_000]));
        }
        member.send(Lane.RELIABLE, receiver, new byte[MAX_LENGTH]);
        loopback.until(() -> !receiver.received().isEmpty());
        assertRemedyNames(receiver, "memoryLength");
    }

    @ParameterizedTest
    @CsvSource({"PACKETS, 1402", "MESSAGES, 131073", "MESSAGES, -1", "WATCH, 0"})
    void shouldCloseAConnectionWhenItsFrameIsNotAllowed(final Kind kind, final int length) {
        final RawSocket socket = greet(kind, UNKNOWN);
        socket.write(RawSocket.frame(length, new byte[0]));
        loopback.until(socket::isEnded);
        assertEquals(List.of(), node.received());
    }

    @ParameterizedTest
    @CsvSource({"PACKETS, 10", "MESSAGES, 30"})
    void shouldCloseAConnectionWhenItsFrameTrickles(final Kind kind, final int timeoutSeconds) {
        final RawSocket socket = greet(kind, UNKNOWN);
        socket.write(RawSocket.frame(1_000, new byte[1]));
        for (int i = 0; i < timeoutSeconds; i++) {
            // A round trip on another connection lets the node read the byte before the clock moves.
            greet(Kind.WATCH, UNKNOWN).close();
            assertFalse(socket.isEnded());
            socket.write(new byte[1]);
            loopback.advance(Duration.ofSeconds(1));
        }
        loopback.until(socket::isEnded);
    }

    @Test
    void shouldCloseAConnectionWhenItsPeerStopsReadingMessages() {
        final RawServer server = new RawServer(loopback);
        node.send(Lane.RELIABLE, server.address(), new byte[1]);
        final RawSocket socket = server.acceptGreeting();
        socket.write(RawSocket.ANSWER);
        socket.take(1);
        loopback.until(() -> {
            node.send(Lane.RELIABLE, server.address(), new byte[MAX_LENGTH]);
            return Loopback.count(node, SocketCounter.MESSAGES_BACK_PRESSURED) > 0;
        });
        loopback.until(() -> {
            loopback.advance(Duration.ofSeconds(1));
            return Loopback.count(node, SocketCounter.MESSAGE_BYTES_LOST) > 0;
        });
    }
}
