package io.gossip.core.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.membership.Evidence;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.Successors;
import io.gossip.core.wire.MemberState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The system of a member says that its port is open, or refuses, or that a connection has ended. */
class ConnectionMonitorTest extends FailureDetectorCase {
    private final ConnectionMonitor connections = detector.connections();

    private void update(final long nowNs) {
        connections.update(nowNs);
        detector.ports().update(nowNs);
    }

    private void refuse(final int times) {
        for (int i = 0; i < times; i++) {
            connections.onRefused(suspect.address());
            runUntil(nowMs);
        }
    }

    /** Somebody else is sure of it. */
    private void tellDeath() {
        parts.membership.apply(
                Cluster.claim(MemberState.DEAD, 1, suspect.incarnation(), Cluster.hash(5), false), false, nowNs());
        verifier.onAccused(suspect, nowNs());
        runUntil(nowMs);
    }

    @Test
    void shouldTakeTwoRefusalsOfAPortThatWasOpenForAnEndWhenADeathIsTold() {
        suspect.onPortOpen(Long.MAX_VALUE);
        accuse(suspect);
        runUntil(0);
        assertEquals(List.of(suspect.address()), parts.transport.takeKnocks());
        tellDeath();
        refuse(1);
        assertEquals(Evidence.NONE, suspect.suspicion().evidence());
        runUntil(50);
        refuse(1);
        assertEquals(Evidence.REFUSING, suspect.suspicion().evidence());
    }

    /** A filter that was set up a moment ago refuses, too. */
    @Test
    void shouldTakeRefusalsForNothingUntilADeathIsTold() {
        suspect.onPortOpen(Long.MAX_VALUE);
        accuse(suspect);
        runUntil(0);
        refuse(2);
        assertEquals(Evidence.NONE, suspect.suspicion().evidence());
        tellDeath();
        assertEquals(Evidence.REFUSING, suspect.suspicion().evidence());
    }

    /** The socket may outlive the connections by a moment. */
    @Test
    void shouldNotCountARefusalBeforeAnAcceptance() {
        suspect.onPortOpen(Long.MAX_VALUE);
        accuse(suspect);
        tellDeath();
        refuse(1);
        connections.onAccepted(suspect.address());
        refuse(1);
        assertEquals(Evidence.NONE, suspect.suspicion().evidence());
        refuse(1);
        assertEquals(Evidence.REFUSING, suspect.suspicion().evidence());
    }

    /** A refutation ends all that was seen of the member before. */
    @Test
    void shouldNotCountARefusalBeforeARefutation() {
        suspect.onPortOpen(Long.MAX_VALUE);
        accuse(suspect);
        runUntil(0);
        refuse(1);
        refute(parts, suspect);
        accuse(suspect);
        tellDeath();
        refuse(1);
        assertEquals(Evidence.NONE, suspect.suspicion().evidence());
        refuse(1);
        assertEquals(Evidence.REFUSING, suspect.suspicion().evidence());
    }

    /** A filter that rejects connections looks the same, and a pause at the wrong moment would be a death. */
    @Test
    void shouldTakeNoRefusalForAnythingWhereThePortWasNeverSeenOpenInThisLife() {
        suspect.onPortOpen(Long.MAX_VALUE);
        parts.membership.apply(Cluster.claim(MemberState.ALIVE, 1, Cluster.inc(Cluster.FIRST_COUNTER + 1, 0)), true, 0);
        accuse(suspect);
        tellDeath();
        refuse(5);
        assertEquals(Evidence.NONE, suspect.suspicion().evidence());
    }

    @Test
    void shouldLookAtAMemberWhoseConnectionEndedAndAccuseItOfNothingWhenItAnswers() {
        update(0);
        final NodeAddress neighbour =
                parts.transport.takeWatched().get(1).iterator().next();
        connections.onEnded(neighbour);
        runUntil(0);
        final Sent ping = parts.transport.take().stream()
                .filter(packet -> packet.destination().equals(neighbour))
                .findFirst()
                .orElseThrow();
        assertEquals(List.of(), Packets.all(List.of(ping), Heard.Member.class), "the end accuses nobody");
        answer(ping);
        assertEquals(Long.MAX_VALUE, verifier.deadlineNs());
        assertEquals(List.of(), parts.table.suspects());
    }

    @Test
    void shouldAccuseAMemberWhoseConnectionEndedAndWhosePortRefuses() {
        update(0);
        final NodeAddress neighbour =
                parts.transport.takeWatched().get(1).iterator().next();
        connections.onAccepted(neighbour);
        connections.onEnded(neighbour);
        runUntil(0);
        connections.onRefused(neighbour);
        runUntil(50);
        connections.onRefused(neighbour);
        runUntil(50);
        final Member ended = parts.table.suspects().get(0);
        assertEquals(neighbour, ended.address());
        assertEquals(Evidence.ENDED, ended.suspicion().evidence());
    }

    /** Only a port that closes between the join and the first watch shows an exit. A firewall explains the other refusals as well. */
    @ParameterizedTest(name = "new={0} port was open={1} watch has opened={2}")
    @CsvSource({"true,true,false,true", "false,true,false,false", "true,false,false,false", "true,true,true,false"})
    void shouldTakeARefusedWatchForAnExitOnlyRightAfterAJoin(
            final boolean isNew, final boolean wasOpen, final boolean isWatched, final boolean isExit) {
        if (isNew) {
            detector.ports().onJoined(suspect, 0);
        }
        if (wasOpen) {
            suspect.onPortOpen(Long.MAX_VALUE);
        }
        connections.onAdmitted(suspect, 0);
        update(0);
        if (isWatched) {
            connections.onAccepted(suspect.address());
        }

        refuse(3);

        assertEquals(isExit ? List.of(suspect) : List.of(), parts.table.suspects());
    }

    @Test
    void shouldWatchTheNextOnTheRingAndANewLifeAnew() {
        final List<Member> next = List.copyOf(new Successors(parts.table, parts.identity.hash(), 3).next());
        final Set<NodeAddress> all =
                new HashSet<>(next.stream().map(Member::address).toList());
        update(0);
        assertEquals(List.of(Set.of(), all), parts.transport.takeWatched());
        update(2_000 * Cluster.MS);
        assertEquals(List.of(), parts.transport.takeWatched(), "nothing has changed");
        final int restarted = numberOf(next.get(1));
        parts.membership.apply(
                Cluster.claim(MemberState.ALIVE, restarted, Cluster.inc(Cluster.FIRST_COUNTER + 1, 0)), true, 0);
        update(4_000 * Cluster.MS);
        final Set<NodeAddress> others = new HashSet<>(all);
        others.remove(next.get(1).address());
        assertEquals(List.of(others, all), parts.transport.takeWatched());
    }

    /** There is room for few, and a member whose answers get lost asks again and again. */
    @Test
    void shouldGoOnWatchingAGuestHoweverOftenAnotherIsLetIn() {
        final List<Member> others = new ArrayList<>(parts.table.all());
        others.removeAll(new Successors(parts.table, parts.identity.hash(), 3).next());
        final Member once = others.get(1);
        final Member often = others.get(2);
        connections.onAdmitted(once, 0);
        for (int i = 0; i < 20; i++) {
            connections.onAdmitted(often, 0);
        }
        update(0);
        final Set<NodeAddress> watched = parts.transport.takeWatched().get(1);
        assertTrue(watched.containsAll(List.of(once.address(), often.address())), watched.toString());
    }

    private int numberOf(final Member member) {
        for (int i = 1; ; i++) {
            if (parts.member(i) == member) {
                return i;
            }
        }
    }

    @Test
    void shouldAskEachPortOnceWhetherItIsOpen() {
        final Parts many = new Parts().withMembers(25);
        final FailureDetector other = many.detector();
        final Set<NodeAddress> asked = new HashSet<>();
        for (int i = 0; i < 5; i++) {
            other.ports().update(i * 1_000L * Cluster.MS);
            final List<NodeAddress> knocks = many.transport.takeKnocks();
            assertTrue(knocks.size() <= 16, "a few at a time: " + knocks.size());
            for (final NodeAddress address : knocks) {
                assertTrue(asked.add(address), "twice: " + address);
                other.connections().onAccepted(address);
            }
        }
        assertEquals(25, asked.size());
        for (int i = 1; i <= 25; i++) {
            assertTrue(many.member(i).hasOpenPort());
        }
    }

    @Test
    void shouldKnowWhoIsNearByHowSoonTheirSystemsAnswer() {
        update(0);
        final List<NodeAddress> knocks = parts.transport.takeKnocks();
        connections.onAccepted(knocks.get(0), Cluster.MS);
        connections.onAccepted(knocks.get(1), 80 * Cluster.MS);
        connections.onAccepted(knocks.get(2));
        assertEquals(
                List.of(knocks.get(0)),
                parts.table.peers().stream()
                        .filter(member -> member.link().isNear())
                        .map(Member::address)
                        .toList());
    }

    private int knocksUntil(final long ms) {
        runUntil(ms);
        return parts.transport.takeKnocks().size();
    }

    /** Else they alone would fill a narrow link. */
    @Test
    void shouldNotKnockAtAFarMemberAgainWhileTheAnswerMayBeUnderWay() {
        putFarAway(suspect);
        accuse(suspect);
        accuse(parts.member(3));
        assertEquals(2, knocksUntil(0));
        assertEquals(1, knocksUntil(50), "at the near one, which would have answered");
        connections.onAccepted(parts.member(3).address());
        connections.onAccepted(parts.member(3).address());
        assertEquals(0, knocksUntil(99));
        assertEquals(1, knocksUntil(200));
    }

    /** Many are checked and no port answers, so each check would try again at every step. */
    @Test
    void shouldMakeAHundredConnectionAttemptsASecondWhenMoreAreWanted() {
        for (int n = 1; n <= 99; n++) {
            accuse(parts.member(n));
        }
        final List<Integer> steps = new ArrayList<>();
        for (int ms = 0; ms <= 1_500; ms += 50) {
            steps.add(knocksUntil(ms));
        }
        for (int first = 0; first + 20 <= steps.size(); first++) {
            final List<Integer> second = steps.subList(first, first + 20);
            assertEquals(100, second.stream().mapToInt(count -> count).sum(), "from step " + first + " of " + steps);
        }
    }
}
