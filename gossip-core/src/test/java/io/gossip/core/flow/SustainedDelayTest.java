package io.gossip.core.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.fixture.Parts;
import io.gossip.core.membership.LinkTracker;
import io.gossip.core.membership.Member;
import org.junit.jupiter.api.Test;

class SustainedDelayTest {
    private static final long MS = 1_000_000;

    private final RoundTripEstimator estimator = new RoundTripEstimator();
    private long nowNs = -1_000_000 * MS;
    private final LinkTracker near = peer(0);
    private final LinkTracker far = peer(80);
    private final LinkTracker otherFar = peer(80);

    private LinkTracker peer(final int roundTripMillis) {
        final LinkTracker link = new LinkTracker();
        for (int i = 0; i < 3; i++) {
            answer(link, roundTripMillis, 1_000);
        }
        return link;
    }

    private void answer(final LinkTracker link, final int roundTripMillis, final int afterMillis) {
        nowNs += afterMillis * MS;
        estimator.onPathSample(link, roundTripMillis * MS, nowNs);
    }

    private void queue(final LinkTracker link, final int roundTripMillis) {
        answer(link, roundTripMillis, 1_000);
        answer(link, roundTripMillis, 100);
    }

    private long answerMillis(final LinkTracker link) {
        return estimator.answerNs(link, false, nowNs) / MS;
    }

    @Test
    void shouldIgnoreLateAnswersThatArriveTogether() {
        answer(far, 2_000, 1_000);
        answer(far, 1_900, 1);
        answer(near, 1_800, 1);

        assertEquals(80, answerMillis(far));
        assertEquals(0, answerMillis(near));
    }

    @Test
    void shouldIgnoreLateAnswersThatAreFarApart() {
        answer(far, 2_000, 1_000);
        answer(far, 2_000, 2_000);

        assertEquals(80, answerMillis(far));
    }

    @Test
    void shouldApplyAQueueToRemotePeersUntilTheyAnswerOnTime() {
        queue(far, 1_080);
        assertEquals(1_080, answerMillis(otherFar));

        answer(otherFar, 80, 100);

        assertEquals(80, answerMillis(otherFar));
        assertEquals(1_080, answerMillis(far));
    }

    @Test
    void shouldNotApplyAQueueToARemotePeerWhileItsZoneAnswersOnTime() {
        otherFar.onZoneAnswered(80 * MS);
        queue(far, 1_080);
        assertEquals(80, answerMillis(otherFar));
        assertEquals(0, estimator.undecidedUntilNs(otherFar, 0));

        otherFar.onZoneAnswered(1_080 * MS);

        assertEquals(1_080, answerMillis(otherFar));
    }

    @Test
    void shouldForgetTheZonesAnswerWhenThePeerAnswers() {
        otherFar.onZoneAnswered(80 * MS);
        answer(otherFar, 80, 100);

        queue(far, 1_080);

        assertEquals(1_080, answerMillis(otherFar));
    }

    @Test
    void shouldApplyAQueueToALocalPeerOnlyIfItWasLateOrTheRegionIsOverloaded() {
        queue(far, 1_080);
        assertEquals(0, answerMillis(near));
        assertEquals(1_000 * MS, estimator.answerNs(near, true, nowNs));

        answer(near, 600, 100);

        assertEquals(1_000, answerMillis(near));
    }

    @Test
    void shouldForgetAQueueWhenALatePeerAnswersOnTime() {
        queue(far, 1_080);

        answer(far, 80, 100);

        assertEquals(80, answerMillis(otherFar));
    }

    @Test
    void shouldKeepAQueueWhenAPeerAnswersOnTimeAfterAShortPause() {
        answer(near, 400, 1_000);
        nowNs += 10_000 * MS;
        queue(far, 2_080);

        answer(near, 0, 100);

        assertEquals(2_080, answerMillis(far));
    }

    @Test
    void shouldIgnoreALateAnswerThatAnotherHasOvertaken() {
        answer(far, 400, 1_000);
        answer(near, 3_000, 1_500);

        assertEquals(0, answerMillis(near));
    }

    @Test
    void shouldLetTheDelayDecayWithoutAnswers() {
        queue(near, 1_000);

        nowNs += 16_000 * MS;

        assertEquals(250, answerMillis(near));
    }

    @Test
    void shouldDecayFromTheLastAnswerThatConfirmsTheDelay() {
        queue(near, 1_000);
        nowNs += 5_000 * MS;
        queue(near, 800);

        nowNs += 7_000 * MS;

        assertEquals(1_000, answerMillis(near));
    }

    @Test
    void shouldLetTheDelayDecayWhileAnswersShowAMuchShorterQueue() {
        queue(near, 1_000);
        nowNs += 5_000 * MS;
        queue(near, 400);

        nowNs += 7_000 * MS;

        assertEquals(500, answerMillis(near));
    }

    @Test
    void shouldAwaitASecondAnswerOnlyIfTheFirstCameAfterTheGivenTime() {
        final long beforeNs = nowNs;
        answer(far, 1_000, 1_000);

        assertEquals(nowNs + 2_000 * MS, estimator.undecidedUntilNs(otherFar, beforeNs));
        assertEquals(beforeNs, estimator.undecidedUntilNs(near, beforeNs));
        assertEquals(nowNs + 1, estimator.undecidedUntilNs(far, nowNs + 1));
    }

    @Test
    void shouldPostponeRetransmissionsToALocalMemberBehindAQueue() {
        final Parts parts = new Parts().withMembers(1);
        final Member member = parts.member(1);
        parts.outbox.flow().onPingAck(member.link(), 0, 0);
        parts.outbox.flow().onPingAck(member.link(), 600 * MS, 1_000 * MS);
        parts.outbox.at(1_000 * MS);
        assertEquals(5 * MS, parts.outbox.repeatAfterNs(member, 5 * MS));

        parts.outbox.flow().onPingAck(member.link(), 600 * MS, 1_100 * MS);
        parts.outbox.at(1_100 * MS);

        assertEquals(600 * MS, parts.outbox.repeatAfterNs(member, 5 * MS));
    }
}
