package io.gossip.transport.aeron.driver;

import org.agrona.concurrent.NanoClock;

/**
 * The clock of an embedded media driver, which counts only the beginning of a long pause. Thread-safe and monotonic.
 *
 * <p>The driver reads one datagram per socket before it checks its images for a timeout. On the system clock, a long garbage collection
 * would therefore end the images of live peers, and the driver would discard their data that is waiting in the socket.
 */
final class DriverClock implements NanoClock {
    /** Readings that follow a check this closely write no shared state, so the driver's threads do not contend. */
    private static final long CHECK_INTERVAL_NS = 1_000_000;

    private final NanoClock source;
    private final long maxStepNs;
    private volatile long checkedNs;
    private volatile long skippedNs;

    /**
     * Creates a clock that equals its source until the first long pause.
     *
     * @param maxStepNs the most that the clock advances between two readings; more than a millisecond
     */
    DriverClock(final NanoClock source, final long maxStepNs) {
        this.source = source;
        this.maxStepNs = maxStepNs;
        checkedNs = source.nanoTime();
    }

    @Override
    public long nanoTime() {
        // The order matters: a pause that another thread skips after the first read also shows in the last one.
        final long lastCheckNs = checkedNs;
        final long offsetNs = skippedNs;
        final long nowNs = source.nanoTime();
        return nowNs - lastCheckNs < CHECK_INTERVAL_NS ? nowNs - offsetNs : checkForPause();
    }

    private synchronized long checkForPause() {
        final long nowNs = source.nanoTime();
        skippedNs += Math.max(0, nowNs - checkedNs - maxStepNs);
        checkedNs = nowNs;
        return nowNs - skippedNs;
    }
}
