package io.gossip.core.messenger.unicast.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.MessageLimits;
import io.gossip.core.finding.Findings;
import io.gossip.core.fixture.Parts;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A route whose relay delivers letters in 100 ms receives one acknowledgement through another relay. */
class RouteTest {
    private static final long MS = 1_000_000;

    private final Parts parts = new Parts().withMembers(3);
    private final UnicastContext context = new UnicastContext(
            parts.context(), MessageLimits.defaults(), new Findings(), (member, lane, sequence) -> 0, 1_000 * MS);
    private final Peer peer = context.peer(parts.member(1).hash());
    private final Route route = peer.datagrams.route;
    private final long current = parts.member(2).hash();
    private final long other = parts.member(3).hash();
    private long nowNs;

    private void acknowledge(final long via, final long afterMs, final long roundTripMs) {
        nowNs += afterMs * MS;
        route.onAcknowledged(new SentLetter(peer, via, nowNs - roundTripMs * MS), via, nowNs);
    }

    @BeforeEach
    void establishRoute() {
        for (int i = 0; i < 100; i++) {
            acknowledge(current, 100, 100);
        }
    }

    @ParameterizedTest
    @CsvSource({"40, true", "60, false"})
    void shouldLeaveAWorkingRelayOnlyForOneTwiceAsFast(final long roundTripMs, final boolean isReplaced) {
        acknowledge(other, 1, roundTripMs);
        assertEquals(isReplaced ? other : current, route.relay());
    }

    @ParameterizedTest
    @CsvSource({"180, true", "300, false"})
    void shouldLeaveASilentRelayForOneHalfAsFast(final long roundTripMs, final boolean isReplaced) {
        acknowledge(other, roundTripMs + 1, roundTripMs);
        assertEquals(isReplaced ? other : current, route.relay());
    }

    @ParameterizedTest
    @CsvSource({"1000, true", "999, false"})
    void shouldAcceptAnyRelayAfterASecondOfSilence(final long silenceMs, final boolean isReplaced) {
        acknowledge(other, silenceMs, 900);
        assertEquals(isReplaced ? other : current, route.relay());
    }

    private void acknowledgeRepeated(final long firstRelay, final long totalMs) {
        final SentLetter repeated = new SentLetter(peer, firstRelay, nowNs - 100 * MS);
        repeated.firstRelay = firstRelay;
        repeated.firstSentNs = nowNs - totalMs * MS;
        route.onAcknowledged(repeated, firstRelay, nowNs);
    }

    /** Keeps the other relay as the route for a time, and returns the route after one fast letter of the former relay. */
    private long routeAfterFastLetter(final int seconds) {
        for (int i = 0; i < 10 * seconds; i++) {
            acknowledge(other, 100, 100);
        }
        assertEquals(other, route.relay());
        acknowledge(current, 1, 10);
        return route.relay();
    }

    @ParameterizedTest
    @CsvSource({"300, 9, false", "300, 10, true", "999, 3, false", "1000, 3, true"})
    void shouldAvoidALossyRelayForTenSecondsButNotOneThatHadAnOutage(
            final int totalMs, final int seconds, final boolean returns) {
        acknowledgeRepeated(current, totalMs);
        acknowledge(other, 1, 10);

        assertEquals(returns ? current : other, routeAfterFastLetter(seconds));
    }

    @Test
    void shouldNotBlameARelayForLettersThatArriveAfterTheRouteHasLeftIt() {
        acknowledge(other, 1, 10);
        acknowledgeRepeated(current, 300);

        assertEquals(current, routeAfterFastLetter(3));
    }

    @Test
    void shouldOfferItsOwnRelayWhenALetterWaitsAtASlowerOne() {
        context.link(current).onAnswered(MS, nowNs);
        context.link(other).onAnswered(900 * MS, nowNs);
        assertEquals(current, route.fasterRelay(other, 20_000, nowNs));
    }

    @Test
    void shouldTryTheRelayOfTheFailureDetectorWhenASearchFindsNone() {
        context.link(peer.hash).onRelayed(other);
        assertEquals(current, route.relay());
        assertEquals(0, route.fasterRelay(current, 20_000, nowNs));
        assertEquals(other, route.relay());
    }
}
