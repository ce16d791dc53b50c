package io.gossip.core.spread;

import io.gossip.core.task.TimedTask;

/**
 * Coalesces the local writes of a {@linkplain BroadcastEncoder#isSeries series}: writes that closely follow a batch wait for the next
 * one and share its packets. Protocol thread only.
 */
final class WriteCoalescer {
    /** Much shorter than the time in which 1,000 events a second fill the event buffer. */
    static final long SPACING_NS = 5_000_000;

    private long earliestNs = Long.MIN_VALUE;
    private boolean isOpen;

    /** Notes that a batch was sent. */
    void onSent(final long nowNs) {
        earliestNs = nowNs + SPACING_NS;
    }

    /** Lets the next batch leave at once. */
    void hurry() {
        earliestNs = Long.MIN_VALUE;
    }

    /** Returns whether a write should wait for the next batch. */
    boolean isEarly(final long nowNs) {
        return nowNs < earliestNs;
    }

    /** Notes that a write is waiting. */
    void open() {
        isOpen = true;
    }

    /** Notes that no write is waiting any more. */
    void close() {
        isOpen = false;
    }

    boolean isOpen() {
        return isOpen;
    }

    /** Returns when the waiting writes must be sent. */
    long deadlineNs() {
        return isOpen ? earliestNs : TimedTask.NEVER;
    }
}
