package io.gossip.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import io.gossip.NodeAddress;
import io.gossip.core.net.stream.SocketCounter;
import io.gossip.core.node.GossipNode;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import io.gossip.spi.PacketHandler;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportLayer;
import io.gossip.testkit.transport.TransportPeer;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * One node among 255 other members, each with a real transport. The others use it only for that node, and reach each other in memory,
 * because a full mesh would need 130,000 sockets.
 */
@Tag("long")
@Isolated("needs thousands of open files")
class ManyMembersTest {
    private static final int OTHERS = 255;
    private static final int NEEDED_FILES = 5_000;

    @RegisterExtension
    final Loopback loopback = new Loopback();

    private final Cluster cluster = new Cluster(loopback);
    private final Transport transport = loopback.open(Optional.empty(), Map.of());
    private final Map<NodeAddress, ArrayDeque<TransportPeer.Received>> inboxes = new HashMap<>();

    private final class OtherMember extends TransportLayer {
        private final NodeAddress real = transport.localAddress();

        OtherMember() {
            super(loopback.open(Optional.empty(), Map.of()));
            inboxes.put(localAddress(), new ArrayDeque<>());
        }

        @Override
        public int send(
                final Lane lane,
                final NodeAddress destination,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            if (destination.equals(real)) {
                return super.send(lane, destination, buffer, offset, length);
            }
            final byte[] copy = new byte[length];
            buffer.getBytes(offset, copy);
            inboxes.get(destination).add(new TransportPeer.Received(lane, localAddress(), copy));
            return SENT;
        }

        @Override
        public int poll(final PacketHandler handler, final int limit) {
            final ArrayDeque<TransportPeer.Received> inbox = inboxes.get(localAddress());
            int polled = super.poll(handler, limit);
            for (; polled < limit && !inbox.isEmpty(); polled++) {
                final TransportPeer.Received packet = inbox.remove();
                handler.onPacket(
                        packet.lane(), packet.source(), NioBuffer.wrapping(packet.bytes()), 0, packet.bytes().length);
            }
            return polled;
        }

        @Override
        public void onMembersChanged(final Supplier<Set<NodeAddress>> addresses) {
            super.onMembersChanged(() -> Set.of(real));
        }

        @Override
        public void watch(final Set<NodeAddress> destinations) {
            super.watch(destinations.contains(real) ? Set.of(real) : Set.of());
        }

        @Override
        public void knock(final NodeAddress destination) {
            if (destination.equals(real)) {
                super.knock(destination);
            }
        }
    }

    private long count(final SocketCounter counter) {
        return transport.countersByLabel().get(counter.label());
    }

    private long openConnections() {
        return count(SocketCounter.CONNECTIONS_OPENED)
                + count(SocketCounter.CONNECTIONS_ACCEPTED)
                - count(SocketCounter.CONNECTIONS_CLOSED);
    }

    @Test
    void shouldCarry256MembersThatJoinAtOnceWithTheDefaultOptions() {
        assumeTrue(
                !(ManagementFactory.getOperatingSystemMXBean() instanceof final UnixOperatingSystemMXBean system)
                        || system.getMaxFileDescriptorCount() >= NEEDED_FILES,
                "the limit of open files is too low");
        final GossipNode node = cluster.add(transport);
        for (int i = 0; i < OTHERS; i++) {
            cluster.add(new OtherMember());
        }
        cluster.runUntil(Duration.ofSeconds(30), () -> cluster.seesAllUp(node));
        cluster.run(Duration.ofSeconds(6));
        assertTrue(openConnections() >= 2 * OTHERS, transport.countersByLabel()::toString);

        // Both directions of the reliable lane, with every member at once. The receivers drop these bytes as malformed.
        final NioBuffer message = NioBuffer.allocate(10_000);
        for (final Transport other : cluster.transports.subList(1, 1 + OTHERS)) {
            assertEquals(
                    Transport.SENT,
                    transport.send(Lane.RELIABLE, other.localAddress(), message, 0, message.capacity()));
            assertEquals(
                    Transport.SENT,
                    other.send(Lane.RELIABLE, transport.localAddress(), message, 0, message.capacity()));
        }
        cluster.runUntil(Duration.ofSeconds(5), () -> openConnections() >= 4 * OTHERS);
        cluster.run(Duration.ofSeconds(2));

        assertTrue(openConnections() <= 4 * OTHERS + 16, transport.countersByLabel()::toString);
        assertEquals(
                0,
                count(SocketCounter.CONNECTIONS_REFUSED)
                        + count(SocketCounter.CONNECTIONS_TIMED_OUT)
                        + count(SocketCounter.MESSAGE_BYTES_LOST),
                transport.countersByLabel()::toString);
        assertEquals(List.of(), transport.currentProblems());
        assertEquals(List.of(), cluster.accusations);
        assertTrue(cluster.areAllUp());
    }
}
