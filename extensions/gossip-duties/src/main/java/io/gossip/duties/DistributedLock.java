package io.gossip.duties;

import io.gossip.InvalidValueException;
import io.gossip.LifecycleException;
import io.gossip.duties.vote.LockLease;
import io.gossip.spi.Arguments;
import io.gossip.spi.duty.DutyPart;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A cluster-wide lock with its options, obtained from {@link Duties#lock}. Immutable and thread-safe; it holds nothing until it is acquired.
 *
 * <p>The lock is not reentrant: a second attempt by the same thread waits like any other. Members that wait are served in the order of their
 * arrival, and so are the callers within one member, so none starves.
 *
 * <p>The library renews the lease of a held lock in the background. If the holder crashes, pauses or is cut off, another member can acquire the
 * lock after one duty time, unless the lock is {@link #reserved}.
 *
 * <p>The thread that drives a node in {@linkplain io.gossip.AgentMode#INVOKER invoker mode} must use {@link #acquireAsync}, because the blocking
 * methods run no duty cycles.
 */
public final class DistributedLock {
    private final DutyContext context;
    private final DutyPart part;
    private final String name;
    private final Duration atMost;
    private final Duration atLeast;
    private final boolean isReserved;

    DistributedLock(
            final DutyContext context,
            final DutyPart part,
            final String name,
            final Duration atMost,
            final Duration atLeast,
            final boolean isReserved) {
        checkHoldTimes(atMost, atLeast);
        this.context = context;
        this.part = part;
        this.name = name;
        this.atMost = atMost;
        this.atLeast = atLeast;
        this.isReserved = isReserved;
    }

    static void checkHoldTimes(final Duration atMost, final Duration atLeast) {
        Arguments.inRange(atMost, Duration.ofMillis(1), DutyContext.LONGEST, "atMost");
        Arguments.inRange(atLeast, Duration.ZERO, atMost, "atLeast");
    }

    /**
     * Sets a minimum hold time. The name cannot be acquired again within this time after an acquisition, even if the holder releases it or
     * crashes. A job that several members start at about the same time therefore runs once. Costs a second round trip to the voters.
     *
     * @param time zero to the maximum hold time
     * @return a lock with this option
     * @throws InvalidValueException if it is null or out of range
     */
    public DistributedLock atLeast(final Duration time) {
        return new DistributedLock(context, part, name, atMost, time, isReserved);
    }

    /**
     * Reserves the name until the lock is released or its maximum hold time has passed, even if the holder pauses or crashes. This is how a lock
     * row in a database behaves. While the lease is not being renewed, {@link FencedLock#holds} returns false; it returns true again once the
     * voters are reached, unless the name has been {@linkplain Duties#forceRelease released by force}. Costs a second round trip to the voters.
     *
     * @return a lock with this option
     */
    public DistributedLock reserved() {
        return new DistributedLock(context, part, name, atMost, atLeast, true);
    }

    /**
     * Acquires the lock, waiting up to the timeout while it is held by another.
     *
     * @param timeout up to 365 days; a request that is under way may exceed it by half a second. Zero makes one attempt, which does not wait for
     *     a holder but does wait up to a duty time and a second for voters that are starting or silent
     * @return the lock, or the reason why it was not acquired
     * @throws InterruptedException if the thread is interrupted; the lock is not held then
     * @throws InvalidValueException if the timeout is null or out of range
     * @throws LifecycleException if the {@link Duties} are closed, or the node is an onlooker
     */
    public LockAttempt tryAcquire(final Duration timeout) throws InterruptedException {
        return tryAcquire(timeout, null);
    }

    /** See {@link LockHandle#acquire} for the taker. */
    LockAttempt tryAcquire(final Duration timeout, final @Nullable LockTaker taker) throws InterruptedException {
        final CompletableFuture<LockAttempt> attempt = acquireAsync(timeout, taker, result -> result);
        try {
            context.waitStrategy().awaitDone(attempt, timeout.plus(context.operationTimeout()));
        } catch (final InterruptedException | RuntimeException e) {
            if (!attempt.cancel(false)) {
                attempt.join().lock().ifPresent(FencedLock::close);
            }
            throw e;
        }
        return attempt.cancel(false) ? new LockAttempt(LockAttempt.Outcome.VOTERS_UNREACHABLE, null) : attempt.join();
    }

    /**
     * Does the same as {@link #tryAcquire} without blocking. Cancelling the returned future, or completing it as {@code orTimeout} does,
     * withdraws the request and releases the lock if it was being granted. Actions that depend on the future must not block, because they run on
     * the thread that renews the leases. Run a job with {@code thenAcceptAsync} and an executor.
     *
     * @param timeout see {@link #tryAcquire}
     * @return the result of {@link #tryAcquire}
     */
    public CompletableFuture<LockAttempt> acquireAsync(final Duration timeout) {
        return acquireAsync(timeout, null, attempt -> attempt);
    }

    /** Converts the result before it completes the future, because a dependent future would not pass its cancellation on. */
    <T> CompletableFuture<T> acquireAsync(
            final Duration timeout, final @Nullable LockTaker taker, final Function<LockAttempt, T> conversion) {
        Arguments.inRange(timeout, Duration.ZERO, DutyContext.LONGEST, "timeout");
        context.requireMember();
        final LockLease.Request request =
                new LockLease.Request(atMost.toNanos(), atLeast.toNanos(), timeout.toNanos(), isReserved);
        return LockHandle.acquire(context, part, name, request, taker, conversion);
    }

    @Override
    public String toString() {
        return "name=" + name + " atMost=" + atMost + " atLeast=" + atLeast + " reserved=" + isReserved;
    }
}
