package io.gossip.duties;

import io.gossip.duties.vote.DutyTimes;
import io.gossip.duties.vote.Holder;
import io.gossip.duties.vote.Lease;
import io.gossip.duties.vote.LockLease;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a call that waits for a hand-over returns. A caller does not wait out the hand-over timeout for leases that it blocks itself.
 * Unless a method says otherwise, it must be called from a task of the {@link AgentLoop}.
 */
final class HandOverTracker {
    private final Holder holder;
    private final DutyTimes times;
    private final DutyLog log;
    private final List<Wait> waits = new ArrayList<>();
    /** The threads that took locks through {@link Duties#tryTake} or {@link Duties#takeLater}. */
    private final Map<Lease, LockTaker> takers = new HashMap<>();
    /** Until when to wait for the locks whose own thread has asked for the hand-over. A thread to which it has passed one
     * unnoticed has this long to release or use it. */
    private final Map<Lease, Long> shortDeadlinesNs = new HashMap<>();
    /** The reserved locks that are held or whose release has not been confirmed. */
    private final Set<Lease> reserved = new HashSet<>();

    private volatile boolean awaitsReservedLock;

    /**
     * One waiting call.
     *
     * @param callback the shard in whose callback the call was made, or null
     */
    private record Wait(
            CompletableFuture<Boolean> result,
            long deadlineNs,
            @Nullable Lease callback) {}

    HandOverTracker(final Holder holder, final DutyTimes times, final DutyLog log) {
        this.holder = holder;
        this.times = times;
        this.log = log;
    }

    void onAcquired(final LockLease lock, final @Nullable LockTaker taker) {
        if (taker != null) {
            takers.put(lock, taker);
        }
        if (lock.isReserved()) {
            reserved.add(lock);
        }
    }

    void onReleased(final Lease lock) {
        takers.remove(lock);
        shortDeadlinesNs.remove(lock);
        reserved.remove(lock);
    }

    /** The result is true if nothing is held any more when the wait ends. */
    void add(
            final CompletableFuture<Boolean> result,
            final @Nullable Thread caller,
            final @Nullable Lease callback,
            final long timeoutNs,
            final long nowNs) {
        takers.forEach((lock, taker) -> {
            if (caller != null && taker.isThread(caller)) {
                shortDeadlinesNs.putIfAbsent(lock, nowNs + times.validityNs());
            }
        });
        if (waits.isEmpty()) {
            holder.granted()
                    .filter(lease -> lease instanceof LockLease && remainingNs(lease, nowNs) > 0)
                    .forEach(lock -> log.onShutdownDelayed(lock, Math.min(timeoutNs, remainingNs(lock, nowNs))));
        }
        waits.add(new Wait(result, nowNs + timeoutNs, callback));
    }

    private long remainingNs(final Lease lease, final long nowNs) {
        final Long deadlineNs = shortDeadlinesNs.get(lease);
        return deadlineNs == null || takers.get(lease).isPassed() ? Long.MAX_VALUE : deadlineNs - nowNs;
    }

    /** Completes the waits that are over. */
    void run(final long nowNs) {
        if (!waits.isEmpty()) {
            final boolean isIdle =
                    !holder.isReleasing() && holder.granted().findAny().isEmpty();
            final List<Wait> over = waits.stream()
                    .filter(wait -> nowNs >= wait.deadlineNs || isSatisfied(wait, nowNs))
                    .toList();
            waits.removeAll(over);
            over.forEach(wait -> wait.result.complete(isIdle));
        }
        awaitsReservedLock = !waits.isEmpty() && !reserved.isEmpty();
    }

    /** Callbacks that wait for the hand-over wait neither for themselves nor for each other. */
    private boolean isSatisfied(final Wait wait, final long nowNs) {
        return !holder.isReleasing()
                && holder.granted()
                        .allMatch(lease -> remainingNs(lease, nowNs) <= 0
                                || (wait.callback != null
                                        && waits.stream().anyMatch(other -> lease.equals(other.callback))));
    }

    /** Returns whether a hand-over is waiting for the release of a reserved lock. Thread-safe. */
    boolean awaitsReservedLock() {
        return awaitsReservedLock;
    }

    long dueNs(final long nowNs) {
        long dueNs = Long.MAX_VALUE;
        for (final Wait wait : waits) {
            dueNs = Math.min(dueNs, wait.deadlineNs);
        }
        for (final long deadlineNs : shortDeadlinesNs.values()) {
            dueNs = deadlineNs > nowNs ? Math.min(dueNs, deadlineNs) : dueNs;
        }
        return dueNs;
    }

    void onRejoin() {
        shortDeadlinesNs.clear();
    }

    void close() {
        awaitsReservedLock = false;
        waits.forEach(wait -> wait.result.complete(false));
        waits.clear();
    }
}
