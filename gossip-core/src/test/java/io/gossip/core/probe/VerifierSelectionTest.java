package io.gossip.core.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.membership.Member;
import io.gossip.core.wire.MemberState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** How many look at a suspect, and at how many a node looks. */
class VerifierSelectionTest extends FailureDetectorCase {
    /** Each node decides for itself, by chance: all would be a thousand times the packets for one false word. */
    @Test
    void shouldLookWithSixteenOthersOnAverageWhenOneAccusesAndWithAllWhenTwoDo() {
        final Parts many = new Parts().withMembers(999);
        final List<SuspicionVerifier> nodes = verifiers(many);
        final long few = lookers(many, nodes, MemberState.SUSPECT, 5, 0);
        assertTrue(few >= 8 && few <= 24, "lookers=" + few);
        assertEquals(999, lookers(many, nodes, MemberState.SUSPECT, 6, 0));
    }

    /** Others have nothing more to say of it, so nobody else would accuse it here. */
    @Test
    void shouldLookWithAllWhenATableHoldsOneForDeadWhoHadTheTimeToRefuteIt() {
        final Parts many = new Parts().withMembers(999);
        final List<SuspicionVerifier> nodes = verifiers(many);
        lookers(many, nodes, MemberState.SUSPECT, 5, 0);
        final long few = lookers(many, nodes, MemberState.DEAD, 0, 3_999);
        assertTrue(few < 50, "lookers=" + few);
        assertEquals(999, lookers(many, nodes, MemberState.DEAD, 0, 4_000));
    }

    private static List<SuspicionVerifier> verifiers(final Parts parts) {
        final List<SuspicionVerifier> nodes = new ArrayList<>();
        for (int i = 0; i < 999; i++) {
            nodes.add(parts.detector().verifier());
        }
        return nodes;
    }

    /** A death comes by a table, and an accusation by itself. */
    private static long lookers(
            final Parts parts,
            final List<SuspicionVerifier> nodes,
            final MemberState claimed,
            final int accuser,
            final long atMs) {
        final Member accused = parts.member(1);
        final boolean isTable = claimed == MemberState.DEAD;
        parts.membership.apply(
                Cluster.claim(claimed, 1, accused.incarnation(), Cluster.hash(accuser), isTable),
                false,
                atMs * Cluster.MS);
        nodes.forEach(node -> node.onAccused(accused, atMs * Cluster.MS));
        return nodes.stream()
                .filter(node -> node.deadlineNs() != Long.MAX_VALUE)
                .count();
    }

    /** All that look would keep the link full, and it is accused for that. */
    @Test
    void shouldLeaveMembersBehindAFullLinkToThoseWhoseOwnProbesFail() {
        putFarAway(suspect);
        parts.outbox.flow().onPingAck(suspect.link(), 1_000 * Cluster.MS, 0);
        accuseByOthers(2, 3);
        assertEquals(Long.MAX_VALUE, verifier.deadlineNs());
        verifier.onUnanswered(suspect, 0);
        assertEquals(0, verifier.deadlineNs());
    }

    @Test
    void shouldLookAtFarMembersWithAllWhileTheirLinkIsNotFull() {
        putFarAway(suspect);
        accuseByOthers(2, 3);
        assertEquals(0, verifier.deadlineNs());
    }

    private void accuseByOthers(final int... accusers) {
        for (final int accuser : accusers) {
            parts.membership.apply(
                    Cluster.claim(MemberState.SUSPECT, 1, suspect.incarnation(), Cluster.hash(accuser), false),
                    false,
                    0);
        }
        verifier.onAccused(suspect, 0);
    }

    /** Half of a cluster may seem to be gone at once. */
    @Test
    void shouldLookAtSixteenAtOnceAndThenAtTheNext() {
        final Parts many = new Parts().withMembers(50);
        final SuspicionVerifier other = many.detector().verifier();
        for (int i = 1; i <= 50; i++) {
            many.membership.suspect(many.member(i), 0);
            other.onAccused(many.member(i), 0);
        }
        final Set<NodeAddress> looked = new HashSet<>();
        for (int round = 1; round <= 10; round++) {
            final Set<NodeAddress> now = new HashSet<>();
            other.run(other.deadlineNs());
            final List<Sent> sent = many.transport.take();
            sent.forEach(packet -> now.add(packet.destination()));
            assertTrue(now.size() <= 17, "at once, and one for control: " + now.size());
            looked.addAll(now);
            for (final Sent packet : sent) {
                final Heard.Ping ping =
                        Packets.all(List.of(packet), Heard.Ping.class).get(0);
                other.onAck(ping.target(), ping.sequence(), 0);
                refute(many, many.table.find(ping.target()));
            }
            if (other.deadlineNs() == Long.MAX_VALUE) {
                break;
            }
        }
        assertEquals(50, looked.size());
    }

    @Test
    void shouldDoNothingWhenItIsOff() {
        final FailureDetector off =
                FailureDetector.create(Cluster.intervals(), parts.probeParts(), parts.random, false, true, 0);
        off.connections().update(0);
        off.ports().update(0);
        parts.membership.suspect(suspect, 0);
        off.verifier().onAccused(suspect, 0);
        off.connections().onEnded(suspect.address());
        assertEquals(Long.MAX_VALUE, off.verifier().deadlineNs());
        assertEquals(List.of(), parts.transport.takeWatched());
        assertEquals(List.of(), parts.transport.takeKnocks());
    }
}
