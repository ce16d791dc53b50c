package io.gossip.duties;

import io.gossip.duties.LockAttempt.Outcome;
import io.gossip.duties.vote.LockLease;
import io.gossip.duties.vote.LockTracker;
import io.gossip.spi.Arguments;
import io.gossip.spi.duty.DutyPart;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Connects one request for a lock, and the lock once it is acquired, with the {@link LockTracker}. Thread-safe. */
final class LockHandle implements FencedLock {
    private final DutyContext context;
    private final AgentLoop loop;
    private final LockTracker locks;
    private final String name;
    private final @Nullable LockTaker taker;
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    /** The result of the owner's release. It completes after a failure has been logged. */
    private final CompletableFuture<Boolean> unlocked =
            released.thenCombine(closed, (isConfirmed, none) -> logIfFailed(isConfirmed));
    /** Guarded by itself, as is {@link #isLost}. */
    private final List<Runnable> lossCallbacks = new ArrayList<>();

    private boolean isLost;
    /** Set by the loop before the application can see this object. */
    private volatile LockLease lease;
    /** Whether the loop has passed the result to the application. Used by the loop only. */
    private boolean isDelivered;

    private LockHandle(final DutyContext context, final String name, final @Nullable LockTaker taker) {
        this.context = context;
        this.loop = context.agent().loop;
        this.locks = context.agent().holder.locks();
        this.name = name;
        this.taker = taker;
    }

    /** The taker's own hand-over waits only briefly for a lock that it has not passed on. Without a taker, every hand-over waits in full. */
    static <T> CompletableFuture<T> acquire(
            final DutyContext context,
            final DutyPart part,
            final String name,
            final LockLease.Request request,
            final @Nullable LockTaker taker,
            final Function<LockAttempt, T> conversion) {
        final LockHandle handle = new LockHandle(context, name, taker);
        final CompletableFuture<T> result = taker == null ? new CompletableFuture<>() : taker.newDelivery();
        final Events events = handle.new Events(attempt -> result.complete(conversion.apply(attempt)));
        handle.loop.execute(() -> {
            context.agent().rejoinIfRestarted();
            handle.lease = handle.locks.acquire(part, request, events, handle.loop.nowNs());
        });
        LockTaker.whenDone(result, () -> handle.loop.tryExecute(handle::cancelIfUndelivered));
        return result;
    }

    private void cancelIfUndelivered() {
        if (!isDelivered) {
            locks.cancel(lease, loop.nowNs());
        }
    }

    private void onUse() {
        if (taker != null) {
            taker.onUse();
        }
    }

    @Override
    public String duty() {
        onUse();
        return name;
    }

    @Override
    public int part() {
        onUse();
        return 0;
    }

    @Override
    public long number() {
        onUse();
        return lease.token();
    }

    @Override
    public long fencingToken() {
        return number();
    }

    @Override
    public boolean holds() {
        onUse();
        return lease.isValid(loop.nowNs());
    }

    @Override
    public boolean extend(final Duration atMost, final Duration atLeast) {
        final boolean isExtended =
                context.waitStrategy().awaitTrue(extendAsync(atMost, atLeast), context.operationTimeout());
        if (!isExtended && isLost()) {
            // The caller may try to acquire the name again at once.
            unlock();
        }
        return isExtended;
    }

    @Override
    public CompletableFuture<Boolean> extendAsync(final Duration atMost, final Duration atLeast) {
        onUse();
        DistributedLock.checkHoldTimes(atMost, atLeast);
        final CompletableFuture<Boolean> result = new CompletableFuture<>();
        if (!loop.tryExecute(
                () -> locks.extend(lease, atMost.toNanos(), atLeast.toNanos(), result::complete, loop.nowNs()))) {
            result.complete(false);
        }
        return result;
    }

    @Override
    public void onLost(final Runnable callback) {
        Arguments.notNull(callback, "callback");
        onUse();
        synchronized (lossCallbacks) {
            if (!isLost) {
                lossCallbacks.add(callback);
                return;
            }
        }
        context.call(name, callback);
    }

    private boolean isLost() {
        synchronized (lossCallbacks) {
            return isLost;
        }
    }

    @Override
    public boolean unlock() {
        close();
        return context.waitStrategy().awaitTrue(unlocked, context.operationTimeout());
    }

    @Override
    public void close() {
        lease.revoke();
        closed.complete(null);
        if (!released.isDone() && !loop.tryExecute(() -> locks.release(lease, loop.nowNs()))) {
            released.complete(false);
        }
    }

    private boolean logIfFailed(final boolean isConfirmed) {
        if (!isConfirmed) {
            context.agent().log.onUnlockFailed(lease);
        }
        return isConfirmed;
    }

    /** Does not count as a use, since loggers call it on their own threads. */
    @Override
    public String toString() {
        return "duty=" + name + " part=0 term=" + lease.token() + " holds=" + lease.isValid(loop.nowNs());
    }

    private final class Events implements LockLease.Listener {
        /** Returns false if the application has completed the future itself. */
        private final Predicate<LockAttempt> delivery;

        Events(final Predicate<LockAttempt> delivery) {
            this.delivery = delivery;
        }

        @Override
        public void onResult(final LockLease.Result result) {
            if (result == LockLease.Result.ACQUIRED) {
                context.agent().handOvers.onAcquired(lease, taker);
            }
            isDelivered = delivery.test(
                    switch (result) {
                        case ACQUIRED -> new LockAttempt(Outcome.ACQUIRED, LockHandle.this);
                        case CONTENDED -> new LockAttempt(Outcome.HELD_BY_ANOTHER, null);
                        case NO_MAJORITY -> new LockAttempt(Outcome.VOTERS_UNREACHABLE, null);
                        case FULL -> new LockAttempt(Outcome.LIMIT_REACHED, null);
                        case ABANDONED -> new LockAttempt(Outcome.SHUTTING_DOWN, null);
                    });
        }

        @Override
        public void onLapsed() {
            context.agent().log.onLockLapsed(lease);
        }

        @Override
        public void onLost(final LockLease.Loss loss) {
            final List<Runnable> callbacks;
            synchronized (lossCallbacks) {
                isLost = true;
                callbacks = List.copyOf(lossCallbacks);
                lossCallbacks.clear();
            }
            callbacks.forEach(callback -> context.callAsync(name, callback));
            context.agent().log.onLockLost(lease, loss);
        }

        @Override
        public void onReleased(final boolean isConfirmed) {
            context.agent().handOvers.onReleased(lease);
            released.complete(isConfirmed);
        }
    }
}
