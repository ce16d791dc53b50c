package io.gossip.duties.vote;

import io.gossip.duties.vote.Ballot.Kind;
import io.gossip.duties.vote.Reply.Verdict;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Grants each lease to one process at a time. Grants are not stored: after a start the voter refuses all requests for as long as a grant from
 * before the start may last. It does store a bound on the fencing tokens that it accepts, far ahead of their use, so that tokens rise across
 * restarts and no request waits for the disk.
 *
 * <p>Its clock may stop while the machine is suspended. Grants then last longer, which is safe. Not thread-safe.
 */
public final class Voter {
    /** Maximum number of shards and locks for which a voter remembers a grant. */
    public static final int MAX_GRANTS = 10_000;

    /** How far the bound is ahead of the tokens, which advance by about one per millisecond. */
    static final long BOUND_LEAD = TimeUnit.HOURS.toMillis(1);

    /** Higher tokens are ignored, because accepting one could leave no room for its successors. */
    static final long MAX_TOKEN = Long.MAX_VALUE / 2;

    private static final long FORGET_NS = TimeUnit.MINUTES.toNanos(1);

    /** How long recovery continues after a majority's records have arrived, since the first copies may be old. */
    private static final long RECOVERY_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long NS_PER_MS = 1_000_000;
    static final long RETRY_MS = 20;

    private final DutyTimes times;
    private final List<Integer> voters;
    private final GrantTable grants;
    private final ReservationTable reservations;
    private final TokenClock tokens = new TokenClock();

    private long startedNs;
    private boolean isBlocked;
    private boolean hasMetMajority;
    private long metMajorityNs;
    /** The longest lease time that a holder may rely on, from this run of the voter or an earlier one. */
    private long longestLeaseNs;
    /** The highest token that may be granted. */
    private long bound;
    /** Becomes the bound once it is stored. */
    private long nextBound;

    private boolean hasRevision0Peer;
    private boolean hasPublishedHolds;
    private boolean isRecordStale = true;
    private long reportFullUntilNs;

    /**
     * Creates a voter that starts now.
     *
     * @param voters short hashes of the names of all voters, see {@link Ballot#voters}
     * @param reservations those that were saved before the start, if any
     */
    public Voter(
            final DutyTimes times, final List<Integer> voters, final ReservationTable reservations, final long nowNs) {
        this.times = times;
        this.voters = List.copyOf(voters);
        this.reservations = reservations;
        this.grants = new GrantTable(times.grantNs(), reservations);
        this.startedNs = nowNs;
        this.longestLeaseNs = times.grantNs();
        this.reportFullUntilNs = nowNs;
    }

    /** Creates a voter that has already made a grant, for the exhaustive model. */
    Voter(
            final DutyTimes times,
            final List<Integer> voters,
            final long startedNs,
            final DutyPart part,
            final Grant grant) {
        this(times, voters, new ReservationTable(0), startedNs);
        grants.put(part, grant);
        bound = Long.MAX_VALUE;
        hasMetMajority = true;
        metMajorityNs = startedNs - RECOVERY_NS;
    }

    @Nullable
    Grant grant(final DutyPart part) {
        return grants.get(part);
    }

    // Start

    /** Returns the remaining wait after the start, during which all requests are refused; 0 once it is over. */
    public long startupWaitNs(final long nowNs) {
        final long recoveryNs = hasMetMajority ? metMajorityNs + RECOVERY_NS - nowNs : RECOVERY_NS;
        return Math.max(0, Math.max(longestLeaseNs - (isBlocked ? 0 : nowNs - startedNs), recoveryNs));
    }

    /** Sets whether voters with a conflicting list may be granting leases. The wait after the start begins anew when that ends. */
    public void setBlocked(final boolean value, final long nowNs) {
        startedNs = isBlocked ? nowNs : startedNs;
        isBlocked = value;
    }

    /** Returns whether the records of a majority of the voters have been seen. */
    public boolean hasMetMajority() {
        return hasMetMajority;
    }

    /** Returns whether the wait after the start is over and a bound has been stored. */
    public boolean isVoting(final long nowNs) {
        return startupWaitNs(nowNs) == 0 && bound > 0;
    }

    /**
     * Extends the wait after the start to a lease time that another member uses, or that this voter used before.
     *
     * @param leaseTimeMs see {@link DutyRecord#timeMs}
     */
    public void waitFor(final long leaseTimeMs, final long nowNs) {
        final long formerNs = Math.min(leaseTimeMs, DutyTimes.LONGEST.toMillis()) * NS_PER_MS;
        if (formerNs > longestLeaseNs && startupWaitNs(nowNs) > 0) {
            longestLeaseNs = formerNs;
            isRecordStale = true;
        }
    }

    /** Returns the longer, earlier lease time that the voter is waiting for, or 0. */
    public long formerTimeMs(final long nowNs) {
        return startupWaitNs(nowNs) > 0 && longestLeaseNs > times.grantNs() ? longestLeaseNs / NS_PER_MS : 0;
    }

    /** Reads the records of the other voters: during the start to recover this voter's state, and later to follow their bounds. */
    public void learn(final Collection<DutyRecord> others, final long nowNs) {
        hasRevision0Peer = others.stream().anyMatch(record -> record.revision() == 0);
        if (startupWaitNs(nowNs) == 0) {
            // A restarted voter accepts only tokens above all bounds. With this, those tokens need not wait for a write
            // here.
            for (final DutyRecord record : others) {
                if (record.bound() > nextBound && record.bound() < MAX_TOKEN) {
                    nextBound = record.bound();
                    isRecordStale = true;
                }
            }
            return;
        }
        others.forEach(record -> recover(record, nowNs));
        if (!hasMetMajority && others.size() >= voters.size() / 2) {
            hasMetMajority = true;
            metMajorityNs = nowNs;
        }
    }

    /** Takes the bound and the minimum hold times from one record, such as this voter's own stored one, during the start. */
    public void recover(final DutyRecord record, final long nowNs) {
        if (record.bound() > grants.defaultFloor() && record.bound() < MAX_TOKEN) {
            grants.raiseDefaultFloor(record.bound());
            isRecordStale = true;
        }
        record.rests().forEach((name, hold) -> {
            if (hold.term() < MAX_TOKEN) {
                reservations.copyHold(name, hold, nowNs);
            }
        });
    }

    /** Derives a token floor from the wall clock, for a start without a stored bound. The voters that know the bound may be unreachable. */
    public void recoverFromClock(final long epochMs) {
        grants.raiseDefaultFloor(TokenClock.initialFloor(epochMs));
    }

    /** Returns the wall-clock time before which a start without stored state could make the tokens fall. */
    public long safeRestartEpochMs() {
        return TokenClock.epochMsOfFloor(Math.max(grants.defaultFloor(), nextBound));
    }

    // Requests

    /**
     * Raises the next bound if a request exceeds it, as happens after other voters have restarted or when a member's clock is far ahead.
     *
     * @return whether the record must be written, as for {@link #maintain}
     */
    public boolean raiseBound(final Ballot ballot, final long nowNs) {
        final long highest = ballot.tokens().values().stream()
                .mapToLong(token -> token)
                .max()
                .orElse(0);
        final boolean isNeeded = ballot.kind() != Kind.RELEASE
                && startupWaitNs(nowNs) == 0
                && highest > Math.max(bound, nextBound)
                && highest < MAX_TOKEN;
        if (isNeeded) {
            nextBound = highest + BOUND_LEAD;
        }
        return isNeeded;
    }

    /** Decides on a request. Reservations that it changes must be saved before the reply is sent. */
    public Reply answer(final Ballot ballot, final long nowNs) {
        final Reply reply = decide(ballot, nowNs);
        if (ballot.isSettingsCheck()) {
            return new Reply(reply.verdict(), reply.waitMs(), 0, Map.of(), DutyRecord.REVISION, voters);
        }
        return ballot.lock().needsRevision1() ? reply.withRevision(DutyRecord.REVISION) : reply;
    }

    /** Returns the notifications to send after a ballot has been answered, by the id of the waiting process. */
    public Map<Long, QueueStatus> notificationsAfter(final Ballot ballot, final long nowNs) {
        return ballot.kind() == Kind.RELEASE || ballot.lock().mode() == LockFields.Mode.LAST
                ? grants.notificationsAfter(ballot, nowNs)
                : Map.of();
    }

    /** Removes a process that has ended from all queues. Its grants stay, so a mistake costs it only its turn. */
    public void removeWaiter(final long process) {
        grants.removeWaiter(process);
    }

    /** Keeps a process in all queues in which it waits, and returns its status. */
    public QueueStatus poll(final long process, final long nowNs) {
        return grants.poll(process, nowNs);
    }

    private Reply decide(final Ballot ballot, final long nowNs) {
        if (ballot.kind() == Kind.RELEASE) {
            boolean isRecorded = true;
            for (final Map.Entry<DutyPart, Long> entry : ballot.tokens().entrySet()) {
                isRecorded &= tryRelease(ballot, entry.getKey(), entry.getValue(), nowNs);
            }
            return isRecorded
                    ? new Reply(
                            Verdict.YES, 0, grants.highestTicket(ballot.tokens().keySet()), Map.of(), 0)
                    : Reply.of(Verdict.LATER, RETRY_MS);
        }
        if (startupWaitNs(nowNs) > 0) {
            if (ballot.lock().mode() == LockFields.Mode.RESTORE) {
                restoreReservations(ballot, nowNs);
            }
            return Reply.of(Verdict.STARTING, startupWaitNs(nowNs) / NS_PER_MS + 1);
        }
        if (ballot.kind() == Kind.RENEW_ALL) {
            return grants.renewAll(ballot, nowNs);
        }
        if (VoterLists.conflict(voters, ballot.voters())) {
            return Reply.of(Verdict.OTHER_VOTERS, 0);
        }
        if (ballot.dutyTimeMs() > times.grantNs() / NS_PER_MS) {
            return Reply.of(Verdict.OTHER_TIME, 0);
        }
        if (!tryMakeRoom(ballot, nowNs)) {
            reportFullUntilNs = nowNs + FORGET_NS;
            return Reply.of(Verdict.FULL, RETRY_MS);
        }
        if (ballot.tokens().values().stream().anyMatch(token -> token > bound)) {
            return Reply.of(Verdict.LATER, RETRY_MS);
        }
        return grants.grantEach(ballot, nowNs);
    }

    /** A reservation grants nothing, so it can be accepted during the start, before a competitor can acquire the name. */
    private void restoreReservations(final Ballot ballot, final long nowNs) {
        ballot.tokens().forEach((name, token) -> {
            if (token < MAX_TOKEN && reservations.tryMakeRoomFor(name, nowNs)) {
                reservations.update(name, token, ballot.requester(), ballot.lockOf(name), false, nowNs);
            }
        });
    }

    /** Returns false if the release ends a reservation whose token the voter cannot accept yet, as right after a start. */
    private boolean tryRelease(final Ballot ballot, final DutyPart part, final long token, final long nowNs) {
        grants.release(ballot, part, token);
        if (ballot.lock().serial() > 0) {
            final Reservation known = reservations.get(part);
            if (token > Math.max(bound, grants.defaultFloor()) && (known == null || token > known.token())) {
                return false;
            }
            reservations.update(part, token, ballot.requester(), ballot.lock(), true, nowNs);
        }
        return true;
    }

    private boolean tryMakeRoom(final Ballot ballot, final long nowNs) {
        final Set<DutyPart> parts = ballot.tokens().keySet();
        return grants.tryMakeRoomFor(parts, nowNs)
                && (!ballot.lock().changesReservation()
                        || parts.stream().allMatch(part -> reservations.tryMakeRoomFor(part, nowNs)));
    }

    // Housekeeping

    /**
     * Drops expired state and keeps the bound ahead of the tokens.
     *
     * @return whether the record has changed; if so, the caller writes the result of {@link #addTo} and then calls {@link #onWritten}
     */
    public boolean maintain(final long nowNs, final long epochMs) {
        grants.purge(nowNs, FORGET_NS);
        reservations.purge(nowNs);
        tokens.observe(grants.highestFloor(), nowNs);
        final long highest = tokens.current(nowNs, epochMs);
        // Not during the start: voters that start together would keep outbidding each other's bounds.
        if (startupWaitNs(nowNs) == 0 && nextBound - highest < BOUND_LEAD / 2) {
            nextBound = highest + BOUND_LEAD;
            isRecordStale = true;
        }
        final boolean isDue = isRecordStale
                || hasPublishedHolds
                || (hasRevision0Peer && reservations.hasActive(reservations.clockMs(nowNs)));
        isRecordStale = false;
        return isDue;
    }

    /** Returns the member's record with the voter's fields filled in. */
    public DutyRecord addTo(final DutyRecord record, final long nowNs) {
        final Map<DutyPart, DutyRecord.Rest> holds = hasRevision0Peer ? reservations.namedHolds(nowNs) : Map.of();
        hasPublishedHolds = !holds.isEmpty();
        return new DutyRecord(
                record.offers(),
                record.away(),
                record.held(),
                holds,
                Math.max(grants.defaultFloor(), nextBound),
                Math.max(formerTimeMs(nowNs), times.grantMs()),
                DutyRecord.REVISION);
    }

    /** Reports that a result of {@link #addTo} is as durable as this node's data can be. */
    public void onWritten(final DutyRecord written) {
        bound = Math.max(bound, Math.min(written.bound(), nextBound));
    }

    /** Returns whether a request was refused for lack of room within the last minute. */
    public boolean isFull(final long nowNs) {
        return reportFullUntilNs - nowNs > 0;
    }
}
