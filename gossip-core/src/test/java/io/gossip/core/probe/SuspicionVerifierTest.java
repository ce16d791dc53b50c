package io.gossip.core.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.flow.SendLimits;
import io.gossip.core.membership.Evidence;
import io.gossip.core.membership.Member;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A member is silent if it does not answer while others do. */
class SuspicionVerifierTest extends FailureDetectorCase {
    private static final long SILENCE_MS = 900;

    @Test
    void shouldTellASuspectWhatItIsAccusedOfBeforeItIsAsked() {
        accuse(suspect);
        runUntil(0);
        final List<Heard> messages = Packets.read(pingTo(suspect));
        final MemberClaim claim =
                assertInstanceOf(Heard.Member.class, messages.get(0)).claim();
        assertEquals(MemberState.SUSPECT, claim.state());
        assertEquals(suspect.hash(), claim.idHash());
        assertEquals(
                suspect.hash(),
                assertInstanceOf(Heard.Ping.class, messages.get(1)).target());
    }

    @Test
    void shouldFindASilenceBesideTheAnswerOfSomebodyElse() {
        accuse(suspect);
        runUntil(0);
        while (nowMs < SILENCE_MS) {
            answerAllBut(suspect);
            assertEquals(Evidence.NONE, suspect.suspicion().evidence(), "at " + nowMs);
            runUntil(nowMs + 50);
        }
        assertEquals(Evidence.SILENT, suspect.suspicion().evidence());
    }

    /** @return when the suspect is found silent, while all others answer that are asked, or the near ones of them */
    private long silentAtMs(final boolean isWayOpen) {
        accuse(suspect);
        runUntil(0);
        final Map<Sent, Long> underWay = new LinkedHashMap<>();
        while (suspect.suspicion().evidence() == Evidence.NONE) {
            for (final Sent packet : parts.transport.take()) {
                final boolean isFar =
                        packet.destination().equals(parts.member(2).address());
                final boolean isPing =
                        !Packets.all(List.of(packet), Heard.Ping.class).isEmpty();
                if (isPing && !packet.destination().equals(suspect.address()) && (isWayOpen || !isFar)) {
                    underWay.put(packet, nowMs + (isFar ? 80 : 0));
                }
            }
            underWay.entrySet().removeIf(packet -> {
                final boolean isThere = packet.getValue() <= nowMs;
                if (isThere) {
                    answer(packet.getKey());
                }
                return isThere;
            });
            runUntil(nowMs + 10);
        }
        return nowMs;
    }

    /** The silence of 900 ms, and the 100 ms that an answer may take. */
    @Test
    void shouldFindTheSilenceOfAFarMemberBesideTheAnswerOfAnother() {
        putFarAway(suspect);
        putFarAway(parts.member(2));
        assertEquals(1_000, silentAtMs(true));
    }

    @Test
    void shouldGiveAFarMemberASecondMoreWhileNobodyBesideItAnswers() {
        putFarAway(suspect);
        putFarAway(parts.member(2));
        assertEquals(2_000, silentAtMs(false));
    }

    @Test
    void shouldGiveAFarMemberAnotherSecondWhileItsRegionSendsButDoesNotAnswer() {
        putFarAway(suspect);
        putFarAway(parts.member(2));
        verifier.onUnanswered(suspect, 0);
        runUntil(0);
        verifier.onPacketFrom(parts.member(2));
        assertEquals(3_000, silentAtMs(false));
    }

    @Test
    void shouldWaitTwiceAsLongForAFarMemberAfterAWrongAccusation() {
        putFarAway(suspect);
        putFarAway(parts.member(2));
        suspect.link().onRefuted(0);
        assertEquals(2_000, silentAtMs(true));
    }

    /** It may have stood still, and all that it was asked meanwhile be lost. */
    @Test
    void shouldAskTheSilentOnceMoreBeforeTheyAreDead() {
        findSilence();
        parts.transport.take();
        final long deathMs = parts.membership.deadlineNs(suspect) / Cluster.MS;
        runUntil(deathMs - 101);
        parts.transport.take();
        runUntil(deathMs - 100);
        final Sent ping = pingTo(suspect);
        runUntil(deathMs - 50);
        assertEquals(suspect.address(), pingTo(suspect).destination());
        parts.membership.run(deathMs * Cluster.MS - 1);
        answer(ping);
        assertEquals(Evidence.NONE, suspect.suspicion().evidence());
        assertRefutationEndsThePings();
    }

    @Test
    void shouldNotAskTheDead() {
        findSilence();
        final long deathNs = parts.membership.deadlineNs(suspect);
        runUntil(deathNs / Cluster.MS - 1);
        parts.transport.take();
        parts.membership.run(deathNs);
        assertEquals(MemberState.DEAD, suspect.state());
        runUntil(deathNs / Cluster.MS + 10_000);
        assertEquals(List.of(), parts.transport.take());
        assertEquals(Long.MAX_VALUE, verifier.deadlineNs());
    }

    @Test
    void shouldFindNothingWhenNobodyAnswers() {
        accuse(suspect);
        runUntil(10_000);
        assertEquals(Evidence.NONE, suspect.suspicion().evidence());
    }

    /** When half of a cluster is gone there is more to ask than the budget pays for. */
    @Test
    void shouldGoOnUntilTheBudgetHasLetEnoughPingsLeave() {
        final Parts poor = new Parts(0, 42, new SendLimits(100, 200 * Cluster.MS)).withMembers(99);
        final SuspicionVerifier other = poor.detector().verifier();
        final Member silent = poor.member(1);
        poor.membership.suspect(silent, 0);
        other.onAccused(silent, 0);
        int pings = 0;
        while (silent.suspicion().evidence() == Evidence.NONE) {
            final long atNs = other.deadlineNs();
            assertTrue(atNs < 20_000 * Cluster.MS, "pings=" + pings);
            poor.outbox.at(atNs);
            other.run(atNs);
            for (final Sent packet : poor.transport.take()) {
                final Heard.Ping ping =
                        Packets.all(List.of(packet), Heard.Ping.class).get(0);
                if (ping.target() == silent.hash()) {
                    pings++;
                } else {
                    other.onAck(ping.target(), ping.sequence(), atNs);
                }
            }
        }
        assertEquals(4, pings);
    }

    /** It has not heard what it is accused of, and nobody else will tell it. */
    @Test
    void shouldAskASuspectAgainWhenNobodyWasHeard() {
        accuse(suspect);
        runUntil(2_500);
        parts.transport.take();
        runUntil(4_000);
        answer(pingTo(suspect));
        assertRefutationEndsThePings();
    }

    private void assertRefutationEndsThePings() {
        refute(parts, suspect);
        parts.transport.take();
        runUntil(nowMs + 60_000);
        assertEquals(List.of(), parts.transport.take());
        assertEquals(Long.MAX_VALUE, verifier.deadlineNs());
    }

    private Sent findSilence() {
        accuse(suspect);
        runUntil(0);
        Sent first = null;
        while (nowMs < SILENCE_MS) {
            for (final Sent packet : parts.transport.take()) {
                if (!packet.destination().equals(suspect.address())) {
                    answer(packet);
                } else if (first == null) {
                    first = packet;
                }
            }
            runUntil(nowMs + 50);
        }
        assertEquals(Evidence.SILENT, suspect.suspicion().evidence());
        return first;
    }

    /** The accusation was lost, or the member is of a release that answers before it reads: there is no refutation. */
    @Test
    void shouldTakeBackWhatItSawWhenTheAnswerComesLate() {
        final Sent first = findSilence();
        answer(first);
        assertEquals(MemberState.SUSPECT, suspect.state());
        assertEquals(Evidence.NONE, suspect.suspicion().evidence());
    }

    @Test
    void shouldLookAgainWhenThereIsANewReasonAfterAnAnswer() {
        answer(findSilence());
        verifier.onAccused(suspect, nowNs());
        runUntil(nowMs);
        assertEquals(1, Packets.all(List.of(pingTo(suspect)), Heard.Ping.class).size());
    }

    @Test
    void shouldNotCountTheTimeInWhichThisNodeDidNotListen() {
        accuse(suspect);
        runUntil(0);
        while (nowMs < SILENCE_MS - 50) {
            answerAllBut(suspect);
            runUntil(nowMs + 50);
        }
        nowMs += 500;
        verifier.onStalled(500 * Cluster.MS);
        runUntil(nowMs);
        assertEquals(Evidence.NONE, suspect.suspicion().evidence());
        runUntil(nowMs + 50);
        assertEquals(Evidence.SILENT, suspect.suspicion().evidence());
    }

    /** A node that is deaf for a moment would not look again, though others go on to accuse. */
    @Test
    void shouldLookAgainWhenTheLastLookWasInVainAndMoreIsSaid() {
        accuse(suspect);
        runUntil(5_000);
        parts.transport.take();
        parts.membership.apply(
                Cluster.claim(MemberState.SUSPECT, 1, suspect.incarnation(), Cluster.hash(5), false), false, nowNs());
        verifier.onAccused(suspect, nowNs());
        runUntil(5_000);
        assertEquals(
                suspect.hash(),
                Packets.all(List.of(pingTo(suspect)), Heard.Ping.class).get(0).target());
    }

    /** Where only the way between the two is cut, others reach it, and nobody needs to hear of that. */
    @Test
    void shouldAccuseNobodyWhomOthersReach() {
        verifier.onUnanswered(suspect, 0);
        runUntil(0);
        answerAllBut(suspect);
        verifier.onAnswered(suspect);
        runUntil(5_000);
        assertEquals(List.of(), parts.table.suspects());
        assertEquals(List.of(), parts.transport.take());
    }

    @Test
    void shouldNotifyASuspectWhoseLateAckPredatesTheSuspicion() {
        verifier.onUnanswered(suspect, 0);
        runUntil(0);
        final Sent earlyPing = pingTo(suspect);
        while (suspect.suspicion() == null) {
            runUntil(nowMs + 50);
            answerAllBut(suspect);
        }

        answer(earlyPing);
        // This loses the ping that measures the round trip.
        parts.transport.take();
        runUntil(nowMs + 50);

        final Heard first = Packets.read(pingTo(suspect)).get(0);
        assertEquals(
                MemberState.SUSPECT,
                assertInstanceOf(Heard.Member.class, first).claim().state());
        refute(parts, suspect);
        runUntil(nowMs + 50);
        assertTrue(parts.transport.take().stream()
                .noneMatch(packet -> packet.destination().equals(suspect.address())));
    }
}
