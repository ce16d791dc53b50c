package io.gossip.core.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Incarnation;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.membership.Member;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import java.util.List;

/** A failure detector among a hundred members. A check pings every 50 ms and times out after 900 ms. */
abstract class FailureDetectorCase {
    /** So many that one silent member is no reason to check all; a hundred in all, for round times. */
    final Parts parts = new Parts().withMembers(99);

    final FailureDetector detector = parts.detector();
    final SuspicionVerifier verifier = detector.verifier();

    final Member suspect = parts.member(1);

    long nowMs;

    long nowNs() {
        return nowMs * Cluster.MS;
    }

    void accuse(final Member member) {
        parts.membership.suspect(member, nowNs());
        verifier.onAccused(member, nowNs());
    }

    /** Lets time pass up to and including that moment. */
    void runUntil(final long ms) {
        while (verifier.deadlineNs() <= ms * Cluster.MS) {
            nowMs = Math.max(nowMs, verifier.deadlineNs() / Cluster.MS);
            parts.outbox.at(nowNs());
            verifier.run(nowNs());
            assertTrue(verifier.deadlineNs() > nowNs(), "the next deadline lies in the future");
        }
        nowMs = ms;
        parts.outbox.at(nowNs());
    }

    void answer(final Sent packet) {
        final Heard.Ping ping = Packets.all(List.of(packet), Heard.Ping.class).get(0);
        assertEquals(PingKind.CHECK, PingKind.of(ping.sequence()));
        verifier.onAck(ping.target(), ping.sequence(), nowNs());
    }

    /** All that was asked since the last time answers, but for one. */
    void answerAllBut(final Member silent) {
        for (final Sent packet : parts.transport.take()) {
            if (!packet.destination().equals(silent.address())) {
                answer(packet);
            }
        }
    }

    Sent pingTo(final Member member) {
        return parts.transport.take().stream()
                .filter(packet -> packet.destination().equals(member.address()))
                .findFirst()
                .orElseThrow();
    }

    static void putFarAway(final Member member) {
        for (int i = 1; i <= 3; i++) {
            member.link().onAnswered(80 * Cluster.MS, (i - 10) * 100L * Cluster.MS);
        }
    }

    static void refute(final Parts parts, final Member member) {
        final MemberClaim held = member.toClaim(false);
        final Incarnation next = new Incarnation(
                held.incarnation().generation(), held.incarnation().refutation() + 1);
        parts.membership.apply(
                new MemberClaim(MemberState.ALIVE, held.id(), held.idHash(), held.address(), next, 0, false), true, 0);
    }
}
