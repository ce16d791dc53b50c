package io.gossip.core.spread;

import io.gossip.core.task.TimedTask;
import java.util.concurrent.TimeUnit;

/**
 * Holds the {@linkplain LingeringWrites lingering writes} of several owners, so that they are broadcast in the same packets. Each owner
 * states how long its write may wait, so the collector's own setting does not matter. Protocol thread only; allocates nothing.
 */
final class WriteCollector {
    /** The writes of this many owners fill several packets, so a longer wait would only cause a larger burst. */
    static final int CAPACITY = 32;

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

    WriteCollector(final Listener listener) {
        this.listener = listener;
    }

    /** Holds an owner's writes after a version for at most the given time. */
    void add(final long owner, final long fromVersionExclusive, final int lingerMillis, final long nowNs) {
        deadlineNs = Math.min(deadlineNs, nowNs + TimeUnit.MILLISECONDS.toNanos(lingerMillis));
        for (int i = 0; i < size; i++) {
            if (owners[i] == owner) {
                return;
            }
        }
        owners[size] = owner;
        fromVersionsExclusive[size] = fromVersionExclusive;
        if (++size == CAPACITY) {
            release(nowNs);
        }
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
