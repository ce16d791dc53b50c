package io.gossip.store.memory;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Accounts for the segments that hold one large block each, and recycles them. Their sizes rise by a factor of the square root
 * of two. While a size class is in use, one spare segment of that class is kept for the next compaction. Not thread-safe.
 *
 * <p>Other segments are released. Only the garbage collector can free them, because a lock-free reader may still be reading
 * one. Until then they stay weakly reachable and are used again, so a record whose size oscillates does not pile them up.
 */
final class DedicatedSegments {
    static final int MIN_SIZE = 64 << 10;

    /** Segments below {@link #MIN_SIZE} are multiples of this, so that a growing record can use one again. */
    private static final int SMALL_STEP = 2 << 10;

    private static final int CLASSES = 29;
    private static final int MIN_SIZE_TIMES_ROOT_OF_TWO = 92_688;

    private final int[] usedCounts = new int[CLASSES];
    private final Segment[] spares = new Segment[CLASSES];
    private final List<WeakReference<Segment>> released = new ArrayList<>();
    private long reserved;

    /** Returns the size of the smallest class that holds that many bytes, up to 1 GiB. */
    static int roundUp(final int size) {
        return sizeOf(classOf(size));
    }

    /** Returns the capacity of a new segment for that many bytes. */
    static int capacityFor(final int size) {
        return size < MIN_SIZE ? (size + SMALL_STEP - 1) & -SMALL_STEP : roundUp(size);
    }

    private static int sizeOf(final int sizeClass) {
        return (sizeClass % 2 == 0 ? MIN_SIZE : MIN_SIZE_TIMES_ROOT_OF_TWO) << (sizeClass / 2);
    }

    private static int classOf(final int size) {
        int sizeClass = 0;
        while (sizeOf(sizeClass) < size) {
            sizeClass++;
        }
        return sizeClass;
    }

    /** Returns the bytes of the used and the spare segments. */
    long reserved() {
        return reserved;
    }

    /** Blocks below {@link #MIN_SIZE} share one class, so the shortest must not take the segments of the longest. */
    private static int maxCapacity(final int size) {
        return size < MIN_SIZE ? Math.min(MIN_SIZE, size + size / 8) : roundUp(size);
    }

    boolean hasSpare(final int size) {
        final Segment spare = spares[classOf(size)];
        return spare != null && spare.capacity() >= size && spare.capacity() <= maxCapacity(size);
    }

    /** Removes and returns an unused segment for that size, or null. Reserving it again may take {@code room} bytes. */
    Segment poll(final int size, final long room) {
        final int sizeClass = classOf(size);
        final Segment spare = spares[sizeClass];
        if (spare != null && spare.capacity() >= size && spare.capacity() <= maxCapacity(size)) {
            spares[sizeClass] = null;
            reserved -= spare.capacity();
            return spare;
        }
        final long maxSize = Math.min(room, maxCapacity(size));
        for (int i = released.size() - 1; i >= 0; i--) {
            final Segment segment = released.get(i).get();
            if (segment == null) {
                released.remove(i);
            } else if (segment.capacity() >= size && segment.capacity() <= maxSize) {
                released.remove(i);
                return segment;
            }
        }
        return null;
    }

    void onUsed(final Segment segment) {
        usedCounts[classOf(segment.capacity())]++;
        reserved += segment.capacity();
    }

    void onFreed(final Segment segment) {
        final int sizeClass = classOf(segment.capacity());
        releaseSpare(sizeClass);
        spares[sizeClass] = segment;
        if (--usedCounts[sizeClass] == 0) {
            releaseSpare(sizeClass);
        }
    }

    void releaseSpares() {
        for (int sizeClass = 0; sizeClass < CLASSES && reserved > 0; sizeClass++) {
            releaseSpare(sizeClass);
        }
    }

    private void releaseSpare(final int sizeClass) {
        final Segment spare = spares[sizeClass];
        if (spare != null) {
            spares[sizeClass] = null;
            reserved -= spare.capacity();
            try {
                released.add(spare.weakReference());
            } catch (final OutOfMemoryError e) {
                // Freeing a block must not fail. The segment is simply not used again.
            }
        }
    }

    /** Forgets all segments. */
    void clear() {
        Arrays.fill(usedCounts, 0);
        Arrays.fill(spares, null);
        released.clear();
        reserved = 0;
    }
}
