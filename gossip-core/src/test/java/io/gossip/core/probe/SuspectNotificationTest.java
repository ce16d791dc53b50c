package io.gossip.core.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.membership.Evidence;
import io.gossip.core.wire.MemberState;
import io.gossip.spi.Lane;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** A suspect is told of its suspicion until that ends, on a lane that reaches it. */
class SuspectNotificationTest extends FailureDetectorCase {
    private List<Sent> takeNotifications() {
        return parts.transport.take().stream()
                .filter(packet -> packet.destination().equals(suspect.address())
                        && Packets.read(packet).get(0) instanceof Heard.Member member
                        && member.claim().state() == MemberState.SUSPECT)
                .toList();
    }

    private void runUntilSilent() {
        while (!MemberCheck.hasEvidence(suspect)) {
            answerAllBut(suspect);
            runUntil(nowMs + 50);
        }
    }

    @Test
    void shouldNotifyASuspectThatHasRelayedAnAckForAnotherMember() {
        accuse(suspect);
        runUntilSilent();
        final int sequence = PingKind.CHECK.number(detector.pinger().nextSequence());
        detector.pinger().pingThrough(suspect, parts.member(2), Cluster.MS);

        verifier.onAck(suspect.hash(), sequence, nowNs());
        parts.transport.take();
        runUntil(parts.membership.deadlineNs(suspect) / Cluster.MS / 2);

        assertEquals(Evidence.NONE, suspect.suspicion().evidence());
        assertFalse(takeNotifications().isEmpty());
    }

    @Test
    void shouldNotifyASilentSuspectWithBackoffAndOnceMoreJustBeforeTheVerdict() {
        accuse(suspect);
        runUntilSilent();
        final long deadlineMs = parts.membership.deadlineNs(suspect) / Cluster.MS;
        final List<Long> sentMs = new ArrayList<>();

        while (nowMs < deadlineMs - 1) {
            runUntil(nowMs + 1);
            takeNotifications().forEach(packet -> sentMs.add(nowMs));
        }

        // The pauses double from 200 ms, and are halved again down to 50 ms.
        final long steps = deadlineMs / 50;
        assertTrue(sentMs.size() <= 2 * (Long.SIZE - Long.numberOfLeadingZeros(steps)), sentMs::toString);
        assertTrue(sentMs.get(0) < deadlineMs / 4, sentMs::toString);
        assertTrue(sentMs.get(sentMs.size() - 1) >= deadlineMs - 100, sentMs::toString);
    }

    @Test
    void shouldBlameThisNodeOnlyOnceWhenASilentRelayAnswersSeveralPings() {
        accuse(suspect);
        verifier.onRelaySilent(suspect, 0);
        runUntil(100);

        takeNotifications().forEach(this::answer);

        assertEquals(1, parts.health.score());
    }

    @Test
    void shouldShortenAnExtendedSuspicionWhenTheQueueHasDrained() {
        accuse(suspect);
        for (int accuser = 2; accuser <= 4; accuser++) {
            parts.membership.apply(
                    Cluster.claim(MemberState.SUSPECT, 1, suspect.incarnation(), Cluster.hash(accuser), false),
                    false,
                    0);
        }
        final long usualNs = parts.membership.deadlineNs(suspect);
        final AtomicLong dueNs = new AtomicLong(2 * usualNs);
        parts.membership.answerDue(member -> dueNs.get());
        assertEquals(2 * usualNs, parts.membership.deadlineNs());

        dueNs.set(0);
        parts.membership.onAck(0);

        assertEquals(usualNs, parts.membership.deadlineNs());
    }

    @Test
    void shouldStopNotifyingASuspectThatHasBeenRemoved() {
        accuse(suspect);
        runUntilSilent();

        parts.reaper.forgetAll();
        runUntil(nowMs + 60_000);

        assertEquals(Long.MAX_VALUE, verifier.deadlineNs());
    }

    @Test
    void shouldNotifyARemoteSuspectOnTheReliableLaneWhenOnlyItsPortHasAnswered() {
        putFarAway(suspect);
        verifier.onUnanswered(suspect, 0);
        runUntil(0);
        detector.connections().onAccepted(suspect.address());
        runUntilSilent();

        runUntil(nowMs + 50);

        assertTrue(takeNotifications().stream().anyMatch(packet -> packet.lane() == Lane.RELIABLE));
    }
}
