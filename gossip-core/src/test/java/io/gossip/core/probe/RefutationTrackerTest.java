package io.gossip.core.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.SuspicionTimeouts;
import io.gossip.core.wire.MemberState;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The checks of a node among five are ended by refutations, and get no acks, although other packets of the members arrive. */
class RefutationTrackerTest {
    private static final long INTERVAL_NS = Cluster.intervals().probeIntervalNs();

    private final Parts parts = new Parts().withMembers(4);
    private final FailureDetector detector = parts.detector();
    private final SuspicionVerifier verifier = detector.verifier();
    private final RefutationTracker tracker = verifier.refutations();
    private final SuspicionTimeouts timeouts = parts.membership.timeouts();
    private final long timeoutNs = timeouts.maxNs(5) + timeouts.silenceNs();
    private long nowNs;
    private boolean isHeard = true;

    private void check(final int count) {
        for (int n = 1; n <= count; n++) {
            parts.membership.suspect(parts.member(n), nowNs);
            verifier.onAccused(parts.member(n), nowNs);
        }
        verifier.run(nowNs);
        parts.transport.take();
    }

    private void checkAndRefute(final int count) {
        check(count);
        for (int n = 1; n <= count; n++) {
            FailureDetectorCase.refute(parts, parts.member(n));
        }
    }

    private void runUntil(final long endNs) {
        while (tracker.deadlineNs() <= endNs) {
            nowNs = Math.max(nowNs, tracker.deadlineNs());
            parts.outbox.at(nowNs);
            if (isHeard) {
                parts.table.peers().forEach(verifier::onPacketFrom);
            }
            tracker.run(nowNs);
        }
    }

    private static Set<NodeId> ids(final int... numbers) {
        return IntStream.of(numbers).mapToObj(Cluster::id).collect(Collectors.toSet());
    }

    @Test
    void shouldExcludeMembersThatHaveNotAnsweredForLongerThanAnySuspicion() {
        checkAndRefute(3);

        runUntil(timeoutNs / 2 - 1);
        assertEquals(List.of(), parts.transport.take());
        runUntil(timeoutNs - 1);
        assertEquals(ids(), tracker.excluded());
        runUntil(timeoutNs + INTERVAL_NS);
        assertEquals(ids(1, 2, 3), tracker.excluded());
    }

    @Test
    void shouldSendNothingWhileMostMembersAnswer() {
        checkAndRefute(2);

        runUntil(3 * timeoutNs);

        assertEquals(ids(), tracker.excluded());
        assertEquals(List.of(), parts.transport.take());
    }

    @Test
    void shouldSendNothingWhenOnlyPacketsFromBeforeTheCutArrive() {
        isHeard = false;
        checkAndRefute(3);
        verifier.onPacketFrom(parts.member(1));

        runUntil(3 * timeoutNs / 2);

        assertEquals(ids(), tracker.excluded());
        assertEquals(List.of(), parts.transport.take());
    }

    @Test
    void shouldCountTheMembersAgainWhenTheirPacketsStopArriving() {
        checkAndRefute(3);
        runUntil(2 * timeoutNs);

        isHeard = false;

        runUntil(3 * timeoutNs);
        assertEquals(ids(1, 2, 3), tracker.excluded());
        runUntil(5 * timeoutNs);
        assertEquals(ids(), tracker.excluded());
    }

    @Test
    void shouldLeaveMembersThatDoNotRefuteToTheirSuspicions() {
        check(3);

        runUntil(3 * timeoutNs);

        assertEquals(ids(), tracker.excluded());
        assertEquals(List.of(), parts.transport.take());
    }

    @Test
    void shouldCountAMemberAtOnceWhenItAnswersAPing() {
        checkAndRefute(4);
        runUntil(2 * timeoutNs);
        final Sent last = parts.transport.take().getLast();
        final Heard.Ping ping = Packets.all(List.of(last), Heard.Ping.class).getFirst();

        verifier.onAck(ping.target(), ping.sequence(), nowNs);

        assertEquals(3, tracker.excluded().size());
        assertFalse(tracker.excluded().contains(parts.table.find(ping.target()).id()));
    }

    @Test
    void shouldCountAMemberAtOnceWhenItAnswersAProbe() {
        checkAndRefute(4);
        runUntil(2 * timeoutNs);

        verifier.onAnswered(parts.member(1));

        assertEquals(ids(2, 3, 4), tracker.excluded());
    }

    @Test
    void shouldCountAMemberAtOnceWhenItAnswersThroughTheKnownRelay() {
        final Member relay = parts.member(4);
        verifier.onRelayed(parts.member(1), relay.hash(), nowNs);
        checkAndRefute(3);
        runUntil(2 * timeoutNs);
        final Heard.PingRequest request = Packets.all(parts.transport.take(), Heard.PingRequest.class).stream()
                .filter(each -> each.target() == Cluster.hash(2))
                .toList()
                .getLast();

        verifier.onAck(relay.hash(), request.sequence(), nowNs);

        assertEquals(ids(1, 3), tracker.excluded());
    }

    @Test
    void shouldAskAMemberThatAnswersWhenNoRelayIsKnownAndRememberIt() {
        checkAndRefute(3);
        runUntil(timeoutNs / 2);
        final Heard.PingRequest request =
                Packets.all(parts.transport.take(), Heard.PingRequest.class).getFirst();

        verifier.onAck(Cluster.hash(4), request.sequence(), nowNs);

        assertEquals(Cluster.hash(4), parts.table.find(request.target()).link().relay());
        runUntil(3 * timeoutNs);
        assertEquals(ids(), tracker.excluded());
    }

    @Test
    void shouldForgetAMemberThatHasLeft() {
        checkAndRefute(4);
        runUntil(2 * timeoutNs);

        parts.membership.apply(
                Cluster.claim(MemberState.LEFT, 1, parts.member(1).incarnation()), true, nowNs);
        runUntil(nowNs + INTERVAL_NS);

        assertEquals(ids(2, 3, 4), tracker.excluded());
    }

    @Test
    void shouldCountAMemberThatHasRestarted() {
        checkAndRefute(4);
        runUntil(2 * timeoutNs);

        parts.membership.apply(
                Cluster.claim(MemberState.ALIVE, 1, Cluster.inc(Cluster.FIRST_COUNTER + 1, 0)), true, nowNs);
        runUntil(nowNs + INTERVAL_NS);

        assertEquals(ids(2, 3, 4), tracker.excluded());
    }

    /** The check may have been the last packet of an outage long ago. */
    @Test
    void shouldPingAMemberSeveralTimesWhenItRefutesLongAfterItsCheck() {
        check(3);
        runUntil(3 * timeoutNs);

        for (int n = 1; n <= 3; n++) {
            FailureDetectorCase.refute(parts, parts.member(n));
        }

        runUntil(nowNs + 4 * INTERVAL_NS);
        assertEquals(ids(), tracker.excluded());
        runUntil(nowNs + INTERVAL_NS);
        assertEquals(ids(1, 2, 3), tracker.excluded());
    }

    @Test
    void shouldNotCountThePausesOfThisNode() {
        checkAndRefute(3);

        verifier.onStalled(timeoutNs);

        runUntil(2 * timeoutNs - 1);
        assertTrue(tracker.excluded().isEmpty());
        runUntil(2 * timeoutNs + INTERVAL_NS);
        assertEquals(ids(1, 2, 3), tracker.excluded());
    }
}
