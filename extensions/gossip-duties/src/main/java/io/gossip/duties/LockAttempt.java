package io.gossip.duties;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The result of an attempt to acquire a {@link DistributedLock}. Immutable. */
public final class LockAttempt {
    /** How an attempt ended. */
    public enum Outcome {
        /** The caller holds the lock and must release it. */
        ACQUIRED,
        /** Another member or another caller in this process holds the lock or is ahead in the queue, or its minimum hold time is running. */
        HELD_BY_ANOTHER,
        /** No majority of the voters voted, so it is unknown whether the lock is free. The node's {@code health()} gives the cause. */
        VOTERS_UNREACHABLE,
        /** The voters have no room for another lock or reservation. */
        LIMIT_REACHED,
        /** This member is shutting down. */
        SHUTTING_DOWN
    }

    private final Outcome outcome;
    private final @Nullable FencedLock lock;

    LockAttempt(final Outcome outcome, final @Nullable FencedLock lock) {
        this.outcome = outcome;
        this.lock = lock;
    }

    /** {@return how the attempt ended} */
    public Outcome outcome() {
        return outcome;
    }

    /** {@return the lock if the outcome is {@link Outcome#ACQUIRED}, and otherwise empty} */
    public Optional<FencedLock> lock() {
        return Optional.ofNullable(lock);
    }

    @Override
    public String toString() {
        return lock == null ? outcome.name() : outcome + " " + lock;
    }
}
