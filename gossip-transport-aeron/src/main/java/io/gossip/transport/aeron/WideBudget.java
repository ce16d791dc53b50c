package io.gossip.transport.aeron;

import io.aeron.logbuffer.LogBufferDescriptor;
import java.util.function.LongSupplier;

/** Limits the shared memory of wide publications and of their images. */
final class WideBudget {
    /** Half of it may be in flight. */
    static final int TERM_LENGTH = 2 << 20;

    /** The most wide publications of a node. The same limit applies to its wide images. */
    static final int MAX_COUNT = 4;

    static final long LOG_LENGTH = (long) LogBufferDescriptor.PARTITION_COUNT * TERM_LENGTH;

    /**
     * The free space that each log buffer requires, so that those of one direction take less than a tenth of it. Ordinary publications,
     * those of the application, and drivers that start later fail if they find no room.
     */
    private static final long RESERVE_LENGTH = 64 << 20;

    private final LongSupplier usableSpace;
    private final AeronCounters counters;

    /** @param usableSpace returns the free bytes of the driver's file system */
    WideBudget(final LongSupplier usableSpace, final AeronCounters counters) {
        this.usableSpace = usableSpace;
        this.counters = counters;
    }

    /**
     * Returns whether there is room for another log buffer, and counts a refusal.
     *
     * @param count the log buffers of the same direction that have been admitted
     * @param pending how many of them the driver may not have created yet
     */
    boolean admits(final int count, final int pending) {
        final boolean hasRoom = count < MAX_COUNT
                && usableSpace.getAsLong() - (pending + 1) * LOG_LENGTH >= (count + 1) * RESERVE_LENGTH;
        if (!hasRoom) {
            counters.increment(AeronCounter.WIDENINGS_REFUSED);
        }
        return hasRoom;
    }

    /** Returns whether space has become so scarce that leases must not be renewed. */
    boolean isExhausted() {
        return usableSpace.getAsLong() < RESERVE_LENGTH / 2;
    }
}
