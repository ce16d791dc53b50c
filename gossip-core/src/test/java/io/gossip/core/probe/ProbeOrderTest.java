package io.gossip.core.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Incarnation;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.Successors;
import io.gossip.core.wire.MemberState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ProbeOrderTest {
    private final Parts parts = new Parts();
    private final ProbeOrder order = new ProbeOrder(parts.table, parts.random, null);

    private List<Member> round(final int n) {
        final List<Member> round = new ArrayList<>();
        for (int i = 0; i < n; i++) {
            round.add(order.next());
        }
        return round;
    }

    @Test
    void shouldGiveNobodyWhenAlone() {
        assertNull(order.next());
        assertNull(order.next());
    }

    @Test
    void shouldReachEveryMemberOncePerRoundInEverNewOrders() {
        parts.withMembers(20);
        final Set<List<Member>> orders = new HashSet<>();
        for (int i = 0; i < 50; i++) {
            final List<Member> round = round(20);
            assertEquals(20, new HashSet<>(round).size());
            orders.add(round);
        }
        assertEquals(50, orders.size());
    }

    /** Node n fails, and is back in its next incarnation. */
    private void comeBack(final int n) {
        final Incarnation last = parts.member(n).incarnation();
        parts.kill(n, last, 0);
        final long life = last.generation().counter();
        parts.membership.apply(Cluster.claim(MemberState.ALIVE, n, Cluster.inc(life, last.refutation() + 1)), false, 0);
    }

    private int numberOf(final Member member) {
        for (int i = 1; ; i++) {
            if (parts.member(i) == member) {
                return i;
            }
        }
    }

    @Test
    void shouldPassOverTheGoneAndTakeNewcomersInWhatIsLeftOfTheRound() {
        parts.withMembers(3);
        final Member first = order.next();
        for (int i = 1; i <= 3; i++) {
            if (parts.member(i) != first) {
                parts.kill(i, Cluster.inc(1_000, 0), 0);
                break;
            }
        }
        parts.membership.apply(Cluster.alive(4), false, 0);
        final Set<Member> rest = new HashSet<>(round(2));
        rest.add(first);
        assertEquals(new HashSet<>(parts.table.peers()), rest);
        assertEquals(new HashSet<>(parts.table.peers()), new HashSet<>(round(3)));
    }

    /** Killed again right after it came back, it would not be missed for up to a whole round more. */
    @Test
    void shouldProbeWhoCameBackInWhatIsLeftOfTheRoundAtARandomPlace() {
        parts.withMembers(20);
        final Set<Integer> places = new HashSet<>();
        for (int i = 0; i < 200; i++) {
            final Member returned = round(15).get(7);
            comeBack(numberOf(returned));
            places.add(round(6).indexOf(returned));
            assertEquals(0, parts.table.unprobedCount());
        }
        assertEquals(Set.of(0, 1, 2, 3, 4, 5), places);
    }

    /** It restarted before anybody missed it: that its last life was probed says nothing of this one. */
    @Test
    void shouldProbeANewLifeInWhatIsLeftOfTheRound() {
        parts.withMembers(20);
        final Member restarted = round(19).get(3);
        parts.membership.apply(
                Cluster.claim(MemberState.ALIVE, numberOf(restarted), Cluster.inc(Cluster.FIRST_COUNTER + 1, 0)),
                false,
                0);
        assertTrue(round(2).contains(restarted));
    }

    @Test
    void shouldNotProbeTwiceWhoWasSuspectedAndRefuted() {
        parts.withMembers(20);
        final List<Member> round = round(10);
        for (final Member member : round) {
            parts.membership.suspect(member, 0);
            parts.membership.apply(
                    Cluster.claim(MemberState.ALIVE, numberOf(member), Cluster.inc(Cluster.FIRST_COUNTER, 1)),
                    false,
                    0);
        }
        round.addAll(round(10));
        assertEquals(20, new HashSet<>(round).size());
    }

    /** Processes that start again and again would make the round last for ever. */
    @Test
    void shouldProbeAllOthersWhenSomeComeBackAllTheTime() {
        parts.withMembers(20);
        final Set<Member> probed = new HashSet<>();
        for (int i = 0; i < 200; i++) {
            probed.clear();
            for (int j = 0; j < 200; j++) {
                comeBack(1 + j % 3);
                probed.add(order.next());
            }
            assertEquals(20, probed.size());
        }
    }

    @Test
    void shouldAlsoProbeTheSuccessorBehindOneWhoseZoneIsNotKnown() {
        parts.withMembers(4).table.moveSelf((short) 2);
        for (int i = 2; i <= 4; i++) {
            parts.table.move(parts.member(i), (short) 1);
        }
        final Successors successors = new Successors(parts.table, parts.identity.hash(), 3);
        final ProbeOrder ring = new ProbeOrder(parts.table, parts.random, successors);
        final Member unknown = parts.member(1);
        final Member behind = successors.next().get(1);

        for (int i = 0; i < 10; i++) {
            assertEquals(List.of(unknown, behind), List.of(ring.next(), ring.next()));
            ring.next();
        }
        unknown.onRecord();
        for (int i = 0; i < 10; i++) {
            assertEquals(unknown, ring.next());
            ring.next();
        }
    }

    @Test
    void shouldProbeOnlyTheFirstSuccessorWithoutZones() {
        final Successors successors = new Successors(parts.withMembers(4).table, parts.identity.hash(), 3);
        final ProbeOrder ring = new ProbeOrder(parts.table, parts.random, successors);
        for (int i = 0; i < 10; i++) {
            assertEquals(successors.next().get(0), ring.next());
            ring.next();
        }
    }

    @Test
    void shouldEndWhenAllAreGoneInTheMiddleOfARound() {
        parts.withMembers(3);
        assertFalse(order.next() == null);
        for (int i = 1; i <= 3; i++) {
            parts.kill(i, Cluster.inc(1_000, 0), 0);
        }
        assertNull(order.next());
    }
}
