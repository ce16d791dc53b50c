package io.gossip.store;

import io.gossip.LimitExceededException;
import io.gossip.store.memory.Memory;
import io.gossip.store.memory.Segment;
import java.lang.invoke.VarHandle;

/**
 * The blocks of this node's record: the visible one, its reserve, and one that the merging thread may still read. It compacts
 * planned changes into another block, and frees replaced ones. Guarded by the writers' lock, except for the pin.
 *
 * <p><b>The pin</b> is a hazard pointer. The merging thread encodes chunks straight from the visible block while writers
 * continue. It stores the block's address and then checks that the block is still visible. A writer makes the next block
 * visible and then reads the pin; it keeps a pinned block and frees it later. Both have a full fence between their two
 * steps, so at least one of them sees the other. There is one pin, so at most one block is kept.
 *
 * <p><b>The reserve</b> is a second block, held while lock-free overwrites are accepted. A fold that finds the log full
 * compacts it into the reserve, and the old block becomes the next reserve. A fold by the merging thread, which gives up its
 * pin first, therefore needs no new memory unless overwrites have lengthened the record.
 *
 * <p><b>The heap</b> holds a log only if its change must not be refused and direct memory is unavailable. The next writer under the
 * lock moves it back if it can. Direct memory is unavailable beyond {@code maxMemory}, beyond what the JVM has refused, and to the
 * merging thread for enlarging a log of up to 1 MiB, which is not worth the risk of a stall. Only a locking write that enlarges
 * the record may be refused.
 */
final class SelfBlocks {
    /** A log of up to this length is cheap to hold on the heap, or to reserve in vain. */
    private static final int MAX_SMALL_LENGTH = 1 << 20;

    private final OwnerRecord record;
    private final Memory memory;
    private final long maxMemory;
    private final SelfRules rules;
    private final Writes writes;
    private final ViewChange change;
    private final ViewBuilder builder;
    private final LogAllocator allocator;

    // Volatile for hasKeptBlock.
    private volatile long kept = Memory.NONE;
    private long replaced = Memory.NONE;
    private boolean isReplacing;
    private long reserve = Memory.NONE;
    // Both the reserve and the visible block can hold this many bytes.
    private int reserveLength;
    private boolean isReserveRefused;
    // The publish for which settling has failed. It is tried again when a block is replaced or freed.
    private long unsettledPublish;
    private boolean isOnHeap;
    private boolean isLarge;

    // Written by the merging thread.
    private volatile long pinned = Memory.NONE;

    SelfBlocks(final OwnerRecord record, final long maxMemory, final SelfRules rules, final ViewChange change) {
        this.record = record;
        this.memory = record.memory();
        this.maxMemory = maxMemory;
        this.rules = rules;
        this.writes = change.writes();
        this.change = change;
        this.builder = new ViewBuilder(change);
        this.allocator = new LogAllocator(memory, maxMemory, change);
    }

    boolean hasReserve() {
        return reserve != Memory.NONE;
    }

    /** Returns whether the visible block is longer than 1 MiB. */
    boolean isLarge() {
        return isLarge;
    }

    /** Returns whether overwrites are accepted, and a compaction takes too long to stop them for it. */
    boolean compactsBesideOverwrites() {
        return reserve != Memory.NONE && reserveLength >= Memory.MIN_LARGE_LENGTH;
    }

    /** Returns whether the reserve holds the planned change with that much free space. */
    boolean fitsReserve(final long spareLength) {
        return CompactionPolicy.blockLength(change, spareLength) <= reserveLength;
    }

    /** Returns whether the planned change may enlarge the record by an append. A block on the heap must not lift the limit. */
    boolean mayGrowInPlace() {
        return !isOnHeap || allocator.fitsBesideCompacted(record.address());
    }

    /** Frees a reserve that is too small for the planned change, if this thread may take a larger one. */
    void releaseOutgrownReserve() {
        if (reserve != Memory.NONE && memory.mayWait() && !CompactionPolicy.suitsFolds(reserveLength, change)) {
            releaseReserve();
        }
    }

    /** Takes a reserve for a block that was just replaced while the table is open, so that no {@link #settle} follows. */
    void tryRenewReserve() {
        final int length = allocator.length();
        beginReplacement();
        try {
            reserve = isOnHeap
                    ? allocator.allocateOnHeapIfAmple(length)
                    : allocator.allocateOptional(length, mayAskJvm(length));
            reserveLength = reserve == Memory.NONE ? 0 : length;
            memory.trim();
            isReplacing = false;
        } finally {
            repair();
        }
    }

    /** Compacts the planned change into the reserve, unless that is missing, pinned or of the wrong size. */
    boolean trySwap(final long version, final int minSpareLength) {
        repair();
        if (reserve == Memory.NONE
                || reserve == pinned
                || !CompactionPolicy.suitsFolds(reserveLength, change)
                || CompactionPolicy.isOversized(reserveLength, change, minSpareLength)) {
            return false;
        }
        rules.beforePublish();
        beginReplacement();
        try {
            compactInto(reserve, reserveLength, version);
            reserve = replaced;
            memory.trim();
            isReplacing = false;
        } finally {
            repair();
        }
        return true;
    }

    /**
     * Moves the record off the heap, and takes or frees the reserve. For the end of a write under the lock.
     *
     * @param takesFolds whether a reserve is wanted
     * @return false if there is no memory for the reserve
     */
    boolean settle(final boolean takesFolds) {
        if (!takesFolds) {
            releaseReserve();
        }
        final boolean isSettled = !isOnHeap && !isReplacing && (!takesFolds || reserve != Memory.NONE);
        if (isSettled || unsettledPublish == record.lastPublish()) {
            return isSettled || !isReserveRefused;
        }
        writes.begin(memory, record.address());
        change.plan(true);
        int length = writes.base().length();
        final boolean mustMove = isOnHeap || (takesFolds && !CompactionPolicy.suitsFolds(length, change));
        if (!memory.mayWait() && (mustMove || length > reserveLength)) {
            return !isReserveRefused; // the JVM may not have more memory than before, so a writer has to ask for it
        }
        beginReplacement();
        try {
            freeReserve();
            if (mustMove) {
                length = tryMove();
            }
            if (takesFolds && length > 0) {
                reserveLength = length;
                reserve = allocator.allocateOptional(length, true);
                memory.trim();
            }
            isReplacing = false;
        } finally {
            repair();
        }
        isReserveRefused = takesFolds && reserve == Memory.NONE;
        unsettledPublish = isReserveRefused || isOnHeap ? record.lastPublish() : 0;
        return !isReserveRefused;
    }

    /** Moves the record to direct memory with enough free space for folds. Returns its length, or 0 if there is none. */
    private int tryMove() {
        final long spareLength = CompactionPolicy.spareLength(change, CompactionPolicy.foldSpareLength(change));
        final long next = allocator.allocateOptional(CompactionPolicy.blockLength(change, spareLength), true);
        if (next == Memory.NONE) {
            return 0;
        }
        compactInto(next, allocator.length(), writes.base().version());
        freeUnlessPinned(replaced);
        return allocator.length();
    }

    private void compactInto(final long block, final int length, final long version) {
        final View base = writes.base();
        final long spareLength = CompactionPolicy.spareLengthWithin(length, change);
        builder.buildAt(memory, block, base.counter(), base.nonce(), version, spareLength);
        makeVisible(block);
    }

    private void makeVisible(final long block) {
        record.makeVisible(block);
        VarHandle.fullFence(); // the pin is read after the publish
        final Segment segment = memory.segment(block);
        isOnHeap = segment.isOnHeap();
        isLarge = segment.bytes().getInt(segment.offset(block) + ViewDescriptor.LENGTH_OFFSET) > MAX_SMALL_LENGTH;
    }

    /** Frees the reserve. All overwrites must have been folded. */
    private void releaseReserve() {
        if (reserve != Memory.NONE) {
            beginReplacement();
            freeReserve();
            isReplacing = false;
        }
    }

    private void freeReserve() {
        if (reserve != Memory.NONE) {
            freeUnlessPinned(reserve);
            reserve = Memory.NONE;
        }
    }

    private LimitExceededException outOfMemory() {
        final long length = CompactionPolicy.blockLength(change, 0);
        if (length > Memory.MAX_LENGTH) {
            return new LimitExceededException("the record would exceed the largest possible size, length=" + length
                    + " maxLength=" + Memory.MAX_LENGTH + ": remove keys");
        }
        return new LimitExceededException(
                memory.isAtLimit()
                        ? "the record needs too much memory, length=" + length + " maxMemory=" + maxMemory
                                + ": remove keys, or raise maxMemory"
                        : "the JVM has no direct memory left for the record, length=" + length
                                + ": remove keys, or raise -XX:MaxDirectMemorySize");
    }

    /** Must precede any use of the allocator, so that {@link #repair} notices an interruption. */
    private void beginReplacement() {
        repair();
        replaced = record.address();
        isReplacing = true;
        freeKeptUnless(pinned);
    }

    /**
     * Compacts the planned change into a new block, and gives up the reserve.
     *
     * @param grows whether the change enlarges the record and may be refused for that
     * @throws LimitExceededException if there is no memory; nothing has changed
     */
    void replace(
            final long counter, final long nonce, final long version, final int minSpareLength, final boolean grows) {
        final long spareLength = CompactionPolicy.spareLength(change, minSpareLength);
        final boolean mayAskJvm = mayAskJvm(CompactionPolicy.blockLength(change, spareLength));
        beginReplacement();
        try {
            freeReserve();
            final long next = grows ? allocateToGrow(spareLength) : allocator.allocateAnywhere(spareLength, mayAskJvm);
            if (next == Memory.NONE) {
                isReplacing = false;
                throw outOfMemory();
            }
            builder.buildAt(memory, next, counter, nonce, version, allocator.spareLength());
            rules.beforePublish();
            makeVisible(next);
            if (replaced != Memory.NONE) {
                freeUnlessPinned(replaced);
            }
            isReplacing = false;
        } finally {
            repair();
        }
    }

    /** Returns false on the merging thread for a small log that overwrites have enlarged beyond the direct memory that it had. */
    private boolean mayAskJvm(final long length) {
        final boolean isOutgrown = isOnHeap || (record.overwriteTable() != null && length > reserveLength);
        return memory.mayWait() || length > MAX_SMALL_LENGTH || !isOutgrown;
    }

    /** The free space of the visible block is no reason to refuse a write, so the heap stands in where only that is in the way. */
    private long allocateToGrow(final long spareLength) {
        final long block = allocator.allocateToGrow(spareLength);
        return block == Memory.NONE && allocator.fitsBesideCompacted(replaced)
                ? allocator.allocateAnywhere(spareLength, false)
                : block;
    }

    /**
     * Restores the allocator after an error in {@link #replace}. A {@link StackOverflowError} may come out of any call, also
     * out of this one, so it runs again before the next replacement. Only the visible block and a pinned one stay in use.
     */
    private void repair() {
        if (isReplacing) {
            VarHandle.fullFence(); // as in a replacement
            final long pin = pinned;
            final boolean isKept = pin != record.address() && (pin == replaced || pin == kept || pin == reserve);
            kept = isKept ? pin : Memory.NONE;
            reserve = Memory.NONE;
            memory.keepOnly(record.address(), kept);
            isReplacing = false;
        }
    }

    private void freeKeptUnless(final long pin) {
        if (kept != Memory.NONE && kept != pin) {
            memory.free(kept);
            kept = Memory.NONE;
            unsettledPublish = 0;
        }
    }

    private void freeUnlessPinned(final long block) {
        final long pin = pinned;
        freeKeptUnless(pin);
        if (block == pin) {
            kept = block;
        } else {
            memory.free(block);
        }
    }

    /** Returns whether a replaced block was kept for the pin. Any thread. */
    boolean hasKeptBlock() {
        return kept != Memory.NONE;
    }

    /** Frees that block if the pin has moved. */
    void releaseKeptBlock() {
        beginReplacement();
        if (reserve != Memory.NONE) {
            memory.trim();
        }
        isReplacing = false;
    }

    /** Gives up the pin. For the merging thread. */
    void unpin() {
        if (pinned != Memory.NONE) {
            pinned = Memory.NONE;
        }
    }

    /** Returns the address of the visible block, which is not reused while the pin stays. For the merging thread. */
    long pin() {
        while (true) {
            final long publish = record.lastPublish();
            final long address = OwnerRecord.address(publish);
            if (address == pinned) {
                return address; // a pinned block is never freed, so it is the same one
            }
            pinned = address;
            VarHandle.fullFence(); // the visible block is read after the pin is stored
            if (record.isStill(publish)) {
                return address;
            }
        }
    }
}
