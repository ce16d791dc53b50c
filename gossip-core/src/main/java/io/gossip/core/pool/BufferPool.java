package io.gossip.core.pool;

import io.gossip.spi.NioBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Heap buffers for reuse, in two size classes for each power of two. The pool starts empty, holds at most 4 MiB, and empties after ten
 * seconds without use. A buffer keeps its earlier content, and need not be returned. Not thread-safe.
 */
public final class BufferPool {
    /** The time without use after which a pool empties. */
    public static final long IDLE_NS = 10_000_000_000L;

    private static final int MIN_CAPACITY = 512;
    private static final int MAX_POOLED_LENGTH = 4 << 20;

    private final List<Deque<NioBuffer>> bySizeClass = new ArrayList<>();
    private int pooledLength;
    private int evictedClass;
    private boolean wasUsed;
    private long lastUseNs;

    /** Creates an empty pool. */
    public BufferPool() {}

    /** Returns the capacity of the buffer that {@link #take} returns: less than 1.5 times the length, or 512. */
    public static int capacityFor(final int length) {
        return length > MAX_POOLED_LENGTH ? length : capacityOf(classOf(length));
    }

    private static int capacityOf(final int sizeClass) {
        return (MIN_CAPACITY + sizeClass % 2 * MIN_CAPACITY / 2) << (sizeClass / 2);
    }

    private static int classOf(final int length) {
        int sizeClass = 0;
        while (capacityOf(sizeClass) < length) {
            sizeClass++;
        }
        return sizeClass;
    }

    /** Returns a buffer of at least that length, which is new if the pool has none. */
    public NioBuffer take(final int length) {
        final NioBuffer pooled = length > MAX_POOLED_LENGTH ? null : poll(classOf(length));
        return pooled != null ? pooled : NioBuffer.allocate(capacityFor(length));
    }

    private NioBuffer poll(final int sizeClass) {
        final NioBuffer buffer =
                sizeClass < bySizeClass.size() ? bySizeClass.get(sizeClass).pollLast() : null;
        pooledLength -= buffer == null ? 0 : buffer.capacity();
        return buffer;
    }

    /** Takes back a buffer from {@link #take}, which the caller must no longer use. */
    public void giveBack(final NioBuffer buffer) {
        if (buffer.capacity() > MAX_POOLED_LENGTH) {
            return;
        }
        trimTo(MAX_POOLED_LENGTH - buffer.capacity());
        final int sizeClass = classOf(buffer.capacity());
        try {
            while (bySizeClass.size() <= sizeClass) {
                bySizeClass.add(new ArrayDeque<>());
            }
            bySizeClass.get(sizeClass).addLast(buffer);
            pooledLength += buffer.capacity();
            wasUsed = true;
        } catch (final OutOfMemoryError e) {
            clear(); // callers are in the middle of releasing memory, which must not fail
        }
    }

    /** Drops buffers until at most that many bytes remain. The classes take turns, so sizes that are no longer used give way. */
    public void trimTo(final long maxLength) {
        while (pooledLength > Math.max(0, maxLength)) {
            evictedClass = (evictedClass + 1) % bySizeClass.size();
            poll(evictedClass);
        }
    }

    /** Empties the pool if no buffer has come back for ten seconds. The owner calls this regularly. */
    public void clearIfIdle(final long nowNs) {
        if (wasUsed) {
            wasUsed = false;
            lastUseNs = nowNs;
        } else if (pooledLength > 0 && nowNs - lastUseNs >= IDLE_NS) {
            clear();
        }
    }

    private void clear() {
        bySizeClass.clear();
        pooledLength = 0;
    }

    /** Returns the total capacity of the buffers in the pool. */
    public int pooledLength() {
        return pooledLength;
    }
}
