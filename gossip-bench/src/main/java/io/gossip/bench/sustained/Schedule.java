package io.gossip.bench.sustained;

import java.util.concurrent.locks.LockSupport;

/**
 * The intended time, key and value of each write. It is fixed in advance, so a store that blocks its writers cannot lower the load.
 *
 * @param nodes the number of nodes, whose writes interleave evenly
 * @param rate the writes per second of each node
 * @param writes the number of writes of each node
 * @param beginNs the time of the first write
 * @param firstValue the value of each node's first write, which exceeds all values in the store
 */
record Schedule(int nodes, int rate, long writes, long beginNs, long firstValue) {
    /** A write that is not readable this long after its intended time counts as a timeout. */
    static final long TIMEOUT_NS = 1_000_000_000;

    long timeNs(final int owner, final long write) {
        return beginNs + (long) ((write + (double) owner / nodes) * 1e9 / rate);
    }

    long endNs() {
        return timeNs(0, writes);
    }

    int key(final long write) {
        return (int) (write % ReplicatedStore.KEYS);
    }

    long value(final long write) {
        return firstValue + write;
    }

    /** Returns the number of writes to a key up to and including the one with this value. */
    long writesUpTo(final long value) {
        return value < firstValue ? 0 : (value - firstValue) / ReplicatedStore.KEYS + 1;
    }

    /** Waits until the given time, and returns the current time. */
    static long parkUntil(final long timeNs) {
        long nowNs = System.nanoTime();
        while (nowNs - timeNs < 0) {
            LockSupport.parkNanos(timeNs - nowNs);
            nowNs = System.nanoTime();
        }
        return nowNs;
    }
}
