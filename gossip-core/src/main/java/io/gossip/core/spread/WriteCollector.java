package io.gossip.core.spread;

import io.gossip.core.task.TimedTask;

/**
 * Holds the {@linkplain LingeringWrites lingering writes} of several owners, so that they are broadcast in the same packets. An owner whose
 * linger is shorter than the collector's ends the wait by repeating its write. Protocol thread only; allocates nothing.
 */
final class WriteCollector {
    /** The writes of this many owners fill several packets, so a longer wait would only cause a larger burst. */
    static final int CAPACITY = 32;

    /** The hold of a collector without a linger of its own, which the owners normally end sooner. */
    private static final long MAX_HOLD_NS = 1_000_000_000;

    private final long holdNs;
    private final long[] owners = new long[CAPACITY];
    private final long[] fromVersionsExclusive = new long[CAPACITY];
    private final Listener listener;
    private int size;
    private long deadlineNs = TimedTask.NEVER;

    /** Broadcasts the collected writes. */
    @FunctionalInterface
    interface Listener {
        void onReleased(long owner, long fromVersionExclusive, long nowNs);
    }

    WriteCollector(final long lingerNs, final Listener listener) {
        this.holdNs = lingerNs > 0 ? lingerNs : MAX_HOLD_NS;
        this.listener = listener;
    }

    /** Holds an owner's writes after a version. */
    void add(final long owner, final long fromVersionExclusive, final long nowNs) {
        if (contains(owner)) {
            return;
        }
        deadlineNs = Math.min(deadlineNs, nowNs + holdNs);
        owners[size] = owner;
        fromVersionsExclusive[size] = fromVersionExclusive;
        if (++size == CAPACITY) {
            release(nowNs);
        }
    }

    boolean contains(final long owner) {
        for (int i = 0; i < size; i++) {
            if (owners[i] == owner) {
                return true;
            }
        }
        return false;
    }

    /** Returns when {@link #release} is due. */
    long deadlineNs() {
        return deadlineNs;
    }

    /** Passes all writes to the listener. */
    void release(final long nowNs) {
        while (size > 0) {
            size--;
            listener.onReleased(owners[size], fromVersionsExclusive[size], nowNs);
        }
        deadlineNs = TimedTask.NEVER;
    }
}
