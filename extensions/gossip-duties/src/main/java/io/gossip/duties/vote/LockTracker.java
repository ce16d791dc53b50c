package io.gossip.duties.vote;

import io.gossip.duties.record.DutyPart;
import io.gossip.duties.vote.Lease.State;
import io.gossip.duties.vote.LockLease.Loss;
import io.gossip.duties.vote.LockLease.Result;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Acquires, extends and releases the locks of one member. A lock is released only at its owner's request or when it has been lost, and never
 * because the member leaves. Threads of this process that wait for the same name are queued here, and only the first asks the voters. Not
 * thread-safe; times are those of the {@link Holder}.
 */
public final class LockTracker {
    private static final long PUBLISH_DELAY_NS = TimeUnit.SECONDS.toNanos(1);
    /** A single attempt outlasts the start of a voter by this much. */
    private static final long ATTEMPT_MARGIN_NS = TimeUnit.SECONDS.toNanos(1);
    /** A waiter repeats its request at least this often, to keep its place in the voters' queues. */
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final DutyTimes times;
    private final int voterCount;
    private final LeaseTable leases;
    private final VoteRounds rounds;
    private final ReleaseTracker releases;
    private final Map<DutyPart, Deque<LockLease>> queued = new TreeMap<>();
    private boolean isLeaving;

    LockTracker(
            final DutyTimes times,
            final int voterCount,
            final LeaseTable leases,
            final VoteRounds rounds,
            final ReleaseTracker releases) {
        this.times = times;
        this.voterCount = voterCount;
        this.leases = leases;
        this.rounds = rounds;
        this.releases = releases;
    }

    // Calls of the application

    /** Starts a request. The listener may receive the result before this method returns. */
    public LockLease acquire(
            final DutyPart name,
            final LockLease.Request request,
            final LockLease.Listener listener,
            final long nowNs,
            final long epochMs) {
        if (leases.get(name) instanceof LockLease previous) {
            endIfOver(previous, nowNs);
        }
        final LockLease lock = new LockLease(name, new Claim(voterCount, times.validityNs()), request, listener);
        lock.giveUpNs = nowNs + (request.waitNs() > 0 ? request.waitNs() : times.grantNs() + ATTEMPT_MARGIN_NS);
        if (isLeaving) {
            finish(lock, Result.ABANDONED);
        } else if (leases.get(name) == null && !queued.containsKey(name)) {
            leases.add(lock);
            attempt(lock, nowNs, epochMs);
        } else if (request.waitNs() > 0) {
            queued.computeIfAbsent(name, any -> new ArrayDeque<>()).add(lock);
        } else {
            finish(lock, localResult(name));
        }
        return lock;
    }

    /** Returns the result for a request that never reached the voters because another of this process was ahead of it. */
    private Result localResult(final DutyPart name) {
        return leases.get(name) instanceof LockLease first && !first.isGranted() && rounds.isUnreachable()
                ? Result.NO_MAJORITY
                : Result.CONTENDED;
    }

    /** Withdraws a request whose result the application will never see. If it has been granted, no minimum hold time remains. */
    public void cancel(final LockLease lock, final long nowNs) {
        if (lock.state == State.HELD) {
            lock.holdUntilNs = nowNs;
            drop(lock, lock.serial > 0, nowNs);
        } else if (lock.state != State.OVER) {
            fail(lock, Result.ABANDONED, nowNs);
        }
    }

    /** Releases a lock at its owner's request. */
    public void release(final LockLease lock, final long nowNs) {
        if (lock.state == State.HELD) {
            drop(lock, lock.request.isReserved(), nowNs);
        }
    }

    /**
     * Replaces both hold times of a lock, counted from now.
     *
     * @param result receives false if the lock has ended, a later extension replaces this one, or no majority confirms it within a lease time
     */
    public void extend(
            final LockLease lock,
            final long atMostNs,
            final long atLeastNs,
            final Consumer<Boolean> result,
            final long nowNs) {
        endIfOver(lock, nowNs);
        finishExtension(lock, false);
        if (lock.state != State.HELD) {
            result.accept(false);
        } else if (lock.serial == 0 && atLeastNs == 0) {
            lock.expireAt(nowNs + atMostNs);
            result.accept(true);
        } else {
            // A shorter time applies at once, because voters may record it although no reply arrives.
            lock.expireAt(Math.min(lock.expiryNs(), nowNs + atMostNs));
            lock.giveUpNs = nowNs + times.grantNs();
            lock.extension = isExtended -> {
                if (isExtended) {
                    lock.expireAt(nowNs + atMostNs);
                }
                result.accept(isExtended);
            };
            reserve(lock, atMostNs, atLeastNs, nowNs);
        }
    }

    /** Abandons all open requests and refuses new ones. Locks that are held stay held. */
    void leave(final long nowNs) {
        isLeaving = true;
        queued.values().stream().flatMap(Deque::stream).toList().forEach(lock -> fail(lock, Result.ABANDONED, nowNs));
        leases.locks().stream()
                .filter(lock -> lock.state != State.HELD)
                .forEach(lock -> fail(lock, Result.ABANDONED, nowNs));
    }

    void rejoin() {
        isLeaving = false;
    }

    /** Stops renewing without releasing: the owners may still be running, so the voters must wait for leases and reservations to expire. */
    void close(final long nowNs) {
        leave(nowNs);
        for (final LockLease lock : leases.locks()) {
            lock.claim.end();
            leases.remove(lock);
            finishExtension(lock, false);
            lock.listener.onLost(Loss.CLOSED);
            lock.listener.onReleased(false);
        }
    }

    // Results of rounds

    void onMajority(final LockLease lock, final long nowNs, final long epochMs) {
        final LockLease.Request request = lock.request;
        lock.hasLapsed = false;
        if (lock.state == State.ASKING && (request.isReserved() || request.atLeastNs() > 0)) {
            // A second round, so that a request that fails leaves no reservation behind.
            lock.state = State.RESERVING;
            reserve(lock, request.atMostNs(), request.atLeastNs(), nowNs);
        } else if (lock.state == State.ASKING || lock.state == State.RESERVING) {
            lock.expireAt(nowNs + request.atMostNs());
            lock.publishNs = nowNs + PUBLISH_DELAY_NS;
            leases.onHeld(lock, epochMs);
            lock.listener.onResult(Result.ACQUIRED);
        } else {
            endIfOver(lock, nowNs);
            finishExtension(lock, true);
        }
    }

    void onTaken(final LockLease lock, final long nowNs) {
        if (lock.isGranted()) {
            lock.isSuperseded = true;
            lock.claim.end();
        } else if (lock.state == State.ASKING && lock.request.waitNs() == 0) {
            fail(lock, Result.CONTENDED, nowNs);
        }
    }

    void onMissed(final LockLease lock, final Round round, final long nowNs) {
        if (round.isFull()) {
            if (lock.state == State.HELD) {
                finishExtension(lock, false);
            } else {
                fail(lock, Result.FULL, nowNs);
            }
        } else if (lock.state == State.ASKING) {
            lock.state = State.FREE;
            lock.soonestTryNs = Math.min(lock.soonestTryNs, nowNs + LONGEST_PAUSE_NS);
            lock.lastResult = round.hasMajorityVoted() ? Result.CONTENDED : Result.NO_MAJORITY;
            if (needsTicket(lock)) {
                lock.soonestTryNs = nowNs;
            }
            if (round.wasTokenTooLow(lock) && !lock.hasRaisedToken) {
                // The lock may well be free, so even the shortest wait includes one attempt with a higher token.
                lock.hasRaisedToken = true;
                lock.giveUpNs = Math.max(lock.giveUpNs, lock.soonestTryNs + 1);
            }
            // A single attempt does not outwait a reservation: it would repeat the job that has just run.
            if (lock.request.waitNs() == 0 && round.isReserved(lock)) {
                fail(lock, Result.CONTENDED, nowNs);
            }
        }
    }

    // Time

    void run(final long nowNs, final long epochMs) {
        for (final LockLease lock : leases.locks()) {
            endIfOver(lock, nowNs);
            if (lock.state == State.FREE && nowNs >= lock.soonestTryNs && lock.soonestTryNs < lock.giveUpNs) {
                attempt(lock, nowNs, epochMs);
            } else if (lock.state == State.FREE && nowNs >= lock.giveUpNs) {
                fail(lock, lock.lastResult, nowNs);
            } else if (lock.extension != null && nowNs >= lock.giveUpNs) {
                finishExtension(lock, false);
            } else if (lock.isReserving() && nowNs >= lock.soonestTryNs) {
                rounds.reserve(lock, nowNs);
            }
            if (lock.state == State.HELD && nowNs >= lock.publishNs) {
                lock.publishNs = Holder.NEVER;
                lock.isListed = true;
                leases.markChanged();
            }
        }
        List.copyOf(queued.keySet()).forEach(name -> advanceQueue(name, nowNs, epochMs));
    }

    private void advanceQueue(final DutyPart name, final long nowNs, final long epochMs) {
        for (final LockLease lock : List.copyOf(queued.get(name))) {
            if (nowNs >= lock.giveUpNs) {
                fail(lock, localResult(name), nowNs);
            } else if (leases.get(name) == null) {
                dequeue(lock);
                leases.add(lock);
                attempt(lock, nowNs, epochMs);
            }
        }
    }

    long dueNs(final long nowNs) {
        long dueNs = Holder.NEVER;
        for (final LockLease lock : leases.locks()) {
            if (lock.state == State.FREE || lock.isReserving()) {
                dueNs = Math.min(dueNs, lock.soonestTryNs);
            }
            if (lock.state == State.FREE || lock.extension != null) {
                dueNs = Math.min(dueNs, lock.giveUpNs);
            }
            if (lock.isGranted() && !lock.hasLapsed) {
                dueNs = Math.min(dueNs, nowNs + lock.claim.remainingNs(nowNs));
            }
            dueNs = Math.min(dueNs, Math.min(lock.expiryNs(), lock.publishNs));
        }
        for (final Deque<LockLease> queue : queued.values()) {
            for (final LockLease lock : queue) {
                dueNs = Math.min(dueNs, lock.giveUpNs);
            }
        }
        return dueNs;
    }

    private void endIfOver(final LockLease lock, final long nowNs) {
        if (lock.state == State.RESERVING && !lock.claim.isValid(nowNs)) {
            fail(lock, lock.isSuperseded ? Result.CONTENDED : Result.NO_MAJORITY, nowNs);
        } else if (lock.state != State.HELD) {
            return;
        } else if (lock.isRevoked()) {
            release(lock, nowNs);
        } else if (nowNs >= lock.expiryNs()) {
            lock.listener.onLost(Loss.EXPIRED);
            release(lock, nowNs);
        } else if (!lock.claim.isValid(nowNs)) {
            onLapse(lock, nowNs);
        }
    }

    private void onLapse(final LockLease lock, final long nowNs) {
        final boolean isProtected = lock.request.isReserved() && Long.bitCount(lock.reservedBy) > voterCount / 2;
        if (!isProtected || lock.isSuperseded) {
            lock.listener.onLost(Loss.NOT_RENEWED);
            release(lock, nowNs);
        } else if (!lock.hasLapsed) {
            lock.hasLapsed = true;
            lock.listener.onLapsed();
        }
    }

    // Steps

    private void attempt(final LockLease lock, final long nowNs, final long epochMs) {
        lock.token = rounds.nextToken(epochMs);
        if (needsTicket(lock)) {
            lock.ticket = lock.token;
        }
        rounds.acquire(lock, nowNs);
    }

    /** A waiter draws its ticket after the first refusal by a majority, whose replies state the highest ticket so far. */
    private static boolean needsTicket(final LockLease lock) {
        return lock.request.waitNs() > 0 && lock.ticket == 0 && lock.lastResult == Result.CONTENDED;
    }

    private void reserve(final LockLease lock, final long atMostNs, final long atLeastNs, final long nowNs) {
        lock.serial++;
        lock.holdUntilNs = nowNs + atLeastNs;
        lock.reservedUntilNs = lock.request.isReserved() ? nowNs + atMostNs : nowNs;
        rounds.reserve(lock, nowNs);
    }

    private static void finishExtension(final LockLease lock, final boolean isExtended) {
        final Consumer<Boolean> extension = lock.extension;
        if (extension != null) {
            lock.extension = null;
            extension.accept(isExtended);
        }
    }

    private void fail(final LockLease lock, final Result result, final long nowNs) {
        if (leases.get(lock.part()) != lock) {
            dequeue(lock);
        } else if (lock.state == State.FREE && lock.ticket == 0) {
            leases.remove(lock);
        } else {
            lock.holdUntilNs = nowNs;
            drop(lock, lock.serial > 0, nowNs);
        }
        finish(lock, result);
    }

    private void dequeue(final LockLease lock) {
        final Deque<LockLease> queue = queued.get(lock.part());
        queue.remove(lock);
        if (queue.isEmpty()) {
            queued.remove(lock.part());
        }
    }

    private static void finish(final LockLease lock, final Result result) {
        lock.state = State.OVER;
        lock.listener.onResult(result);
    }

    /** Ends the claim first and tells the voters afterwards, never the other way round. */
    private void drop(final LockLease lock, final boolean endsReservation, final long nowNs) {
        final boolean wasHeld = lock.state == State.HELD;
        lock.claim.end();
        leases.remove(lock);
        releases.start(lock, endsReservation, wasHeld ? lock.listener::onReleased : isConfirmed -> {}, nowNs);
        finishExtension(lock, false);
    }
}
