package io.gossip.duties.vote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.duties.vote.Ballot.Kind;
import io.gossip.duties.vote.Reply.Verdict;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class VoterTest {
    private static final DutyTimes TIMES = DutyTimes.of(Duration.ofSeconds(3));
    private static final List<Integer> VOTERS = List.of(1, 2, 3);
    private static final DutyPart PART = new DutyPart("report", 0);
    private static final long TERM = 1_700_000_000_000L;
    private static final long ASKER = 7;
    private static final long OTHER = 8;

    private final Voter voter = new Voter(TIMES, VOTERS, new ReservationTable(0), 0);
    private long nowNs;

    private void pass(final Duration time) {
        nowNs += time.toNanos();
    }

    /** Lets it learn that nobody says anything, and grow up. */
    private void grow() {
        voter.learn(List.of(DutyRecord.NONE, DutyRecord.NONE), nowNs);
        pass(Duration.ofSeconds(4));
    }

    private DutyRecord look() {
        voter.maintain(nowNs, TERM);
        return voter.addTo(DutyRecord.NONE, nowNs);
    }

    private Reply ask(final Kind kind, final long asker, final long term, final List<Integer> voters) {
        return voter.answer(new Ballot(kind, asker, 3_000, voters, LockFields.NONE, Map.of(PART, term), 0, 0), nowNs);
    }

    private boolean confirms(final long asker, final long term) {
        final Reply reply = ask(Kind.ACQUIRE, asker, term, VOTERS);
        return reply.verdict() == Verdict.YES && reply.refused().isEmpty();
    }

    @Test
    void shouldConfirmNoTermAboveTheBoundOnItsDisk() {
        grow();
        final DutyRecord said = look();
        assertEquals(TERM + Duration.ofHours(1).toMillis(), said.bound());
        assertEquals(Verdict.LATER, ask(Kind.ACQUIRE, ASKER, TERM, VOTERS).verdict(), "not written yet");
        voter.onWritten(said);
        assertEquals(
                Verdict.LATER,
                ask(Kind.ACQUIRE, ASKER, said.bound() + 1, VOTERS).verdict());
        assertTrue(confirms(ASKER, TERM));
    }

    @Test
    void shouldConfirmTermsAboveThoseOfAnEarlierLifeOnly() {
        voter.recover(new DutyRecord(Map.of(), Set.of(), Map.of(), Map.of(), TERM + 5, 0), nowNs);
        grow();
        voter.onWritten(look());
        assertFalse(confirms(ASKER, TERM + 5));
        assertTrue(confirms(ASKER, TERM + 6));
    }

    @Test
    void shouldRefuseARequestThatItsReleaseHasOvertakenWithoutRaisingTheFloorForOthers() {
        grow();
        voter.onWritten(look());
        ask(Kind.RELEASE, ASKER, TERM + 9, VOTERS);
        assertFalse(confirms(ASKER, TERM + 9));
        assertTrue(confirms(OTHER, TERM));
    }

    /** The holder must repeat the release, or the voter would later copy the reservation from a peer. */
    @Test
    void shouldNotAcknowledgeTheEndOfAReservationBeforeItCanRecordIt() {
        final Ballot release = new Ballot(
                Kind.RELEASE, ASKER, 3_000, VOTERS, new LockFields(0, 60_000, 2, 0), Map.of(PART, TERM), 0, 0);
        assertEquals(Verdict.LATER, voter.answer(release, nowNs).verdict());
        voter.recover(new DutyRecord(Map.of(), Set.of(), Map.of(), Map.of(), TERM + 5, 0), nowNs);
        assertEquals(Verdict.YES, voter.answer(release, nowNs).verdict());
    }

    /** A member may go by a word of its earlier life until then. */
    @Test
    void shouldWaitForTheLongerDutyTimeOfAnEarlierLife() {
        voter.waitFor(10_000, nowNs);
        assertEquals(10_000, look().timeMs(), "said to voters that start next");
        grow();
        pass(Duration.ofMillis(5_999));
        assertEquals(Verdict.STARTING, ask(Kind.ACQUIRE, ASKER, TERM, VOTERS).verdict());
        pass(Duration.ofMillis(1));
        assertEquals(0, voter.startupWaitNs(nowNs));
        assertEquals(3_000, look().timeMs(), "that is over");
        voter.waitFor(10_000, nowNs);
        assertEquals(0, voter.startupWaitNs(nowNs), "of words that others have given since");
    }

    @Test
    void shouldWaitForNoLongerThanADutyTimeCanBe() {
        voter.waitFor(Long.MAX_VALUE, nowNs);
        voter.waitFor(-1, nowNs);
        assertEquals(Duration.ofMinutes(10).toNanos(), voter.startupWaitNs(nowNs));
    }

    @Test
    void shouldSayNoToListsOfVotersThatTwoMajoritiesMayComeFrom() {
        grow();
        voter.onWritten(look());
        assertEquals(
                Verdict.OTHER_VOTERS,
                ask(Kind.ACQUIRE, ASKER, TERM, List.of(1, 2, 4)).verdict());
        assertEquals(
                Verdict.YES, ask(Kind.ACQUIRE, ASKER, TERM, List.of(1, 2, 3, 4)).verdict());
    }

    /** Anybody may send it. Were it remembered, no term would be left for others, also after a restart. */
    @Test
    void shouldLeaveTermsForOthersWhateverIsGivenBack() {
        grow();
        final DutyRecord said = look();
        voter.onWritten(said);
        ask(Kind.RELEASE, ASKER, Long.MAX_VALUE, VOTERS);
        assertTrue(confirms(OTHER, TERM));
        assertEquals(said.bound(), look().bound());
    }

    /** No term would be left, and each voter would pass that on to the next one that starts. */
    @Test
    void shouldPassOverBoundsThatNobodyCanGetAbove() {
        final DutyRecord nonsense = new DutyRecord(
                Map.of(),
                Set.of(),
                Map.of(),
                Map.of(PART, new DutyRecord.Rest(Long.MAX_VALUE, 1, 1)),
                Long.MAX_VALUE,
                0);
        voter.recover(nonsense, nowNs);
        grow();
        voter.learn(List.of(nonsense), nowNs);
        voter.onWritten(look());
        assertTrue(confirms(ASKER, TERM));
    }

    /** @return the answer to one question for as many parts as it remembers */
    private Reply askForAll(final Kind kind, final String duty, final long term) {
        final Map<DutyPart, Long> terms = new TreeMap<>();
        for (int i = 0; i < Voter.MAX_GRANTS; i++) {
            terms.put(new DutyPart(duty, i), term);
        }
        return voter.answer(new Ballot(kind, ASKER, 3_000, VOTERS, LockFields.NONE, terms, 0, 0), nowNs);
    }

    @Test
    void shouldRememberABoundedNumberOfPartsAndForgetThoseThatNobodyHas() {
        grow();
        voter.onWritten(look());
        askForAll(Kind.ACQUIRE, "orders", TERM + 9);
        assertEquals(Verdict.FULL, ask(Kind.ACQUIRE, ASKER, TERM + 9, VOTERS).verdict(), "there is no room");
        assertTrue(voter.isFull(nowNs + Duration.ofSeconds(59).toNanos()));
        assertFalse(voter.isFull(nowNs + Duration.ofMinutes(1).toNanos()));
        ask(Kind.RELEASE, ASKER, TERM + 9, VOTERS);
        assertEquals(null, voter.grant(PART));
        pass(Duration.ofSeconds(64));
        look();
        assertFalse(confirms(OTHER, TERM + 9), "terms never fall");
        assertTrue(confirms(OTHER, TERM + 10));
    }

    @Test
    void shouldRefuseOnlyNewReservationsWhenItHasNoRoomForThem() {
        final LockFields restoration = new LockFields(0, 60_000, 1, 0, LockFields.Mode.RESTORE);
        final Map<DutyPart, Long> tokens = new TreeMap<>();
        for (int i = 0; i < ReservationTable.LIMIT; i++) {
            tokens.put(new DutyPart("orders", i), TERM);
        }
        // It follows the others, and finds no room.
        tokens.put(PART, TERM);
        voter.answer(new Ballot(Kind.RENEW, ASKER, 3_000, VOTERS, restoration, tokens, 0, 0), nowNs);
        grow();
        voter.onWritten(look());

        final Ballot another = new Ballot(Kind.RENEW, ASKER, 3_000, VOTERS, restoration, Map.of(PART, TERM), 0, 0);
        assertEquals(Verdict.FULL, voter.answer(another, nowNs).verdict());
        assertTrue(confirms(OTHER, TERM + 1));
    }

    /** As with a lock for each of many orders. */
    @Test
    void shouldHaveRoomForNewNamesAsSoonAsOthersAreGivenBack() {
        grow();
        voter.onWritten(look());
        for (int i = 1; i <= 3; i++) {
            final Reply reply = askForAll(Kind.ACQUIRE, "order" + i, TERM + i);
            assertEquals(Verdict.YES, reply.verdict());
            assertEquals(Map.of(), reply.refused());
            askForAll(Kind.RELEASE, "order" + i, TERM + i);
        }
        assertFalse(confirms(OTHER, TERM + 2), "terms never fall");
        assertTrue(confirms(OTHER, TERM + 4));
    }
}
