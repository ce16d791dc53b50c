package io.gossip.duties.vote;

import static io.gossip.duties.vote.RandomNetwork.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.duties.vote.Ballot.Kind;
import io.gossip.duties.vote.LockFields.Mode;
import io.gossip.duties.vote.Reply.Verdict;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Takes one voter through random histories of records, blocks, writes and requests, with times and tokens next to their bounds. After each
 * step, its wait, its record and its replies must follow from that history.
 */
final class VoterHistoryTest {
    private static final long DUTY_TIME_MS = 3_000;
    private static final long RECOVERY_MS = 500;
    private static final long HOLD_MS = 5_000;
    private static final long EPOCH_MS = 1_700_000_000_000L;
    private static final long OWNER = 7;
    private static final long COMPETITOR = 8;

    @Test
    void shouldWaitWriteAndReplyAsItsHistoryDemands() {
        final Set<Verdict> verdicts = EnumSet.noneOf(Verdict.class);
        for (int seed = 0; seed < 500; seed++) {
            final History history = new History(new SplittableRandom(seed), verdicts);
            try {
                for (int i = 0; i < 60; i++) {
                    history.step();
                }
            } catch (final AssertionError e) {
                throw new AssertionError("seed=" + seed + ": " + e.getMessage(), e);
            }
        }
        assertEquals(EnumSet.complementOf(EnumSet.of(Verdict.FULL, Verdict.MISMATCH)), verdicts);
    }

    private static final class History {
        private final SplittableRandom random;
        private final Set<Verdict> verdicts;
        private final List<Integer> voters;
        private final ReservationTable reservations = new ReservationTable(0);
        private final Voter voter;
        private long nowMs = 1_000;
        private int lastName;
        private final Map<DutyPart, Long> requestedMs = new HashMap<>();

        // The wait after the start
        private long startedMs = nowMs;
        private long longestTimeMs = DUTY_TIME_MS;
        private long metMajorityMs = -1;
        private boolean isBlocked;
        /** Whether the voter has yet to publish the time for which it waits. */
        private boolean hasNewTime = true;

        // Tokens
        /** The highest token that may have been granted before the start. */
        private long floor;
        /** The highest bound of a peer that the voter has read after its wait. */
        private long peersBound;
        /** The highest token that the voter has granted. */
        private long highestToken;

        private DutyRecord published = DutyRecord.NONE;
        private long storedBound;

        // Reservations
        private final Map<DutyPart, Long> holdsUntilMs = new HashMap<>();
        /** The highest token of a reservation. Once its name is forgotten, it may become the floor of all names. */
        private long reservedToken;

        private boolean hasRevision0Peer;

        History(final SplittableRandom random, final Set<Verdict> verdicts) {
            this.random = random;
            this.verdicts = verdicts;
            this.voters = List.of(1, 2, 3, 4, 5).subList(0, random.nextInt(3, 6));
            this.voter = new Voter(DutyTimes.of(Duration.ofMillis(DUTY_TIME_MS)), voters, reservations, ms(nowMs));
            if (random.nextBoolean()) {
                voter.recoverFromClock(EPOCH_MS);
                floor = TokenClock.initialFloor(EPOCH_MS);
            }
        }

        private long pick(final long... choices) {
            return choices[random.nextInt(choices.length)];
        }

        private long waitMs() {
            final long leaseMs = longestTimeMs - (isBlocked ? 0 : nowMs - startedMs);
            final long recoveryMs = RECOVERY_MS - (metMajorityMs < 0 ? 0 : nowMs - metMajorityMs);
            return Math.max(0, Math.max(leaseMs, recoveryMs));
        }

        /** Returns a token that no earlier grant rules out. */
        private long nextToken() {
            return Math.max(Math.max(floor, highestToken), EPOCH_MS + nowMs) + 1;
        }

        void step() {
            switch (random.nextInt(12)) {
                case 0, 1 -> nowMs += pick(1, 400, 2_000, waitMs(), Math.max(0, waitMs() - 1), Voter.BOUND_LEAD / 3);
                case 2 -> block(random.nextInt(5) == 0);
                case 3 -> waitFor(pick(0, DUTY_TIME_MS, 4_000, 6_000));
                case 4, 5 -> learn();
                case 6 -> maintain();
                case 7 -> store();
                case 8 -> reserve();
                default -> request();
            }
            final long nowNs = ms(nowMs);
            assertEquals(ms(waitMs()), voter.startupWaitNs(nowNs));
            assertEquals(metMajorityMs >= 0, voter.hasMetMajority());
            assertEquals(waitMs() == 0 && storedBound > 0, voter.isVoting(nowNs));
            assertEquals(waitMs() > 0 && longestTimeMs > DUTY_TIME_MS ? longestTimeMs : 0, voter.formerTimeMs(nowNs));
            assertTrue(TokenClock.initialFloor(voter.safeRestartEpochMs()) > Math.max(floor, storedBound));
            assertFalse(voter.isFull(nowNs));
        }

        // The start

        private void block(final boolean value) {
            voter.setBlocked(value, ms(nowMs));
            startedMs = isBlocked ? nowMs : startedMs;
            isBlocked = value;
        }

        private void waitFor(final long timeMs) {
            voter.waitFor(timeMs, ms(nowMs));
            if (waitMs() > 0 && timeMs > longestTimeMs) {
                longestTimeMs = timeMs;
                hasNewTime = true;
            }
        }

        private void learn() {
            final boolean isStarting = waitMs() > 0;
            final List<DutyRecord> others = new ArrayList<>();
            hasRevision0Peer = false;
            for (int i = random.nextInt(voters.size()); i > 0; i--) {
                final long bound = pick(0, floor, published.bound(), published.bound() + 1, EPOCH_MS, Voter.MAX_TOKEN);
                final DutyPart name = newName();
                final DutyRecord.Rest hold = new DutyRecord.Rest(pick(1, Voter.MAX_TOKEN), OWNER, HOLD_MS);
                final boolean hasHold = random.nextInt(4) == 0;
                final int revision = (int) pick(0, DutyRecord.REVISION, DutyRecord.REVISION);
                others.add(new DutyRecord(
                        Map.of(), Set.of(), Map.of(), hasHold ? Map.of(name, hold) : Map.of(), bound, 0, revision));
                hasRevision0Peer |= revision == 0;
                if (bound < Voter.MAX_TOKEN) {
                    floor = isStarting ? Math.max(floor, bound) : floor;
                    peersBound = isStarting ? peersBound : Math.max(peersBound, bound);
                }
                if (hasHold && isStarting && hold.term() < Voter.MAX_TOKEN) {
                    holdsUntilMs.put(name, nowMs + HOLD_MS);
                }
            }
            voter.learn(others, ms(nowMs));
            if (metMajorityMs < 0 && others.size() + 1 > voters.size() / 2) {
                metMajorityMs = nowMs;
            }
        }

        // The record

        /** A change that the voter does not report would never reach its disk or its peers, and a needless report costs a write. */
        private void maintain() {
            final boolean isReported = voter.maintain(ms(nowMs), EPOCH_MS + nowMs);
            final DutyRecord before = published;
            published = voter.addTo(DutyRecord.NONE, ms(nowMs));
            assertTrue(
                    isReported
                            || (published.bound() == before.bound()
                                    && !hasNewTime
                                    && published.rests().equals(before.rests())),
                    () -> "a change is not reported, before=" + before + " after=" + published);
            hasNewTime = false;
            checkForgotten();
            assertEquals(hasRevision0Peer && hasHolds(), voter.maintain(ms(nowMs), EPOCH_MS + nowMs), "a write");

            assertEquals(waitMs() > 0 ? longestTimeMs : DUTY_TIME_MS, published.timeMs());
            assertEquals(
                    hasRevision0Peer ? holds() : Set.of(), published.rests().keySet());
            assertTrue(published.bound() >= Math.max(Math.max(floor, peersBound), before.bound()));
            if (waitMs() == 0) {
                assertTrue(published.bound() >= nextToken() - 1 + Voter.BOUND_LEAD / 2, "requests will wait");
            } else {
                assertEquals(Math.max(floor, Math.max(peersBound, before.bound())), published.bound());
            }
        }

        private void checkForgotten() {
            requestedMs.forEach((name, timeMs) -> {
                if (nowMs - timeMs > HOLD_MS + ReservationTable.RETENTION_MS + 1) {
                    assertNull(voter.grant(name));
                    assertNull(reservations.get(name));
                }
            });
        }

        private boolean hasHolds() {
            return !holds().isEmpty();
        }

        private Set<DutyPart> holds() {
            holdsUntilMs.values().removeIf(untilMs -> untilMs < nowMs);
            return holdsUntilMs.keySet();
        }

        /** A bound that has only been recovered leaves no token to grant. */
        private void store() {
            if (waitMs() == 0) {
                maintain();
                voter.onWritten(published);
                storedBound = published.bound();
            }
        }

        // Requests

        private DutyPart newName() {
            return new DutyPart("name", ++lastName);
        }

        private Reply answer(final Ballot ballot) {
            final long token = ballot.tokens().values().iterator().next();
            final long bound = Math.max(published.bound(), Math.max(floor, peersBound));
            final boolean mayRaise = ballot.kind() != Kind.RELEASE && waitMs() == 0 && token < Voter.MAX_TOKEN;
            if (voter.raiseBound(ballot, ms(nowMs))) {
                // A recovered bound is in the record, but has not been stored for use.
                assertTrue(mayRaise && (token > bound || storedBound < floor), "a needless write");
                published = voter.addTo(DutyRecord.NONE, ms(nowMs));
                assertTrue(token < published.bound());
            } else {
                assertFalse(mayRaise && token > bound, "the request can never be granted");
            }
            requestedMs.put(ballot.tokens().keySet().iterator().next(), nowMs);
            final Reply reply = voter.answer(ballot, ms(nowMs));
            verdicts.add(reply.verdict());
            assertEquals(ballot.lock().needsRevision1() ? DutyRecord.REVISION : 0, reply.revision());
            assertEquals(List.of(), reply.voters());
            return reply;
        }

        /** Requests a free name, or one with a minimum hold time. */
        private void request() {
            final DutyPart name = hasHolds() && random.nextBoolean()
                    ? holds().stream().sorted().findFirst().orElseThrow()
                    : newName();
            final long token = Math.max(
                    2,
                    pick(
                            floor,
                            floor + 1,
                            nextToken(),
                            storedBound,
                            storedBound + 1,
                            published.bound() + 1,
                            Voter.MAX_TOKEN));
            final long timeMs = DUTY_TIME_MS + pick(0, 0, 0, -1, 1);
            final List<Integer> list = random.nextInt(8) == 0 ? List.of(7, 8, 9) : voters;
            final Verdict expected = expectedVerdict(list, timeMs, token);
            final Reply reply = answer(
                    new Ballot(Kind.ACQUIRE, COMPETITOR, timeMs, list, LockFields.NONE, Map.of(name, token), 0, 0));

            assertEquals(expected, reply.verdict());
            if (expected == Verdict.STARTING) {
                assertEquals(waitMs() + 1, reply.waitMs());
            } else if (expected == Verdict.YES) {
                final boolean isGranted = reply.refused().isEmpty();
                assertFalse(isGranted && (token <= floor || holds().contains(name)), "a grant that must be refused");
                assertTrue(
                        isGranted || token < Math.max(nextToken(), reservedToken + 1) || holds().contains(name),
                        "a needless refusal");
                highestToken = isGranted ? Math.max(highestToken, token) : highestToken;
            }
            final Reply check =
                    voter.answer(Ballot.settingsCheck(DutyTimes.of(Duration.ofMillis(timeMs)), list), ms(nowMs));
            assertEquals(voters, check.voters());
        }

        private Verdict expectedVerdict(final List<Integer> list, final long timeMs, final long token) {
            if (waitMs() > 0) {
                return Verdict.STARTING;
            }
            if (!list.equals(voters)) {
                return Verdict.OTHER_VOTERS;
            }
            if (timeMs > DUTY_TIME_MS) {
                return Verdict.OTHER_TIME;
            }
            return token > storedBound ? Verdict.LATER : Verdict.YES;
        }

        /** Sends a minimum hold time with a renewal, and then perhaps with a release. During the start, only a restoration counts. */
        private void reserve() {
            final DutyPart name = newName();
            final long token =
                    Math.max(1, pick(1, floor, storedBound, Math.max(floor, storedBound) + 1, Voter.MAX_TOKEN));
            final Mode mode = waitMs() > 0 && random.nextBoolean() ? Mode.RESTORE : Mode.PLAIN;
            final Verdict verdict =
                    answer(hold(Kind.RENEW, 1, mode, name, token)).verdict();
            assertEquals(expectedVerdict(voters, DUTY_TIME_MS, token), verdict);
            highestToken = verdict == Verdict.YES ? Math.max(highestToken, token) : highestToken;
            final boolean isRecorded = verdict == Verdict.YES || (mode == Mode.RESTORE && token < Voter.MAX_TOKEN);
            if (isRecorded) {
                reservedToken = Math.max(reservedToken, token);
                holdsUntilMs.put(name, nowMs + HOLD_MS);
            }
            if (random.nextBoolean()) {
                release(name, token + pick(0, 0, 1), isRecorded ? token : 0);
            }
        }

        /** The voter must not acknowledge a release that it cannot record, and must not record a token that no voter may have granted. */
        private void release(final DutyPart name, final long token, final long recordedToken) {
            final boolean isPlausible = token <= Math.max(recordedToken, Math.max(floor, storedBound));
            assertEquals(
                    isPlausible ? Verdict.YES : Verdict.LATER,
                    answer(hold(Kind.RELEASE, 2, Mode.PLAIN, name, token)).verdict());
            if (isPlausible) {
                reservedToken = Math.max(reservedToken, token);
                holdsUntilMs.put(name, nowMs + HOLD_MS);
            }
        }

        private Ballot hold(
                final Kind kind, final long serial, final Mode mode, final DutyPart name, final long token) {
            final LockFields fields = new LockFields(HOLD_MS, 0, serial, 0, mode);
            return new Ballot(kind, OWNER, DUTY_TIME_MS, voters, fields, Map.of(name, token), 0, 0);
        }
    }
}
