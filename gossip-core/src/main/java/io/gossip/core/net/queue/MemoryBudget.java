package io.gossip.core.net.queue;

import io.gossip.core.pool.BufferPool;
import io.gossip.spi.NioBuffer;

/** Lends buffers to several queues, up to a common limit. Returned buffers are pooled within the same limit. Not thread-safe. */
public final class MemoryBudget {
    private final long limit;
    private final BufferPool pool = new BufferPool();
    private long used;

    /** Creates a budget of that many bytes. */
    public MemoryBudget(final long limit) {
        this.limit = limit;
    }

    /** Returns a buffer of at least that length, or null if it would exceed the limit. */
    NioBuffer takeOrNull(final int length) {
        if (BufferPool.capacityFor(length) > limit - used) {
            return null;
        }
        final NioBuffer buffer = pool.take(length);
        used += buffer.capacity();
        pool.trimTo(limit - used);
        return buffer;
    }

    void giveBack(final NioBuffer buffer) {
        used -= buffer.capacity();
        pool.giveBack(buffer);
    }

    /** Frees the pooled buffers if none has been used for some seconds. The transport calls this in each poll. */
    public void trimIfIdle(final long nowNs) {
        pool.clearIfIdle(nowNs);
    }

    /** Returns the bytes that the queues hold. */
    public long used() {
        return used;
    }
}
