package io.gossip.core.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.membership.Member;
import io.gossip.core.wire.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A late answer may come from a process that stood still, or over a way that is long, or full. */
class LateAnswerTest {
    private final Parts parts = new Parts().withMembers(99);
    private final SuspicionVerifier verifier = parts.detector().verifier();
    private final Member suspect = parts.member(1);

    private List<Sent> pingsToSuspect() {
        return parts.transport.take().stream()
                .filter(packet -> packet.destination().equals(suspect.address()))
                .toList();
    }

    /** @return how often it is asked anew when it answers after that time */
    private int askedAfter(final long ms) {
        parts.outbox.at(0);
        parts.membership.suspect(suspect, 0);
        verifier.onAccused(suspect, 0);
        verifier.run(0);
        final Heard.Ping ping = Packets.all(pingsToSuspect(), Heard.Ping.class).get(0);
        parts.outbox.at(ms * Cluster.MS);
        verifier.onAck(ping.target(), ping.sequence(), ms * Cluster.MS);
        return pingsToSuspect().size();
    }

    @Test
    void shouldAskOnceMoreAfterALateFirstAnswer() {
        assertEquals(1, askedAfter(2_000));
    }

    @Test
    void shouldNotAskAgainAfterAnAnswerInTime() {
        assertEquals(0, askedAfter(1));
    }

    @Test
    void shouldLookAtAMemberBehindAFullLinkAsSoonAsADeathIsTold() {
        parts.outbox.flow().onPingAck(suspect.link(), 1_000 * Cluster.MS, 0);
        tell(MemberState.SUSPECT, 2);
        tell(MemberState.SUSPECT, 3);
        assertEquals(Long.MAX_VALUE, verifier.deadlineNs());
        tell(MemberState.DEAD, 4);
        assertEquals(0, verifier.deadlineNs());
    }

    private void tell(final MemberState state, final int accuser) {
        parts.membership.apply(Cluster.claim(state, 1, suspect.incarnation(), Cluster.hash(accuser), false), false, 0);
        verifier.onAccused(suspect, 0);
    }
}
