package io.gossip.hostile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ClusterView;
import io.gossip.Generation;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.core.wire.MemberState;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.spi.Lane;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

/**
 * Messages that are well-formed, in any order, about nodes that the victim knows: whatever it believes of them, its own record
 * stays as it is, the living are met again, and who dies is found dead.
 */
@Tag("long")
class HostileStatementProperties {
    private static final int PACKET_LENGTH = 1_400;
    /** Longer than the longest suspicion of three nodes, and than a probe of each. */
    private static final int LONG_STEPS = 12_000;

    private static final NodeId STRANGER = NodeId.of("x");

    /** A packet in somebody's name, sent a few times. */
    record Speech(NodeId sender, List<Statement> statements, int times) {}

    @Provide
    Arbitrary<List<Speech>> speeches() {
        final Arbitrary<NodeId> node = Arbitraries.of(Wiretap.VICTIM, NodeId.of("b"), NodeId.of("c"), STRANGER);
        final Arbitrary<Integer> times = Arbitraries.integers().between(1, 12);
        final Arbitrary<Statement> statement = Combinators.combine(
                        Arbitraries.of(Statement.Kind.class),
                        node,
                        Arbitraries.of(Statement.Life.class),
                        Arbitraries.of(MemberState.class),
                        times)
                .as(Statement::new);
        return Combinators.combine(node, statement.list().ofMinSize(1).ofMaxSize(5), times)
                .as(Speech::new)
                .list()
                .ofMinSize(1)
                .ofMaxSize(6)
                .withoutEdgeCases();
    }

    private static List<Packet> packets(final Wiretap cluster, final Speech speech) {
        final PacketEncoder packet =
                new PacketEncoder(Statement.HASH.clusterHash(), Statement.HASH.of(speech.sender()), PACKET_LENGTH);
        speech.statements().forEach(statement -> statement.addTo(packet, cluster.lifeOf(statement.about())));
        final byte[] bytes = new byte[packet.end()];
        packet.buffer().getBytes(0, bytes);
        final List<Packet> packets = new ArrayList<>();
        for (int i = 0; i < speech.times(); i++) {
            packets.add(new Packet(
                    Lane.BEST_EFFORT,
                    new NodeAddress(speech.sender().value(), 7_946),
                    new NodeAddress("a", 7_946),
                    bytes));
        }
        return packets;
    }

    @Property
    void shouldFindTheDeadWhateverWasSaidOfThem(@ForAll("speeches") final List<Speech> speeches) {
        final Wiretap cluster = new Wiretap("default", "v1", 42).settled();
        final Map<String, String> own = cluster.values().get(Wiretap.VICTIM);
        final Generation life = cluster.victim().generation();
        speeches.forEach(speech -> cluster.tell(packets(cluster, speech)));
        cluster.letVictimWork(LONG_STEPS);
        assertEquals(own, cluster.values().get(Wiretap.VICTIM));
        assertTrue(cluster.victim().generation().compareTo(life) >= 0);
        for (final Map.Entry<NodeId, ClusterView.Member> member :
                cluster.victim().store().view().members().entrySet()) {
            if (!member.getKey().equals(Wiretap.VICTIM)) {
                assertEquals(NodeStatus.DOWN, member.getValue().status(), () -> "id=" + member.getKey());
            }
        }
    }

    @Property
    void shouldMeetTheLivingAgainWhateverWasSaidOfThem(@ForAll("speeches") final List<Speech> speeches) {
        final Wiretap cluster = new Wiretap("default", "v1", 42).settled();
        final Map<NodeId, Map<String, String>> before = cluster.values();
        speeches.forEach(speech -> cluster.tell(packets(cluster, speech)));
        cluster.letAllWork(LONG_STEPS);
        for (final NodeId id : before.keySet()) {
            assertEquals(before.get(id), cluster.values().get(id), () -> "id=" + id);
            assertEquals(
                    NodeStatus.UP,
                    cluster.victim().store().view().members().get(id).status(),
                    () -> "id=" + id);
        }
    }
}
