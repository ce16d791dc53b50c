package io.gossip.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Incarnation;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.wire.DigestKind;
import io.gossip.core.wire.JoinRequest;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.core.wire.Sketch;
import io.gossip.spi.Lane;
import io.gossip.store.OwnerDigest;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Whoever says one thing many times in a packet gets no more in answer than who says it once. */
class RepeatedItemsTest {
    private static final Incarnation FIRST = Cluster.inc(Cluster.FIRST_COUNTER, 0);
    private static final int KEYS = 400;

    /** Something that a packet can say again and again. */
    interface Item {
        /**
         * Adds it to a packet once more.
         *
         * @return whether it fitted
         */
        boolean tryAdd(PacketEncoder packet, int number);
    }

    private static boolean digest(final PacketEncoder packet, final DigestKind kind, final int owners) {
        if (packet.remaining() < 200 || !packet.tryBeginDigest(kind, 0, 1, 1)) {
            return false;
        }
        for (int i = 0; i < owners; i++) {
            packet.tryDigestEntry(new OwnerDigest().setNothing(Cluster.hash(0)));
        }
        packet.endDigest(-1);
        return true;
    }

    private static boolean sketch(final PacketEncoder packet) {
        final Sketch sketch = new Sketch(Cluster.HASH);
        sketch.clear(4);
        return packet.trySketch(0, -1, 1, sketch);
    }

    private static boolean rumorId(final PacketEncoder packet) {
        if (packet.remaining() < 50 || !packet.tryBeginRumorIds()) {
            return false;
        }
        packet.tryRumorId(Cluster.hash(2), 5, 1_000);
        packet.endRumorIds();
        return true;
    }

    private static boolean pastSelf(final PacketEncoder packet) {
        return packet.tryMember(new MemberClaim(
                MemberState.ALIVE,
                Cluster.id(0),
                Cluster.hash(0),
                NodeAddress.parse("10.9.9.9:7946"),
                Cluster.inc(1, 0),
                0,
                false));
    }

    static Stream<Arguments> items() {
        final JoinRequest join = new JoinRequest(1, Cluster.id(1), Cluster.address(1), FIRST, 0, "orders", "v1");
        return Stream.of(
                item("ping", (packet, i) -> packet.tryPing(i, Cluster.hash(0), FIRST, 0, 0, NodeStatus.UP.code())),
                item("ping request", (packet, i) -> packet.tryPingRequest(i, Cluster.hash(2), 1_000)),
                item("join", (packet, i) -> packet.tryJoin(join)),
                item("table request", (packet, i) -> packet.trySync(true, 0)),
                item("pull", (packet, i) -> digest(packet, DigestKind.PULL, 1)),
                item("offer", (packet, i) -> digest(packet, DigestKind.OFFER, 0)),
                item("sketch", (packet, i) -> sketch(packet)),
                item("rumor id", (packet, i) -> rumorId(packet)),
                item("past incarnation of the receiver", (packet, i) -> pastSelf(packet)));
    }

    private static Arguments item(final String name, final Item item) {
        return Arguments.of(name, item);
    }

    /** A node that knows 1 and 2, has much to tell, and hears one packet of node 1. */
    private static final class Hearing {
        private final Net net = new Net();
        private final Net.Peer own = net.start(
                0, Cluster.config(0).membershipMode(MembershipMode.OPEN).build());
        private final Parts sender = new Parts(1, 1);

        Hearing() {
            for (int i = 0; i < KEYS; i++) {
                own.node.store().updateSelf(StoreKey.utf8("key-" + i), "a value of some length " + i);
            }
            for (int n = 1; n <= 2; n++) {
                sender.outbox.packet().tryMember(Cluster.alive(n));
                hear();
            }
        }

        List<Sent> hear() {
            sender.outbox.send(Lane.BEST_EFFORT, Cluster.address(0));
            return net.hear(own, sender.transport.take());
        }

        /** @return bytes sent in answer, with what each datagram takes besides */
        long answerTo(final Item item, final int times) {
            // What is paced counts from the last time; what a tick sends would be counted, too.
            final PacketEncoder packet = sender.outbox.packet();
            int added = 0;
            while (added < times && item.tryAdd(packet, added)) {
                added++;
            }
            assertTrue(added == times || added > 5, "fits " + added);
            return hear().stream().mapToLong(sent -> sent.bytes().length + 28).sum();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("items")
    void shouldAnswerAnItemOnceHoweverOftenItIsInAPacket(final String name, final Item item) {
        final long once = new Hearing().answerTo(item, 1);
        assertTrue(once > 0, "is answered");
        assertEquals(once, new Hearing().answerTo(item, 1_000));
    }

    @Test
    void shouldSendAnOwnerOnceHoweverOftenAPullNamesIt() {
        final long once = new Hearing().answerTo((packet, i) -> digest(packet, DigestKind.PULL, 1), 1);
        assertEquals(once, new Hearing().answerTo((packet, i) -> digest(packet, DigestKind.PULL, 30), 1));
    }
}
