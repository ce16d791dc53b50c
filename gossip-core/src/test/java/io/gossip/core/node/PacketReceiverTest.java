package io.gossip.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Generation;
import io.gossip.GossipEvent;
import io.gossip.Incarnation;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeStatus;
import io.gossip.Retention;
import io.gossip.StoreKey;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.wire.DigestKind;
import io.gossip.core.wire.JoinRequest;
import io.gossip.core.wire.JoinVerdict;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One node, spoken to by hand: node 1 is written packet by packet. */
class PacketReceiverTest {
    private final Net net = new Net();
    private final Net.Peer own = net.startCredulous(
            0, Cluster.config(0).membershipMode(MembershipMode.OPEN).build());
    private final Parts other = new Parts(1, 1);

    private static final Incarnation FIRST = Cluster.inc(Cluster.FIRST_COUNTER, 0);

    /** Sends what is in node 1's packet, and returns what the node answers in the same cycle. */
    private List<Sent> say(final Lane lane) {
        other.outbox.send(lane, Cluster.address(0));
        return net.hear(own, other.transport.take());
    }

    private List<Sent> join(final Incarnation incarnation) {
        other.outbox
                .packet()
                .tryJoin(new JoinRequest(77, Cluster.id(1), Cluster.address(1), incarnation, 0, "orders", "v1"));
        return say(Lane.BEST_EFFORT);
    }

    private List<Sent> claim(final MemberState state, final int n, final Incarnation incarnation) {
        other.outbox.packet().tryMember(Cluster.claim(state, n, incarnation, Cluster.hash(1), false));
        return say(Lane.BEST_EFFORT);
    }

    private List<Sent> ping(final Incarnation incarnation) {
        return ping(incarnation, NodeStatus.UP);
    }

    private List<Sent> ping(final Incarnation incarnation, final NodeStatus status) {
        other.outbox.packet().tryPing(5, Cluster.hash(0), incarnation, 0, 0, status.code());
        return say(Lane.BEST_EFFORT);
    }

    private MemberStateSeen seen() {
        final List<String> kinds = new ArrayList<>();
        own.events.forEach(event -> kinds.add(event.getClass().getSimpleName()));
        return new MemberStateSeen(kinds);
    }

    private record MemberStateSeen(List<String> events) {}

    @Test
    void shouldAnswerAJoinWithAVerdictAndItsTable() {
        final List<Sent> sent = join(FIRST);
        final Heard.Reply reply = Packets.all(sent, Heard.Reply.class).get(0);
        assertEquals(JoinVerdict.ACCEPTED, reply.reply().verdict());
        assertEquals(77, reply.reply().attempt());
        final Sent table = sent.stream()
                .filter(packet -> packet.lane() == Lane.RELIABLE)
                .findFirst()
                .orElseThrow();
        final List<Heard> heard = Packets.read(table);
        assertTrue(((Heard.Sync) heard.get(heard.size() - 1)).wantsReply());
    }

    /** Who looks at a suspect accuses it before it asks: nobody has to wait for the refutation to spread. */
    @Test
    void shouldRefuteInTheAnswerToAPingBehindAnAccusation() {
        join(FIRST);
        final Incarnation accused =
                Packets.all(ping(FIRST), Heard.Ack.class).get(0).own();
        other.outbox.packet().tryMember(Cluster.claim(MemberState.SUSPECT, 0, accused, Cluster.hash(1), false));
        other.outbox.current().tryPing(6, Cluster.hash(0), FIRST, 0, 0, NodeStatus.UP.code());
        final Heard.Ack ack = Packets.all(say(Lane.BEST_EFFORT), Heard.Ack.class).stream()
                .filter(answer -> answer.sequence() == 6)
                .findFirst()
                .orElseThrow();
        assertEquals(new Incarnation(accused.generation(), accused.refutation() + 1), ack.own());
    }

    /** Its table it is sent only once in a while: without this it would know nobody until then. */
    @Test
    void shouldTellAJoinerWhoAcceptsItHoweverSoonItComesBack() {
        join(FIRST);
        final List<Sent> sent = join(Cluster.inc(Cluster.FIRST_COUNTER + 1, 0));
        assertTrue(sent.stream().noneMatch(packet -> packet.lane() == Lane.RELIABLE));
        final Sent reply = sent.stream()
                .filter(packet ->
                        !Packets.all(List.of(packet), Heard.Reply.class).isEmpty())
                .findFirst()
                .orElseThrow();
        assertEquals(
                JoinVerdict.ACCEPTED,
                Packets.all(List.of(reply), Heard.Reply.class).get(0).reply().verdict());
        assertTrue(Packets.all(List.of(reply), Heard.Member.class).stream()
                .map(Heard.Member::claim)
                .anyMatch(claim -> claim.id().equals(Cluster.id(0)) && claim.state() == MemberState.ALIVE));
    }

    @Test
    void shouldNotAdmitAJoinForSomebodyElse() {
        final Parts liar = new Parts(2, 2);
        liar.outbox.packet().tryJoin(new JoinRequest(77, Cluster.id(1), Cluster.address(1), FIRST, 0, "orders", "v1"));
        liar.outbox.send(Lane.BEST_EFFORT, Cluster.address(0));
        liar.transport.take().forEach(own.transport::arrive);
        own.node.doWork(net.nowNs);
        assertEquals(1, own.node.store().view().members().size());
    }

    @Test
    void shouldGiveAStrangerAnAckAndNothingElse() {
        final List<Sent> sent = ping(FIRST);
        assertEquals(1, Packets.all(sent, Heard.Ack.class).size());
        assertEquals(1, own.node.store().view().members().size());
        other.outbox.packet().tryBeginDigest(DigestKind.OFFER, 0, 1, 2);
        other.outbox.current().endDigest(-1);
        assertEquals(List.of(), say(Lane.BEST_EFFORT));
        other.outbox.bulk().trySync(true, 5);
        assertEquals(List.of(), say(Lane.RELIABLE));
    }

    /** Others are not believed when they tell of such a life: who lives it has outbid somebody who forged it. */
    @Test
    void shouldLetInWhoAnswersForALifeFarAboveAllOthers() {
        final Parts stranger = new Parts(2, 2);
        stranger.outbox.packet().tryMember(Cluster.claim(MemberState.ALIVE, 2, Cluster.inc(3L << 48, 0)));
        stranger.outbox.send(Lane.BEST_EFFORT, Cluster.address(0));
        net.hear(own, stranger.transport.take());
        assertEquals(2, own.node.store().view().members().size());
    }

    @Test
    void shouldRefuteAtOnceAndTellOthers() {
        join(FIRST);
        final Incarnation before =
                own.node.store().view().members().get(Cluster.id(0)).incarnation();
        claim(MemberState.SUSPECT, 0, before);
        final Incarnation after =
                own.node.store().view().members().get(Cluster.id(0)).incarnation();
        assertEquals(new Incarnation(before.generation(), before.refutation() + 1), after);
        net.run(Duration.ofMillis(500));
        assertEquals(
                0,
                own.events.stream()
                        .filter(GossipEvent.IdentityConflict.class::isInstance)
                        .count());
    }

    /** Two of one name know of each other by third ones only, who hold the one or the other. */
    @Test
    void shouldTellACloneOfTheLifeThatOutbidsIt() {
        join(FIRST);
        final NodeAddress elsewhere = NodeAddress.parse("10.9.9.9:7946");
        final Generation life = new Generation(Cluster.FIRST_COUNTER + 5, 1);
        other.outbox
                .packet()
                .tryMember(new MemberClaim(
                        MemberState.ALIVE,
                        Cluster.id(0),
                        Cluster.hash(0),
                        elsewhere,
                        new Incarnation(life, 0),
                        0,
                        true));
        final List<Sent> told = say(Lane.BEST_EFFORT).stream()
                .filter(packet -> packet.destination().equals(elsewhere))
                .toList();
        assertEquals(1, told.size());
        final MemberClaim claim = Packets.all(told, Heard.Member.class).get(0).claim();
        assertEquals(Cluster.id(0), claim.id());
        assertTrue(claim.incarnation().generation().compareTo(life) > 0);
    }

    /** Strangers under whatever name, this node's own included, get no more than their share of the byte budget. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldAnswerAFloodOfJoinsFromTheStrangersShareOnly(final int name) {
        final Parts liar = new Parts(name, 9);
        long answered = 0;
        for (int i = 0; i < 1_000; i++) {
            liar.outbox
                    .packet()
                    .tryJoin(new JoinRequest(i + 1, Cluster.id(name), Cluster.address(9), FIRST, 0, "orders", "v1"));
            liar.outbox.send(Lane.BEST_EFFORT, Cluster.address(0));
            liar.transport.take().forEach(own.transport::arrive);
            own.node.doWork(net.nowNs);
            answered += own.transport.take().stream()
                    .mapToLong(packet -> packet.bytes().length)
                    .sum();
        }
        assertTrue(answered > 0 && answered <= 64_000 / 4 + 1_400, "answered=" + answered);
    }

    /** An id is short, and anybody's: whoever says to know more of this node is asked for it. */
    @Test
    void shouldAskAndNotBelieveWhoNamesALaterWriteOfItself() {
        join(FIRST);
        final Generation before = own.node.generation();
        other.outbox.packet().tryBeginRumorIds();
        other.outbox.current().tryRumorId(Cluster.hash(0), 12_345, 1_000);
        other.outbox.current().endRumorIds();
        final List<Heard.Digest> asked = Packets.all(say(Lane.BEST_EFFORT), Heard.Digest.class);
        assertEquals(1, asked.size());
        assertEquals(before, own.node.generation());
    }

    @Test
    void shouldOutbidItsOwnGoodByeWithoutLosingKeys() {
        own.node.store().updateSelf(StoreKey.utf8("color"), "blue");
        join(FIRST);
        final Incarnation before =
                own.node.store().view().members().get(Cluster.id(0)).incarnation();
        claim(MemberState.LEFT, 0, before);
        assertEquals(before.generation().counter() + 1, own.node.generation().counter());
        assertEquals(
                "blue",
                own.node.store().value(Cluster.id(0), StoreKey.utf8("color")).orElseThrow());
    }

    @Test
    void shouldTellWhomItHoldsDeadThatItDoes() {
        join(FIRST);
        claim(MemberState.DEAD, 1, FIRST);
        final Heard.Member told = Packets.all(ping(FIRST), Heard.Member.class).stream()
                .filter(member -> member.claim().idHash() == Cluster.hash(1))
                .findFirst()
                .orElseThrow();
        assertEquals(MemberState.DEAD, told.claim().state());
        ping(Cluster.inc(Cluster.FIRST_COUNTER, 1));
        assertEquals(List.of("MemberJoined", "MemberFailed", "MemberJoined"), membershipEvents(), seen().toString());
    }

    private List<String> membershipEvents() {
        return seen().events().stream()
                .filter(kind -> kind.startsWith("Member"))
                .toList();
    }

    @Test
    void shouldTakeANewerRefutationInAPingForARefutation() {
        join(FIRST);
        claim(MemberState.SUSPECT, 1, FIRST);
        assertTrue(own.node.store().view().members().get(Cluster.id(1)).suspected());
        ping(FIRST);
        assertTrue(own.node.store().view().members().get(Cluster.id(1)).suspected(), "the accused incarnation itself");
        ping(Cluster.inc(Cluster.FIRST_COUNTER, 1));
        assertEquals(List.of("MemberJoined", "MemberSuspected", "MemberRefuted"), membershipEvents());
    }

    /** Otherwise the node would keep the old address for good: the claim has the same incarnation as the ping. */
    @Test
    void shouldFollowAMemberWhosePingOvertakesTheNewsOfItsMove() {
        join(FIRST);
        final NodeAddress next = NodeAddress.parse("10.9.9.9:7946");
        final Incarnation moved = Cluster.inc(Cluster.FIRST_COUNTER, 1);
        other.outbox.packet().tryPing(5, Cluster.hash(0), moved, 0, 0, NodeStatus.UP.code());
        other.outbox.send(Lane.BEST_EFFORT, Cluster.address(0));
        final Sent ping = other.transport.take().get(0);
        own.transport.arrive(new Sent(ping.lane(), next, ping.destination(), ping.bytes()));
        assertEquals(1, Packets.all(net.hear(own, List.of()), Heard.Sync.class).size(), "asks for its claim");
        other.outbox
                .packet()
                .tryMember(new MemberClaim(MemberState.ALIVE, Cluster.id(1), Cluster.hash(1), next, moved, 0, false));
        say(Lane.BEST_EFFORT);
        assertEquals(
                next,
                own.node.store().view().members().get(Cluster.id(1)).address().orElseThrow());
    }

    @Test
    void shouldBoundUnaskedAnswersPerCycle() {
        join(FIRST);
        claim(MemberState.DEAD, 1, FIRST);
        for (int i = 0; i < 100; i++) {
            other.outbox.packet().tryPing(i, 99, FIRST, 0, 0, NodeStatus.UP.code());
            other.outbox.send(Lane.BEST_EFFORT, Cluster.address(0));
        }
        other.transport.take().forEach(own.transport::arrive);
        own.transport.take();
        own.node.doWork(net.nowNs);
        assertEquals(16, own.transport.take().size());
    }

    @Test
    void shouldNotSayOfTheDeadThatTheyAreForgottenToAddressesNobodyAsksFrom() {
        final Retention brief = new Retention(Duration.ofSeconds(1), Duration.ofHours(1), Duration.ofHours(1));
        final Net.Peer peer = net.start(
                3,
                Cluster.config(3)
                        .membershipMode(MembershipMode.OPEN)
                        .retention(brief)
                        .build());
        other.outbox.packet().tryMember(Cluster.claim(MemberState.DEAD, 5, FIRST));
        other.outbox.send(Lane.BEST_EFFORT, Cluster.address(3));
        other.transport.take().forEach(peer.transport::arrive);
        net.run(Duration.ofSeconds(3));
        assertEquals(
                1,
                peer.events.stream()
                        .filter(GossipEvent.MemberRemoved.class::isInstance)
                        .count());
        for (final MemberState state : List.of(MemberState.DEAD, MemberState.LEFT, MemberState.GONE)) {
            other.outbox.packet().tryMember(Cluster.claim(state, 5, FIRST));
            other.outbox.send(Lane.BEST_EFFORT, Cluster.address(3));
        }
        other.transport.take().forEach(peer.transport::arrive);
        peer.node.doWork(net.nowNs);
        // Who holds it as gone may forget it, and is told; who has forgotten it knows; the dead are told nothing.
        final List<Sent> answers = peer.transport.take();
        assertEquals(2, Packets.all(answers, Heard.Member.class).size());
        for (final Sent answer : answers) {
            assertNotEquals(Cluster.address(5), answer.destination());
        }
        other.outbox.packet().tryMember(Cluster.claim(MemberState.ALIVE, 5, FIRST));
        other.outbox.send(Lane.BEST_EFFORT, Cluster.address(3));
        other.transport.take().forEach(peer.transport::arrive);
        peer.node.doWork(net.nowNs);
        final Sent told = peer.transport.take().get(0);
        assertEquals(Cluster.address(5), told.destination());
        assertEquals(
                MemberState.GONE,
                Packets.all(List.of(told), Heard.Member.class).get(0).claim().state());
    }

    /** A ping in a packet of at least two parts. */
    private List<Sent> pingInParts() {
        final PacketEncoder packet = other.outbox.bulk(other.outbox.maxFragmentedLength());
        packet.tryPing(9, Cluster.hash(0), FIRST, 0, 0, NodeStatus.UP.code());
        packet.limit(2_000);
        while (packet.tryMember(Cluster.claim(MemberState.ALIVE, 1, FIRST, 0, false))) {}
        other.outbox.sendFragments(1, Cluster.address(0), packet.buffer(), packet.end());
        final List<Sent> parts = other.transport.take();
        assertTrue(parts.size() > 1 && parts.stream().allMatch(part -> part.lane() == Lane.BEST_EFFORT));
        return parts;
    }

    @Test
    void shouldReadAPacketThatAMemberSendsInParts() {
        join(FIRST);
        final List<Sent> parts = pingInParts();
        assertEquals(List.of(), Packets.all(net.hear(own, parts.subList(1, parts.size())), Heard.Ack.class));
        assertEquals(
                1,
                Packets.all(net.hear(own, parts.subList(0, 1)), Heard.Ack.class).size());
    }

    @Test
    void shouldKeepNoPartsOfStrangers() {
        assertEquals(List.of(), Packets.all(net.hear(own, pingInParts()), Heard.Ack.class));
    }

    /** Returns the packet as the one part of another. */
    private Sent wrapped(final Sent packet) {
        final NioBuffer bytes = NioBuffer.wrapping(packet.bytes());
        other.outbox.packet().tryPart(50, 0, 1, bytes, 0, bytes.capacity());
        other.outbox.send(Lane.BEST_EFFORT, Cluster.address(0));
        return other.transport.take().get(0);
    }

    @Test
    void shouldPassOverPartsThatComeInParts() {
        join(FIRST);
        other.outbox.packet().tryPing(9, Cluster.hash(0), FIRST, 0, 0, NodeStatus.UP.code());
        other.outbox.send(Lane.BEST_EFFORT, Cluster.address(0));
        final Sent once = wrapped(other.transport.take().get(0));
        assertEquals(
                1, Packets.all(net.hear(own, List.of(once)), Heard.Ack.class).size());
        assertEquals(List.of(), Packets.all(net.hear(own, List.of(wrapped(once))), Heard.Ack.class));
    }
}
