package io.gossip.core.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Incarnation;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.flow.FlowControl;
import io.gossip.core.flow.TrafficClass;
import io.gossip.core.wire.JoinRequest;
import io.gossip.core.wire.MemberState;
import io.gossip.core.wire.PacketOrigin;
import io.gossip.core.wire.sbe.AckDecoder;
import io.gossip.spi.Lane;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Node 2 is no member, and somebody says where it is. */
class AddressValidatorTest {
    private static final Incarnation TRUE = Cluster.inc(Cluster.FIRST_COUNTER, 0);
    private static final Incarnation FORGED = Cluster.inc(1L << 40, 0);

    private final Parts parts = new Parts().withMembers(1);
    private final List<Incarnation> reached = new ArrayList<>();
    private boolean isMassJoin;
    private final AddressValidator addressValidator = new AddressValidator(
            parts.probeParts(),
            parts.random,
            Cluster.intervals(),
            parts.detector().ports(),
            Parts.MAX_MEMBERS,
            nowNs -> isMassJoin,
            new AddressValidator.Listener() {
                @Override
                public long patienceNs(final PendingMember arrival, final long nowNs) {
                    return 0;
                }

                @Override
                public void onReached(final PendingMember arrival, final boolean isOwnWord, final long nowNs) {
                    assertTrue(isOwnWord);
                    reached.add(arrival.claim().incarnation());
                }

                @Override
                public void onNotReached(final PendingMember arrival, final boolean isAgain, final long nowNs) {}
            });

    /** Somebody says that it lives in that life; it answers in the true one. */
    private void ask(final Incarnation said, final long nowNs) {
        addressValidator.ask(PendingMember.of(Cluster.claim(MemberState.ALIVE, 2, said)), nowNs);
        final List<Heard.Ping> pings = Packets.all(parts.transport.take(), Heard.Ping.class);
        final Parts asked = new Parts(2, 2);
        for (final Heard.Ping ping : pings) {
            assertEquals(PingKind.ARRIVAL, PingKind.of(ping.sequence()));
            asked.outbox.packet().tryAck(ping.sequence(), TRUE, 0, 0, parts.status);
            asked.outbox.send(Lane.BEST_EFFORT, Cluster.address(0));
            Packets.deliver(asked.transport.take().get(0), new Packets.Silent() {
                @Override
                public void onAck(final PacketOrigin from, final AckDecoder ack) {
                    final long counter = ack.generation().counter();
                    addressValidator.onAck(from, counter, ack.generation().nonce(), (int) ack.sequence(), nowNs);
                }
            });
        }
    }

    @Test
    void shouldTellWhoAnswersInTheLifeThatWasSaid() {
        ask(TRUE, 0);
        assertEquals(List.of(TRUE), reached);
    }

    /** Else anybody could shut a node out by a word about a life that it does not live. */
    @Test
    void shouldAskForTheTrueLifeThoughAHigherOneWasSaidBefore() {
        ask(FORGED, 0);
        assertEquals(List.of(), reached);
        ask(TRUE, 1);
        assertEquals(List.of(TRUE), reached);
    }

    @Test
    void shouldRetryLaterDuringAMassJoinAndStillGiveUp() {
        final long timeoutNs = Cluster.intervals().probeTimeoutNs();
        isMassJoin = true;
        addressValidator.ask(PendingMember.of(Cluster.alive(2)), 0);
        assertEquals(3 * timeoutNs, addressValidator.deadlineNs());

        for (int attempt = 0; attempt < 5; attempt++) {
            addressValidator.run(addressValidator.deadlineNs());
        }
        assertEquals(AddressValidator.NEVER, addressValidator.deadlineNs());
    }

    @Test
    void shouldPingOneMemberASecondWhenGossipUsesUpTheBudget() {
        final FlowControl flow = parts.outbox.flow();
        final List<Integer> pings = new ArrayList<>();
        addressValidator.ask(PendingMember.of(Cluster.alive(2)), 0);
        flow.onSent(TrafficClass.GOSSIP, (int) flow.available(TrafficClass.GOSSIP), 0);
        addressValidator.ask(PendingMember.of(Cluster.alive(3)), 0);
        parts.transport.take();

        for (final long millis : new long[] {900, 1_000, 1_900, 2_000}) {
            addressValidator.run(millis * Cluster.MS);
            pings.add(Packets.all(parts.transport.take(), Heard.Ping.class).size());
        }

        assertEquals(0, pings.get(0) + pings.get(2), "pings=" + pings);
        assertTrue(pings.get(1) > 0 && pings.get(3) > 0, "pings=" + pings);
    }

    @Test
    void shouldStopPingingWhenATableHasAddedTheMember() {
        addressValidator.ask(PendingMember.of(Cluster.alive(2)), 0);
        parts.membership.apply(Cluster.alive(2), false, 0);
        parts.transport.take();

        addressValidator.run(addressValidator.deadlineNs());

        assertEquals(List.of(), parts.transport.take());
        assertEquals(AddressValidator.NEVER, addressValidator.deadlineNs());
    }

    /** Lets a validation fail, and returns the time of its failure. */
    private long failValidation(final PendingMember pending, final long startNs) {
        addressValidator.ask(pending, startNs);
        long nowNs = startNs;
        while (addressValidator.deadlineNs() != AddressValidator.NEVER) {
            nowNs = addressValidator.deadlineNs();
            addressValidator.run(nowNs);
        }
        parts.transport.take();
        return nowNs;
    }

    @Test
    void shouldDoubleTheBackoffWhenItHasPassed() {
        final long backoffNs = 40 * Cluster.intervals().probeTimeoutNs();
        final PendingMember gossiped = PendingMember.of(Cluster.claim(MemberState.ALIVE, 2, TRUE));
        final long failedNs = failValidation(gossiped, failValidation(gossiped, 0) + backoffNs);

        ask(TRUE, failedNs + 2 * backoffNs - 1);
        assertEquals(List.of(), reached);
        ask(TRUE, failedNs + 2 * backoffNs);
        assertEquals(List.of(TRUE), reached);
    }

    /** The node then joins through another seed, so that only gossip can start the next validation. */
    @Test
    void shouldNotLengthenTheBackoffWhenJoinRequestsBypassIt() {
        final JoinRequest join = new JoinRequest(1, Cluster.id(2), Cluster.address(2), TRUE, 0, "orders", "v1");
        final PendingMember joiner =
                new PendingMember(Cluster.claim(MemberState.ALIVE, 2, TRUE), Optional.of(join), Cluster.address(2));
        long failedNs = 0;
        for (int i = 0; i < 6; i++) {
            failedNs = failValidation(joiner, failedNs);
        }

        ask(TRUE, failedNs + 40 * Cluster.intervals().probeTimeoutNs());

        assertEquals(List.of(TRUE), reached);
    }

    @Test
    void shouldNotAskAgainAtOnceForWhatIsNotSo() {
        ask(FORGED, 0);
        addressValidator.ask(PendingMember.of(Cluster.claim(MemberState.ALIVE, 2, FORGED)), 1);
        assertEquals(List.of(), parts.transport.take());
    }
}
