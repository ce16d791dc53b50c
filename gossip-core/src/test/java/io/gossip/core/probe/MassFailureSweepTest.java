package io.gossip.core.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Incarnation;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.membership.Member;
import io.gossip.core.wire.MemberState;
import org.junit.jupiter.api.Test;

/** A hundred members, this node included: ten silent ones are a tenth. */
class MassFailureSweepTest {
    private static final long INTERVAL_NS = 1_000 * Cluster.MS;
    private static final int TENTH = 10;

    private final Parts parts = new Parts().withMembers(99);
    private final MassFailureSweep sweep = sweepOf(parts);

    private static MassFailureSweep sweepOf(final Parts parts) {
        final CheckTable checks =
                new CheckTable(Cluster.intervals(), new CheckPinger(parts.probeParts(), parts.random));
        return new MassFailureSweep(Cluster.intervals(), parts.probeParts(), checks);
    }

    /** This node finds a member silent, and suspects it for that. */
    private void silence(final int n, final long nowNs) {
        final Member member = parts.member(n);
        sweep.onFailure(member, nowNs);
        parts.membership.suspect(member, nowNs);
    }

    private int checked(final long nowNs) {
        return checked(sweep, nowNs);
    }

    private static int checked(final MassFailureSweep sweep, final long nowNs) {
        int checked = 0;
        while (sweep.nextOrNull(nowNs) != null) {
            checked++;
        }
        return checked;
    }

    @Test
    void shouldCheckAllWhenATenthIsSilentAtTheSameTime() {
        for (int n = 1; n < TENTH; n++) {
            silence(n, 0);
        }
        assertEquals(16, checked(0), "a sample");
        silence(TENTH, 0);
        assertEquals(99, checked(0));
    }

    /** However long that goes on: as with a restart of all, or one bad machine after the other. */
    @Test
    void shouldCheckNobodyWhenOneAfterTheOtherFailsAndComesBack() {
        for (int n = 1; n <= 99; n++) {
            final long nowNs = n * INTERVAL_NS;
            silence(n, nowNs);
            assertEquals(0, checked(nowNs), "after " + n);
            final Incarnation refuted = Cluster.inc(Cluster.FIRST_COUNTER, 1);
            parts.membership.apply(Cluster.claim(MemberState.ALIVE, n, refuted), true, nowNs);
            assertEquals(MemberState.ALIVE, parts.member(n).state());
        }
    }

    @Test
    void shouldForgetWhoHasBeenSilentForLong() {
        for (int n = 1; n <= 99; n++) {
            final long nowNs = 11L * n * INTERVAL_NS;
            silence(n, nowNs);
            assertEquals(0, checked(nowNs), "after " + n);
        }
    }

    @Test
    void shouldCountAMemberOnce() {
        for (int i = 0; i < 2 * TENTH; i++) {
            silence(1, i * INTERVAL_NS);
        }
        assertEquals(0, checked(2 * TENTH * INTERVAL_NS));
    }

    /** A tenth of twenty would be two. */
    @Test
    void shouldCheckAllOnlyWhenThreeAtLeastAreSilent() {
        final Parts few = new Parts().withMembers(19);
        final MassFailureSweep ofFew = sweepOf(few);
        for (int n = 1; n <= 3; n++) {
            assertEquals(0, checked(ofFew, 0), "before " + n);
            ofFew.onFailure(few.member(n), 0);
            few.membership.suspect(few.member(n), 0);
        }
        assertEquals(19, checked(ofFew, 0));
    }

    @Test
    void shouldCheckAllAgainOnlyWhenTheLastRoundFoundMore() {
        for (int n = 1; n <= TENTH; n++) {
            silence(n, 0);
        }
        assertEquals(99, checked(0));
        for (int round = 1; round <= 3; round++) {
            final long dueNs = round * INTERVAL_NS;
            silence(TENTH + round, dueNs - INTERVAL_NS / 2);
            assertEquals(0, checked(dueNs - 1), "one round in an interval");
            assertEquals(99, checked(dueNs), "round " + round);
        }
        assertEquals(0, checked(10 * INTERVAL_NS), "the last round found nobody");
    }
}
