package io.gossip.core.membership;

import static io.gossip.core.wire.MemberState.ALIVE;
import static io.gossip.core.wire.MemberState.DEAD;
import static io.gossip.core.wire.MemberState.GONE;
import static io.gossip.core.wire.MemberState.LEFT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules for the ages of departures, for discounting members and for evicting them. */
class DepartureTest {
    private static final long MINUTE = 60_000_000_000L;
    private static final long NOW = 100 * MINUTE;
    private static final long GENERATION = 1_000;

    private final Parts parts = new Parts();
    private final FailedMemberExpiry expiry = new FailedMemberExpiry(parts.table, 5 * MINUTE);

    private static MemberClaim claim(final MemberState state, final int n, final long generation, final long accuser) {
        return new MemberClaim(
                state, Cluster.id(n), Cluster.hash(n), Cluster.address(n), Cluster.inc(generation, 0), accuser, true);
    }

    private static MemberClaim aged(final MemberState state, final int n, final int minutes) {
        return claim(state, n, GENERATION, 0).withAge(minutes * MINUTE);
    }

    private ClaimOutcome apply(final MemberClaim claim) {
        final ClaimOutcome outcome = parts.membership.apply(claim, false, NOW);
        expiry.run(NOW);
        return outcome;
    }

    private ClaimOutcome applyUnverified(final MemberClaim claim) {
        return parts.membership.apply(claim, false, false, NOW);
    }

    private void fillTableFrom(final int first) {
        for (int n = first; n <= Parts.MAX_MEMBERS; n++) {
            apply(aged(ALIVE, n, 0));
        }
    }

    @Test
    void shouldContinueTheAgeOfAnUnknownMember() {
        apply(aged(DEAD, 1, 2));

        assertEquals(NOW + 3 * MINUTE, expiry.deadlineNs());
        assertEquals(NOW - 2 * MINUTE + Parts.REAP_AFTER_NS, parts.reaper.deadlineNs());
        assertEquals(3 * MINUTE, parts.member(1).toHearsay(NOW + MINUTE).ageNs());
    }

    @Test
    void shouldNotBackdateAFailureBeyondTheTimeWhenTheMemberWasPresent() {
        parts.withMembers(1);
        apply(aged(DEAD, 1, 50));
        parts.membership.run(NOW + 10 * MINUTE);
        apply(aged(DEAD, 1, 50));
        apply(claim(DEAD, 1, GENERATION + 1, 0).withAge(50 * MINUTE));

        assertEquals(NOW + 15 * MINUTE, expiry.deadlineNs());
    }

    @Test
    void shouldCountARecentFailureOfAMemberWhoseEarlierOneHasExpired() {
        apply(aged(DEAD, 1, 50));
        assertFalse(parts.member(1).snapshot().counts());

        apply(claim(DEAD, 1, GENERATION + 1, 0).withAge(MINUTE));
        assertEquals(NOW + 4 * MINUTE, expiry.deadlineNs());
    }

    @Test
    void shouldNeverCountAMemberKnownOnlyFromUnverifiedFailures() {
        applyUnverified(claim(DEAD, 1, GENERATION, 0));
        applyUnverified(claim(DEAD, 1, GENERATION + 1, 0));

        assertEquals(1, parts.table.countedSize());
    }

    @Test
    void shouldDiscountARemovedMemberOnlyWhenThatGenerationHasLeft() {
        apply(aged(DEAD, 1, 0));
        assertTrue(parts.reaper.tryBury(aged(GONE, 1, 90), NOW));
        apply(aged(DEAD, 1, 90));
        apply(claim(LEFT, 1, GENERATION - 1, Cluster.hash(2)));
        assertEquals(List.of(Cluster.id(1)), parts.gone.countedIds());

        apply(aged(LEFT, 1, 0));
        assertEquals(List.of(), parts.gone.countedIds());
    }

    @Test
    void shouldKeepCountingARemovedMemberThatFailsAgainUnseen() {
        apply(aged(DEAD, 1, 0));
        parts.reaper.tryBury(aged(GONE, 1, 0), NOW);
        applyUnverified(claim(DEAD, 1, GENERATION + 1, 0));

        assertEquals(2, parts.table.countedSize());
    }

    @Test
    void shouldNotBackdateAFailureBeyondTheDepartureOfARemovedMember() {
        apply(aged(DEAD, 1, 1));
        parts.reaper.tryBury(aged(GONE, 1, 0), NOW);
        apply(claim(DEAD, 1, GENERATION + 1, 0).withAge(50 * MINUTE));

        assertEquals(2, parts.table.countedSize());
        assertEquals(NOW + 4 * MINUTE, expiry.deadlineNs());
    }

    @Test
    void shouldNotPassOnAForgottenMemberAsOneThatLeftGracefully() {
        apply(claim(LEFT, 1, GENERATION, Cluster.hash(2)));

        assertFalse(parts.member(1).toHearsay(NOW).isGracefulLeave());
    }

    @Test
    void shouldEvictTheEarliestLeaveAndNoFailureWhenTheTableIsFull() {
        apply(aged(DEAD, 1, 30));
        apply(aged(LEFT, 2, 10));
        apply(aged(LEFT, 3, 20));
        fillTableFrom(4);

        assertEquals(ClaimOutcome.APPLIED, apply(aged(ALIVE, Parts.MAX_MEMBERS + 1, 0)));
        assertNull(parts.member(3));
        assertNotNull(parts.member(2));
        assertEquals(ClaimOutcome.APPLIED, apply(aged(DEAD, Parts.MAX_MEMBERS + 2, 0)));
        assertEquals(ClaimOutcome.REFUSED, apply(aged(ALIVE, Parts.MAX_MEMBERS + 3, 0)));
    }

    @Test
    void shouldNotEvictForAnUnverifiedMemberOrAnEarlierLeave() {
        apply(aged(LEFT, 1, 10));
        fillTableFrom(2);

        applyUnverified(aged(ALIVE, Parts.MAX_MEMBERS + 1, 0));
        applyUnverified(aged(DEAD, Parts.MAX_MEMBERS + 2, 0));
        apply(aged(LEFT, Parts.MAX_MEMBERS + 3, 20));
        apply(aged(LEFT, Parts.MAX_MEMBERS + 4, 0));
        assertNotNull(parts.member(1));

        apply(aged(LEFT, Parts.MAX_MEMBERS + 5, 5));
        assertNull(parts.member(1));
    }

    @Test
    void shouldKeepAnEvictedMemberOutWhenItsTombstoneIsLost() {
        apply(aged(LEFT, 1, 10));
        parts.reaper.tryEvictOldest();
        parts.gone.clear();

        assertEquals(ClaimOutcome.IGNORED, apply(aged(LEFT, 1, 10)));
    }
}
