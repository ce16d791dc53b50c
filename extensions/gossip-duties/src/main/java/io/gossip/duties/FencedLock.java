package io.gossip.duties;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A lock that this member has acquired through a {@link DistributedLock}. It belongs to this object and not to a thread: any thread may use and
 * release it. Applications do not implement this interface.
 */
public interface FencedLock extends DutyLock {
    /** {@return the fencing token, which is higher for each new holder of the name; the same as {@link #number}} */
    long fencingToken();

    /**
     * Sets a new maximum hold time and a new minimum hold time, both counted from now. The fencing token stays the same. Blocks for about one
     * duty time at most.
     *
     * @param atMost 1 ms to 365 days
     * @param atLeast zero to {@code atMost}
     * @return false if the lock has ended, a majority of the voters did not confirm the change, or the thread was interrupted. A lock that has
     *     not ended then lasts until the earlier of the old and the new maximum
     * @throws io.gossip.InvalidValueException if an argument is null or out of range
     */
    boolean extend(Duration atMost, Duration atLeast);

    /**
     * Does the same as {@link #extend} without blocking. Actions that depend on the future must not block.
     *
     * @param atMost 1 ms to 365 days
     * @param atLeast zero to {@code atMost}
     * @return the result of {@link #extend}
     */
    CompletableFuture<Boolean> extendAsync(Duration atMost, Duration atLeast);

    /**
     * Registers a callback for when the lock ends without having been released: its maximum hold time passes, its lease cannot be renewed, or
     * the {@link Duties} are closed.
     *
     * @param callback runs once, on a thread of the library; or at once on the calling thread if the lock is already lost
     * @throws io.gossip.InvalidValueException if it is null
     */
    void onLost(Runnable callback);

    /**
     * Releases the lock like {@link #close}, and waits for about one duty time at most until the voters know it. A failure is logged.
     * Idempotent.
     *
     * @return whether a majority of the voters has confirmed the release, so that any member can acquire the lock once its minimum hold time is over
     */
    boolean unlock();
}
