package io.gossip.duties.vote;

import io.gossip.duties.vote.Lease.State;
import io.gossip.duties.vote.LockFields.Mode;
import io.gossip.duties.vote.LockLease.Result;
import io.gossip.spi.duty.DutyPart;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a lock request makes its next attempt, and sends the attempts in batches. Not thread-safe.
 *
 * <p>A waiter's first refusal tells it the highest ticket. Its second attempt enters the voters' queues with a higher one, and it is then parked
 * until a voter reports that the lock is available. At its timeout it makes a last attempt, which also leaves the queues. Without that attempt,
 * waiters with short timeouts could each give up just before their notification arrives, and a free lock would never be granted.
 *
 * <p>The replies to a release also state the highest ticket. A request that follows them at once needs no first refusal.
 */
final class LockAcquirer {
    /** The longest pause between two attempts while no majority votes. */
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** How long the highest ticket from a release stays usable. A request can overtake those that have queued since the release. */
    private static final long KNOWN_QUEUE_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final VoteRounds rounds;
    private final QueuePoller poller;
    /** How long after its timeout a request may still wait for room in the window. */
    private final long graceNs;
    /** Requests whose next attempt waits for room in the window. */
    private final Set<LockLease> ready = new LinkedHashSet<>();

    /** The last name whose queue a release has shown. */
    private @Nullable DutyPart knownQueue;

    private long knownQueueNs;

    LockAcquirer(final DutyTimes times, final VoteRounds rounds, final QueuePoller poller) {
        this.rounds = rounds;
        this.poller = poller;
        this.graceNs = times.timeoutNs();
    }

    /** Notes the highest ticket that a majority of the voters has for a name. */
    void onQueue(final DutyPart name, final long highestTicket, final long nowNs) {
        rounds.tokens.observe(highestTicket, nowNs);
        knownQueue = name;
        knownQueueNs = nowNs;
    }

    /** Makes the first attempt of a request as soon as possible. */
    void start(final LockLease lock, final long nowNs) {
        if (lock.request.waitNs() > 0 && lock.part().equals(knownQueue) && nowNs - knownQueueNs <= KNOWN_QUEUE_NS) {
            lock.lastResult = Result.CONTENDED;
        }
        wake(lock);
    }

    /** Makes an attempt as soon as possible, or after the one that is under way. */
    void wake(final LockLease lock) {
        if (lock.state == State.FREE) {
            poller.remove(lock);
            ready.add(lock);
        } else {
            lock.isNotified = true;
        }
    }

    void remove(final LockLease lock) {
        poller.remove(lock);
        ready.remove(lock);
    }

    /** Plans the next attempt after one has failed, and returns false if the request ends with its {@link LockLease#lastResult} instead. */
    boolean tryRetry(final LockLease lock, final Round round, final long nowNs) {
        final boolean waits = lock.request.waitNs() > 0;
        final boolean isTokenLow = round.hasLowToken(lock);
        lock.state = State.FREE;
        lock.lastResult = round.hasMajorityVoted() ? Result.CONTENDED : Result.NO_MAJORITY;
        lock.isQueued = round.hasMajorityVoted() && round.fields.mode() == Mode.NOTIFY;
        lock.earliestRetryNs = Math.min(lock.earliestRetryNs, nowNs + LONGEST_PAUSE_NS);
        if (!round.hasMajorityVoted()) {
            // A waiter whose requests arrive but whose replies do not would block the head of the queue forever.
            lock.ticket = 0;
        }
        if (!waits && round.isReserved(lock)) {
            // A single attempt does not outwait a reservation: it would repeat the job that has just run.
            return false;
        }
        if (isTokenLow && lock.hadLowToken) {
            // Nearer members raise the floor while the request travels.
            rounds.tokens.observe(
                    round.highestToken() + 2 * TimeUnit.NANOSECONDS.toMillis(nowNs - round.sentNs), nowNs);
        }
        // The lock may be free, so even the shortest wait includes one attempt with a higher token.
        final boolean isRetryOwed = lock.isRetryOwed || (isTokenLow && !lock.hadLowToken);
        lock.isRetryOwed = false;
        lock.hadLowToken = isTokenLow;
        if (isRetryOwed) {
            wake(lock);
        } else if (waits && round.hasMajorityVoted() && nowNs < lock.deadlineNs) {
            if (!lock.isQueued || lock.isNotified || isTokenLow) {
                wake(lock);
            } else {
                lock.earliestRetryNs = Holder.NEVER;
                poller.park(lock, nowNs);
            }
        }
        return true;
    }

    /** Returns when {@link #tryContinue} is due for a request that is between two attempts. */
    long dueNs(final LockLease lock) {
        return ready.contains(lock) ? lock.deadlineNs + graceNs : Math.min(lock.earliestRetryNs, lock.deadlineNs);
    }

    /** Starts the attempt that is due, and returns false if the request has timed out instead. */
    boolean tryContinue(final LockLease lock, final long nowNs) {
        if (nowNs < dueNs(lock)) {
            return true;
        }
        if (ready.contains(lock) || (nowNs >= lock.deadlineNs && !lock.isQueued)) {
            return false;
        }
        wake(lock);
        return true;
    }

    /** Sends as many attempts as the window admits. */
    void send(final long nowNs, final long epochMs) {
        while (!ready.isEmpty() && rounds.window.hasRoom()) {
            final long token = rounds.tokens.next(nowNs, epochMs);
            final LockFields fields = fields(ready.iterator().next(), token, nowNs);
            final List<Lease> batch = new ArrayList<>();
            int length = 0;
            boolean hasTimeToProbe = true;
            for (final LockLease lock : ready) {
                length += BallotFactory.length(lock.part());
                if (!batch.isEmpty()
                        && (length > BallotFactory.LOCK_BATCH_LENGTH
                                || lock.isSentAlone
                                || !fields.equals(fields(lock, token, nowNs)))) {
                    break;
                }
                lock.token = token;
                lock.attemptNs = nowNs;
                lock.ticket = fields.ticket();
                lock.isNotified = false;
                lock.state = State.ASKING;
                hasTimeToProbe &= lock.deadlineNs - nowNs >= graceNs;
                batch.add(lock);
            }
            batch.forEach(ready::remove);
            if (hasTimeToProbe && rounds.health.isCutOff(nowNs)) {
                rounds.probe(batch, nowNs);
            } else {
                rounds.acquireLocks(batch, fields, nowNs);
            }
        }
    }

    private static LockFields fields(final LockLease lock, final long token, final long nowNs) {
        final boolean isTimedOut = nowNs >= lock.deadlineNs;
        final boolean drawsTicket =
                lock.ticket == 0 && !isTimedOut && lock.request.waitNs() > 0 && lock.lastResult == Result.CONTENDED;
        final long ticket = drawsTicket ? token : lock.ticket;
        return ticket == 0 ? LockFields.NONE : new LockFields(0, 0, 0, ticket, isTimedOut ? Mode.LAST : Mode.NOTIFY);
    }
}
