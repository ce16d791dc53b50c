package io.gossip.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.GossipEvent;
import io.gossip.Incarnation;
import io.gossip.MembershipMode;
import io.gossip.NodeStatus;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.wire.JoinRequest;
import io.gossip.core.wire.JoinVerdict;
import io.gossip.core.wire.MemberState;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A member may be forgotten by one message, and the packet goes on in its name. */
class ForgottenSenderTest {
    private static final int MEMBERS = 5;
    private static final long BEYOND_BELIEF = 1L << 48;
    private static final Incarnation TRUE = Cluster.inc(Cluster.FIRST_COUNTER, 0);

    private final Net net = new Net();
    private final Net.Peer own =
            net.start(0, Cluster.config(0).membershipMode(MembershipMode.OPEN).build());

    @BeforeEach
    void join() {
        for (int n = 1; n <= MEMBERS; n++) {
            final JoinRequest join = joinOf(n);
            say(n, packet -> packet.tryJoin(join));
        }
        assertEquals(MEMBERS + 1, own.node.store().view().members().size());
    }

    private static JoinRequest joinOf(final int n) {
        return new JoinRequest(n, Cluster.id(n), Cluster.address(n), TRUE, 0, "orders", "v1");
    }

    /** Node n sends one packet, which is read in a cycle of its own. @return what is sent then */
    private List<Sent> say(final int n, final Consumer<PacketEncoder> messages) {
        final Parts sender = new Parts(n, n);
        messages.accept(sender.outbox.packet());
        sender.outbox.send(Lane.BEST_EFFORT, Cluster.address(0));
        return net.hear(own, sender.transport.take());
    }

    /** Its life is told to be so high that its own word is not believed any more, for a while. */
    private static void lift(final PacketEncoder packet) {
        for (int step = 1; step <= 2; step++) {
            final Incarnation lie = Cluster.inc(Cluster.FIRST_COUNTER + step * BEYOND_BELIEF, 0);
            packet.tryMember(Cluster.claim(MemberState.ALIVE, 1, lie));
        }
    }

    private static void ack(final PacketEncoder packet, final int sequence) {
        packet.tryAck(sequence, TRUE, 0, 0, NodeStatus.UP);
    }

    private long removals() {
        return own.events.stream()
                .filter(GossipEvent.MemberRemoved.class::isInstance)
                .count();
    }

    /** Nobody answers from here on: each member that is probed is found dead. */
    private void assertAllAreProbed() {
        net.run(Duration.ofMinutes(5));
        own.node.store().view().members().forEach((id, member) -> {
            if (!id.equals(Cluster.id(0))) {
                assertEquals(NodeStatus.DOWN, member.status(), () -> "id=" + id);
            }
        });
    }

    @Test
    void shouldProbeAllOthersOnWhenOnePacketLiftsALifeAndDeniesItManyTimes() {
        say(1, packet -> {
            lift(packet);
            for (int i = 0; i < 10; i++) {
                ack(packet, i);
            }
        });
        assertAllAreProbed();
    }

    @Test
    void shouldForgetAMemberOnceWhenItsPacketGoesOnAfterThat() {
        say(1, ForgottenSenderTest::lift);
        for (int i = 0; i < 8; i++) {
            say(1, packet -> ack(packet, 1));
        }
        assertEquals(0, removals());
        say(1, packet -> {
            packet.tryPing(5, Cluster.hash(0), TRUE, 0, 0, NodeStatus.UP.code());
            ack(packet, 1);
        });
        assertEquals(1, removals());
        assertEquals(MEMBERS, own.node.store().view().members().size());
        assertAllAreProbed();
    }

    /** It is a stranger from then on, in the same packet, too. */
    @Test
    void shouldMeetAMemberAnewWhenItsPacketHasMadeItForgotten() {
        say(1, ForgottenSenderTest::lift);
        for (int i = 0; i < 8; i++) {
            say(1, packet -> ack(packet, 1));
        }
        say(1, packet -> {
            ack(packet, 1);
            packet.tryMember(Cluster.claim(MemberState.ALIVE, 1, TRUE));
            packet.tryPing(5, Cluster.hash(0), Cluster.inc(Cluster.FIRST_COUNTER, 3), 0, 0, NodeStatus.UP.code());
        });
        assertEquals(
                Cluster.inc(Cluster.FIRST_COUNTER, 3),
                own.node.store().view().members().get(Cluster.id(1)).incarnation());
    }

    private JoinVerdict joinAgain() {
        return Packets.all(say(1, packet -> packet.tryJoin(joinOf(1))), Heard.Reply.class)
                .get(0)
                .reply()
                .verdict();
    }

    /** No life can be outbid from so far below: the member would be shut out until the tombstone is forgotten. */
    @Test
    void shouldAdmitAMemberWhoseTombstoneIsOfALifeBeyondBelief() {
        final Incarnation lie = Cluster.inc(Cluster.FIRST_COUNTER + 2 * BEYOND_BELIEF, 0);
        say(2, packet -> {
            lift(packet);
            packet.tryMember(Cluster.claim(MemberState.LEFT, 1, lie));
            packet.tryMember(Cluster.claim(MemberState.GONE, 1, lie));
        });
        assertEquals(MEMBERS, own.node.store().view().members().size());
        assertEquals(JoinVerdict.ACCEPTED, joinAgain());
        assertEquals(
                NodeStatus.UP,
                own.node.store().view().members().get(Cluster.id(1)).status());
    }

    /** Who has just started and knows nobody else can only join. */
    @Test
    void shouldAdmitAMemberThatIsHeldInALifeBeyondBeliefWhenItGoesOnJoining() {
        say(2, ForgottenSenderTest::lift);
        for (int i = 0; i < 8; i++) {
            assertEquals(JoinVerdict.OUTBID, joinAgain());
            net.nowNs += Duration.ofMillis(200).toNanos();
        }
        assertEquals(JoinVerdict.ACCEPTED, joinAgain());
        assertEquals(TRUE, own.node.store().view().members().get(Cluster.id(1)).incarnation());
    }
}
