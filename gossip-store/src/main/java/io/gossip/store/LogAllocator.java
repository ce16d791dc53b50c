package io.gossip.store;

import io.gossip.store.memory.Memory;

/**
 * Allocates the logs of this node's record, by the rule that {@link SelfBlocks} states. Guarded by the writers' lock.
 *
 * <p>A JVM that has reached {@code -XX:MaxDirectMemorySize} refuses only after a full collection and a sleep of half a second.
 * After one refusal, a block that the log can do without is therefore requested only if the JVM has granted as much before.
 */
final class LogAllocator {
    private static final long NO_REFUSAL = Long.MAX_VALUE;

    /** A block that is a last resort gets this fraction of the record as free space. */
    private static final int SCARCE_SPARE_DIVISOR = 64;

    private static final int MIN_SCARCE_SPARE_LENGTH = 1 << 10;

    private final Memory memory;
    private final long maxMemory;
    private final ViewChange change;

    // The bytes in use that the JVM last refused, and the most that it has granted since.
    private long refusedTotal = NO_REFUSAL;
    private long grantedTotal;
    private int length;
    private long spareLength;

    LogAllocator(final Memory memory, final long maxMemory, final ViewChange change) {
        this.memory = memory;
        this.maxMemory = maxMemory;
        this.change = change;
    }

    /** Returns the length of the block that was allocated last. */
    int length() {
        return length;
    }

    /** Returns the free space that {@link #allocateToGrow} or {@link #allocateAnywhere} has allocated. */
    long spareLength() {
        return spareLength;
    }

    /**
     * Allocates direct memory that the log can do without.
     *
     * @param mayAskJvm false to use only memory that the store holds already
     */
    long allocateOptional(final long blockLength, final boolean mayAskJvm) {
        final boolean isLikely =
                refusedTotal == NO_REFUSAL || (memory.mayWait() && memory.used() + blockLength <= grantedTotal);
        return allocateDirect(blockLength, mayAskJvm && isLikely);
    }

    /** Allocates direct memory for a planned change that enlarges the record: with that free space, or else without any. */
    long allocateToGrow(final long usualSpareLength) {
        long block = Memory.NONE;
        if (usualSpareLength > 0) {
            final boolean mayWait = memory.mayWait();
            memory.mayWait(false); // a JVM that has refused as much is asked less and less often
            try {
                block = allocateDirect(lengthWith(usualSpareLength), true);
            } finally {
                memory.mayWait(mayWait);
            }
        }
        return block != Memory.NONE ? block : allocateDirect(lengthWith(0), true);
    }

    /**
     * Allocates a block for a planned change that must not be refused, with that free space if possible.
     *
     * @param mayAskJvm false to try the heap before any request to the JVM, which may stall
     */
    long allocateAnywhere(final long usualSpareLength, final boolean mayAskJvm) {
        final long usual = lengthWith(usualSpareLength);
        long block = allocateOptional(usual, mayAskJvm);
        if (block == Memory.NONE) {
            block = allocateOnHeapIfAmple(usual);
        }
        if (block != Memory.NONE) {
            return block;
        }
        final long scarce =
                lengthWith(Math.min(usualSpareLength, Math.max(MIN_SCARCE_SPARE_LENGTH, usual / SCARCE_SPARE_DIVISOR)));
        block = allocateDirect(scarce, memory.mayWait() && memory.used() + scarce < refusedTotal);
        if (block == Memory.NONE) {
            block = allocateOnHeap(scarce, Runtime.getRuntime().maxMemory() / 4 * 3);
        }
        return block != Memory.NONE
                ? block
                : allocateDirect(lengthWith(0), memory.mayWait() || refusedTotal == NO_REFUSAL);
    }

    /** Takes at most half of the free heap, to keep clear of an {@link OutOfMemoryError}, which a flag may make fatal. */
    long allocateOnHeapIfAmple(final long blockLength) {
        final Runtime runtime = Runtime.getRuntime();
        return allocateOnHeap(blockLength, (runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory()) / 2);
    }

    private long lengthWith(final long freeLength) {
        spareLength = freeLength;
        return CompactionPolicy.blockLength(change, freeLength);
    }

    /** Returns whether direct memory would hold the planned change if the visible block had no free space or garbage. */
    boolean fitsBesideCompacted(final long visible) {
        final long others = memory.used() - memory.directLength(visible);
        final long after = CompactionPolicy.blockLength(change, 0);
        final long before = after - change.growth();
        return others + before + after <= Math.min(maxMemory, refusedTotal - 1);
    }

    private long allocateDirect(final long blockLength, final boolean mayAskJvm) {
        if (blockLength > Memory.MAX_LENGTH) {
            return Memory.NONE;
        }
        length = (int) blockLength;
        if (!mayAskJvm) {
            return memory.allocateHeld(length);
        }
        final long used = memory.used();
        final long block = memory.allocate(length);
        if (block != Memory.NONE) {
            grantedTotal = Math.max(grantedTotal, memory.used());
            refusedTotal = used + length >= refusedTotal ? NO_REFUSAL : refusedTotal;
        } else if (!memory.isAtLimit()) {
            grantedTotal = used;
            refusedTotal = Math.min(refusedTotal, used + length);
        }
        return block;
    }

    private long allocateOnHeap(final long blockLength, final long maxNewLength) {
        if (blockLength > Memory.MAX_LENGTH) {
            return Memory.NONE;
        }
        length = (int) blockLength;
        return memory.allocateOnHeap(length, blockLength <= maxNewLength);
    }
}
