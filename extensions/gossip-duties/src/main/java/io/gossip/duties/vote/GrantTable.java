package io.gossip.duties.vote;

import io.gossip.duties.vote.Ballot.Kind;
import io.gossip.duties.vote.LockFields.Mode;
import io.gossip.duties.vote.Reply.Refusal;
import io.gossip.duties.vote.Reply.Verdict;
import io.gossip.spi.duty.DutyPart;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides a {@link Voter}'s requests for individual names, from their grants, reservations and wait queues. Only a grant or a reservation raises
 * the token floor of a name. If failed attempts did, a near member could keep a distant waiter's token too low forever. Not thread-safe.
 */
final class GrantTable {
    private static final long NS_PER_MS = 1_000_000;
    private static final int MAX_RECENT_RELEASES = 4_096;
    /** Bytes of names in the reply to a poll. Further names follow in the next one. */
    private static final int MAX_STATUS_LENGTH = 8_192;

    private static final Refusal SUPERSEDED = new Refusal(Voter.RETRY_MS, Reply.UNKNOWN_OWNER, false);

    private final long grantNs;
    private final ReservationTable reservations;
    private final Map<DutyPart, Grant> grants = new TreeMap<>();
    private final WaitQueues waiters = new WaitQueues();
    /** Released tokens, oldest first. A request that its own release has overtaken would otherwise block the name for a duty time. */
    private final Map<Requester, Long> recentReleases = new LinkedHashMap<>();
    /** The token floor of names that have no entry in {@link #grants}. */
    private long defaultFloor;

    private boolean hasEvictedGrant;

    private record Requester(DutyPart name, long process) {}

    GrantTable(final long grantNs, final ReservationTable reservations) {
        this.grantNs = grantNs;
        this.reservations = reservations;
    }

    @Nullable
    Grant get(final DutyPart part) {
        return grants.get(part);
    }

    void put(final DutyPart part, final Grant grant) {
        grants.put(part, grant);
    }

    long defaultFloor() {
        return defaultFloor;
    }

    void raiseDefaultFloor(final long token) {
        defaultFloor = Math.max(defaultFloor, token);
    }

    /** Returns the highest token floor of any name. */
    long highestFloor() {
        return grants.values().stream().mapToLong(Grant::highestToken).reduce(defaultFloor, Math::max);
    }

    private Grant grantOf(final DutyPart part, final long nowNs) {
        final Grant known = grants.get(part);
        return known == null ? Grant.none(defaultFloor, nowNs) : known;
    }

    // Requests

    Reply renewAll(final Ballot ballot, final long nowNs) {
        if (ballot.count() <= 0) {
            return Reply.of(Verdict.YES, 0);
        }
        final List<Map.Entry<DutyPart, Grant>> owned = new ArrayList<>();
        long digest = 0;
        for (final Map.Entry<DutyPart, Grant> entry : grants.entrySet()) {
            final Grant grant = entry.getValue();
            if (grant.owner() == ballot.requester()
                    && grant.isLive(nowNs)
                    && !isForciblyReleased(entry.getKey(), grant.token())) {
                owned.add(entry);
                digest += Ballot.digest(entry.getKey(), grant.token());
            }
        }
        if (owned.size() != ballot.count() || Ballot.truncate(digest) != ballot.digest()) {
            return Reply.of(Verdict.MISMATCH, 0);
        }
        for (final Map.Entry<DutyPart, Grant> entry : owned) {
            final Grant grant = entry.getValue();
            entry.setValue(grant.renew(grant.owner(), grant.token(), nowNs, grantNs));
        }
        return Reply.of(Verdict.YES, 0);
    }

    Reply grantEach(final Ballot ballot, final long nowNs) {
        final Map<DutyPart, Refusal> refused = new TreeMap<>();
        long highestToken = 0;
        for (final Map.Entry<DutyPart, Long> entry : ballot.tokens().entrySet()) {
            final DutyPart part = entry.getKey();
            final Refusal refusal = ballot.kind() == Kind.ACQUIRE
                    ? acquire(ballot, part, entry.getValue(), nowNs)
                    : renew(ballot, part, entry.getValue(), nowNs);
            if (refusal != null) {
                refused.put(part, refusal);
                highestToken = Math.max(
                        highestToken, Math.max(grantOf(part, nowNs).highestToken(), waiters.highestTicket(part)));
            }
        }
        return new Reply(Verdict.YES, 0, highestToken, refused, 0);
    }

    /** Returns null if the lease is granted. */
    private @Nullable Refusal acquire(final Ballot ballot, final DutyPart part, final long token, final long nowNs) {
        final long requester = ballot.requester();
        Grant grant = grantOf(part, nowNs);
        if (token <= recentReleases.getOrDefault(new Requester(part, requester), 0L)) {
            return refusalBy(grant, nowNs);
        }
        final long ticket = Math.min(ballot.lock().ticket(), token);
        if (ticket > 0 && ballot.lock().mode() != Mode.LAST) {
            waiters.enqueue(part, ballot, ticket, token, nowNs);
        } else {
            waiters.remove(part, requester, token);
        }
        Refusal refusal = null;
        if (!grant.isLiveFor(requester, token, nowNs)) {
            final Reservation reservation = reservations.get(part);
            final long predecessor = waiters.predecessor(part, requester, ticket, nowNs);
            grant = reservation == null ? grant : grant.requiringTokenAbove(reservation.token());
            if (reservation != null && reservation.isActive(reservations.clockMs(nowNs))) {
                refusal = refusalBy(reservation, nowNs);
            } else if (predecessor != 0 && (!grant.isLive(nowNs) || grant.owner() == requester)) {
                // The owner's next request can overtake its release, and must not overtake the queue.
                refusal = new Refusal(Voter.RETRY_MS, predecessor, false);
            }
        }
        final Grant next = refusal == null ? grant.acquire(requester, token, nowNs, grantNs) : null;
        grants.put(part, next == null ? grant : next);
        return next == null && refusal == null ? refusalBy(grant, nowNs) : refusal;
    }

    /** Returns null if the lease is renewed. */
    private @Nullable Refusal renew(final Ballot ballot, final DutyPart part, final long token, final long nowNs) {
        if (isForciblyReleased(part, token)
                || (ballot.lock().mode() == Mode.RESTORE
                        && mayHaveHadSuccessor(part, ballot.requester(), token, nowNs))) {
            return SUPERSEDED;
        }
        final Reservation reservation = reservations.get(part);
        if (reservation != null && reservation.token() > token) {
            // A majority has granted the lock to a successor.
            return refusalBy(reservation, nowNs);
        }
        final Grant grant = grantOf(part, nowNs);
        final Grant next = grant.renew(ballot.requester(), token, nowNs, grantNs);
        if (next == null) {
            return refusalBy(grant, nowNs);
        }
        grants.put(part, next);
        if (ballot.lock().changesReservation()) {
            reservations.update(part, token, ballot.requester(), ballot.lockOf(part), false, nowNs);
        }
        return null;
    }

    private boolean isForciblyReleased(final DutyPart part, final long token) {
        final Reservation reservation = reservations.get(part);
        return reservation != null && reservation.token() == token && reservation.serial() == Reservation.FORCED_SERIAL;
    }

    /** Returns whether this voter may have granted the lock to another process after the given owner. */
    private boolean mayHaveHadSuccessor(final DutyPart part, final long owner, final long token, final long nowNs) {
        final Grant last = grantOf(part, nowNs);
        final Reservation reservation = reservations.get(part);
        if (reservation != null && reservation.token() >= token) {
            return reservation.token() > token || last.token() > token;
        }
        // The reservation has been lost, so only a complete history shows that the name was not used.
        return last.owner() == 0 ? hasEvictedGrant : last.owner() != owner;
    }

    void release(final Ballot ballot, final DutyPart part, final long token) {
        if (ballot.lock().mode() != Mode.NOTIFY) {
            waiters.remove(part, ballot.requester(), token);
        }
        grants.computeIfPresent(part, (name, grant) -> grant.release(ballot.requester(), token));
        recentReleases.merge(new Requester(part, ballot.requester()), token, Math::max);
        if (recentReleases.size() > MAX_RECENT_RELEASES) {
            recentReleases.remove(recentReleases.keySet().iterator().next());
        }
    }

    private static Refusal refusalBy(final Grant grant, final long nowNs) {
        final long remainingNs = grant.remainingNs(nowNs);
        return new Refusal((remainingNs + NS_PER_MS - 1) / NS_PER_MS, remainingNs > 0 ? grant.owner() : 0, false);
    }

    private Refusal refusalBy(final Reservation reservation, final long nowNs) {
        final long remainingMs = reservation.blockedUntilMs() - reservations.clockMs(nowNs);
        return new Refusal(Math.max(1, remainingMs), reservation.owner(), true);
    }

    // Waiters

    /** Returns the highest ticket in the queues of the names, or 0 if no process waits for them. */
    long highestTicket(final Set<DutyPart> names) {
        long highest = 0;
        for (final DutyPart name : names) {
            highest = Math.max(highest, waiters.highestTicket(name));
        }
        return highest;
    }

    /** See {@link Voter#notificationsAfter}. */
    Map<Long, QueueStatus> notificationsAfter(final Ballot ballot, final long nowNs) {
        final Map<Long, List<DutyPart>> available = new TreeMap<>();
        for (final DutyPart name : ballot.tokens().keySet()) {
            final long next = waiters.nextToNotify(name, nowNs);
            // A waiter that returns a minority's grant would otherwise be woken by its own release, without end.
            if (next != 0 && next != ballot.requester() && isFree(name, nowNs)) {
                available.computeIfAbsent(next, any -> new ArrayList<>()).add(name);
            }
        }
        final Map<Long, QueueStatus> notifications = new TreeMap<>();
        available.forEach((process, names) -> notifications.put(process, status(0, names, nowNs)));
        return notifications;
    }

    void removeWaiter(final long process) {
        waiters.removeAll(process);
    }

    /** See {@link Voter#poll}. */
    QueueStatus poll(final long process, final long nowNs) {
        final List<DutyPart> available = new ArrayList<>();
        int count = 0;
        int length = 0;
        for (final DutyPart name : waiters.keepAlive(process, nowNs)) {
            final Grant grant = grantOf(name, nowNs);
            final boolean isLive = grant.isLive(nowNs);
            count += isLive && grant.owner() == process ? 0 : 1;
            if (!isLive
                    && length < MAX_STATUS_LENGTH
                    && waiters.nextToNotify(name, nowNs) == process
                    && isFree(name, nowNs)) {
                available.add(name);
                length += BallotFactory.length(name);
            }
        }
        return status(count, available, nowNs);
    }

    private boolean isFree(final DutyPart name, final long nowNs) {
        final Reservation reservation = reservations.get(name);
        return !grantOf(name, nowNs).isLive(nowNs)
                && (reservation == null || !reservation.isActive(reservations.clockMs(nowNs)));
    }

    private QueueStatus status(final int count, final List<DutyPart> available, final long nowNs) {
        final long floor = available.stream()
                .mapToLong(name -> grantOf(name, nowNs).highestToken())
                .reduce(0, Math::max);
        return new QueueStatus(count, floor, available);
    }

    // Housekeeping

    /** Returns whether there is room for the names, after evicting grants that are not live if necessary. */
    boolean tryMakeRoomFor(final Set<DutyPart> parts, final long nowNs) {
        if (!hasRoomFor(parts)) {
            evict(nowNs, 0);
        }
        return hasRoomFor(parts);
    }

    private boolean hasRoomFor(final Set<DutyPart> parts) {
        return grants.size()
                        + parts.stream()
                                .filter(part -> !grants.containsKey(part))
                                .count()
                <= Voter.MAX_GRANTS;
    }

    /** Removes the waiters that have timed out, and the grants that expired more than the given time ago. */
    void purge(final long nowNs, final long idleNs) {
        evict(nowNs, idleNs);
        waiters.purge(nowNs);
    }

    private void evict(final long nowNs, final long idleNs) {
        grants.values().removeIf(grant -> {
            final boolean isIdle = !grant.isLive(nowNs) && (idleNs == 0 || nowNs - grant.untilNs() > idleNs);
            if (isIdle) {
                raiseDefaultFloor(grant.highestToken());
                hasEvictedGrant |= grant.owner() != 0;
            }
            return isIdle;
        });
    }
}
