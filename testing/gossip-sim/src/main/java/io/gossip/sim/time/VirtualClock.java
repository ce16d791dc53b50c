package io.gossip.sim.time;

import io.gossip.InvalidValueException;
import io.gossip.LifecycleException;
import io.gossip.spi.Arguments;
import java.time.Duration;
import org.agrona.concurrent.EpochClock;

/**
 * The two clocks of one virtual machine: a monotonic one with an origin of its own, which never jumps, and stands still while
 * the machine is suspended, as {@code System.nanoTime} does on Linux and macOS; and a wall clock, which an operator can step
 * by years in either direction.
 */
public final class VirtualClock implements EpochClock {
    /** Wall-clock time at the beginning of every simulation in milliseconds since 1970: 2023-11-14T22:13:20Z. */
    public static final long EPOCH_MS = 1_700_000_000_000L;

    private static final long NS_PER_MS = 1_000_000;

    private final VirtualTime time;
    private final long originNs;
    private long offsetMs;
    private boolean isSuspended;
    private long suspendedAtNs;
    private long suspendedNs;

    /**
     * @param time what moves both clocks
     * @param originNs added to virtual time to give this machine's monotonic time, any
     */
    public VirtualClock(final VirtualTime time, final long originNs) {
        this.time = Arguments.notNull(time, "time");
        this.originNs = originNs;
    }

    /** {@return this machine's monotonic time in nanoseconds; wraps like {@code System.nanoTime} may} */
    public long monotonicNs() {
        return time.nowNs() + originNs - suspendedNs();
    }

    /** {@return the virtual time at which the monotonic clock shows a value, if the machine is not suspended from now on} */
    public long toVirtualNs(final long monotonicNs) {
        return monotonicNs - originNs + suspendedNs();
    }

    /**
     * Stops the monotonic clock.
     *
     * @throws LifecycleException when it stands still already
     */
    public void suspend() {
        requireSuspended(false);
        isSuspended = true;
        suspendedAtNs = time.nowNs();
    }

    /**
     * Lets the monotonic clock go on from where it stopped.
     *
     * @throws LifecycleException when it does not stand still
     */
    public void wake() {
        requireSuspended(true);
        suspendedNs = suspendedNs();
        isSuspended = false;
    }

    /** {@return whether the monotonic clock stands still} */
    public boolean isSuspended() {
        return isSuspended;
    }

    /** {@return for how long the monotonic clock has stood still so far, all in all} */
    public long suspendedNs() {
        return isSuspended ? suspendedNs + time.nowNs() - suspendedAtNs : suspendedNs;
    }

    private void requireSuspended(final boolean expected) {
        if (isSuspended != expected) {
            throw new LifecycleException("machine is " + (isSuspended ? "suspended" : "not suspended"));
        }
    }

    /** @return wall-clock time in milliseconds since 1970 */
    @Override
    public long time() {
        return EPOCH_MS + time.elapsedNs() / NS_PER_MS + offsetMs;
    }

    /**
     * Steps the wall clock; the monotonic clock does not notice.
     *
     * @param by forwards, or backwards when negative
     * @throws InvalidValueException when it is null or too long to express in milliseconds
     */
    public void step(final Duration by) {
        Arguments.notNull(by, "by");
        try {
            offsetMs = Math.addExact(offsetMs, by.toMillis());
        } catch (final ArithmeticException e) {
            throw new InvalidValueException("step of the clock overflows, by=" + by, e);
        }
    }
}
