package io.gossip.core.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.membership.Member;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How long a check waits for a member in another zone, none of whose members answers. The check of a local member takes 900 ms. */
class CheckDurationTest extends FailureDetectorCase {
    private final Member neighbour = parts.member(2);

    @BeforeEach
    void placeTwoMembersInAnotherZone() {
        parts.table.moveSelf((short) 1);
        for (final Member member : List.copyOf(parts.table.peers())) {
            parts.table.move(member, (short) (member.equals(suspect) || member.equals(neighbour) ? 2 : 1));
        }
    }

    private void startCheck(final int roundTripMillis) {
        for (final Member member : List.of(suspect, neighbour)) {
            member.link().onAnswered(roundTripMillis * Cluster.MS, 0);
            member.link().onDatagramAnswered(roundTripMillis * Cluster.MS);
        }
        verifier.onUnanswered(suspect, 0);
        runUntil(0);
    }

    private void runFor(final long millis) {
        for (final long endMs = nowMs + millis; nowMs < endMs && suspect.suspicion() == null; runUntil(nowMs + 1)) {
            for (final Sent packet : parts.transport.take()) {
                if (!List.of(suspect.address(), neighbour.address()).contains(packet.destination())) {
                    answer(packet);
                }
            }
        }
    }

    private long suspectedAtMs() {
        runFor(60_000);
        return nowMs;
    }

    @Test
    void shouldNotWaitLongerForANearZoneThatIsSilent() {
        startCheck(1);

        assertEquals(900, suspectedAtMs());
    }

    @Test
    void shouldWaitTwoSecondsLongerForANearZoneThatStillSends() {
        startCheck(1);

        verifier.onPacketFrom(neighbour);

        assertEquals(2_900, suspectedAtMs());
    }

    @Test
    void shouldTakeAMemberForRemoteAfterItsFirstSlowAnswer() {
        startCheck(80);

        assertEquals(1_900, suspectedAtMs());
    }

    @Test
    void shouldWaitLongerAfterARefutationWhileAMajorityAnswers() {
        suspect.link().onCheckUnanswered();
        suspect.link().onRefuted(0);
        startCheck(80);

        assertTrue(suspectedAtMs() > 1_900);
    }

    @Test
    void shouldNotWaitLongerAfterARefutationWhileNeitherTheMemberNorAMajorityAnswers() {
        parts.table.peers().forEach(member -> member.link().onCheckUnanswered());
        suspect.link().onRefuted(0);
        startCheck(80);

        assertEquals(1_900, suspectedAtMs());
    }

    @Test
    void shouldAllowFourRoundTripsFromTheMomentWhenThePortAccepts() {
        startCheck(400);
        runFor(400);

        detector.connections().onAccepted(suspect.address());

        assertEquals(400 + 4 * 400, suspectedAtMs());
    }
}
