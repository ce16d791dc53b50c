package io.gossip.core.spread;

import io.gossip.core.task.TimedTask;

/**
 * When this node's own writes leave while they are a {@linkplain ShareWriter#isSeries series}: those that follow a batch closely wait, and
 * share the next one's packets. Protocol thread only.
 */
final class OwnBatch {
    /** Far below the time in which a thousand events a second take all their places. */
    static final long SPACING_NS = 5_000_000;

    private long earliestNs = Long.MIN_VALUE;
    private boolean isOpen;

    /** A batch of a series has left. */
    void onSent(final long nowNs) {
        earliestNs = nowNs + SPACING_NS;
    }

    /** The next batch may leave at once. */
    void hurry() {
        earliestNs = Long.MIN_VALUE;
    }

    /** @return whether a write may wait for others */
    boolean isEarly(final long nowNs) {
        return nowNs < earliestNs;
    }

    /** A write waits. */
    void open() {
        isOpen = true;
    }

    /** No write waits any more. */
    void close() {
        isOpen = false;
    }

    /** @return whether writes wait */
    boolean isOpen() {
        return isOpen;
    }

    /** @return when they have to leave */
    long deadlineNs() {
        return isOpen ? earliestNs : TimedTask.NEVER;
    }
}
