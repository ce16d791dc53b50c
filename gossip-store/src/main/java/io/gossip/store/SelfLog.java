package io.gossip.store;

import io.gossip.LimitExceededException;
import io.gossip.StoreLimits;
import io.gossip.spi.NioBuffer;
import io.gossip.store.memory.Memory;
import java.lang.invoke.VarHandle;

/**
 * Publishes numbered writes to this node's own record. It enforces the limits, purges tombstones when their room is
 * needed, appends or compacts, and frees replaced blocks. Guarded by the writers' lock, except for the pin.
 *
 * <p><b>The pin</b> is a hazard pointer. The merging thread encodes chunks straight from the visible block while writers
 * continue. It stores the block's address and then checks that the block is still visible. A writer makes the next block
 * visible and then reads the pin; it keeps a pinned block and frees it later. Both have a full fence between their two
 * steps, so at least one of them sees the other. There is one pin, so at most one block is kept.
 *
 * <p><b>The reserve</b> is a second block, held while lock-free overwrites are accepted. A fold that finds the log full
 * compacts it into the reserve, and the old block becomes the next reserve. A fold by the merging thread, which gives up its
 * pin first, therefore needs no new memory unless overwrites have lengthened the record. In that case it takes the heap
 * rather than wait for the JVM, and the next writer under the lock moves the record back.
 *
 * <p><b>A full record.</b> Only a write that enlarges the record is refused for lack of direct memory. Any other is compacted
 * into a block on the heap, which {@link #settle} moves back once the old block is free.
 */
final class SelfLog {
    /** A small record that is written often gets this much free space, so that it is rarely compacted. */
    private static final int MAX_EXTRA_SPARE_LENGTH = 4 << 10;

    private static final int EXTRA_SPARE_LENGTH_PER_WRITE = 8;

    /** An early purge takes this fraction of the tombstones beyond what it must, so that it is not needed for each key. */
    private static final int EARLY_PURGE_DIVISOR = 16;

    private final OwnerRecord record;
    private final Memory memory;
    private final StoreLimits limits;
    private final SelfRules rules;
    private final Writes writes;
    private final ViewChange change;
    private final ViewAppender appender;
    private final ViewBuilder builder;
    private final LogAllocator allocator;
    private final SelfWrite purge = new SelfWrite();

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
    private int liveCount;

    // Written by the merging thread.
    private volatile long pinned = Memory.NONE;

    SelfLog(final OwnerRecord record, final StoreLimits limits, final SelfRules rules, final Writes writes) {
        this.record = record;
        this.memory = record.memory();
        this.limits = limits;
        this.rules = rules;
        this.writes = writes;
        this.change = new ViewChange(writes);
        this.appender = new ViewAppender(change);
        this.builder = new ViewBuilder(change);
        this.allocator = new LogAllocator(memory, limits.maxMemory(), change);
    }

    /** Adds the purge of all tombstones up to a version to the writes. */
    void addPurge(final long upToVersion, final long version) {
        purge.purge(upToVersion).addTo(writes, version);
    }

    /**
     * Publishes the writes, of which there is at least one, on top of the visible version.
     *
     * @throws LimitExceededException if there would be too many live keys, or there is no memory; nothing has changed
     */
    void publish() {
        change.plan(true);
        if (change.keyCount() > limits.maxKeysPerOwner()) {
            addPurge(earlyPurgeFloor(), lastVersion() + 1);
            change.plan(true);
        }
        final long version = lastVersion();
        final boolean grows = change.growth() > 0 && writes.purge() != writes.first();
        if (appender.canAppend(version, minSpareLength(version))
                && !(grows && isOnHeap && !allocator.fitsBesideCompacted(record.address()))) {
            if (memory.mayWait() && !CompactionPolicy.suitsFolds(reserveLength, change)) {
                releaseReserve();
            }
            append();
        } else if (memory.mayWait() || !trySwap(version, minSpareLength(version))) {
            replace(writes.base().counter(), writes.base().nonce(), version, grows ? Need.GROWTH : needForRoom());
        }
    }

    /** Why a block is replaced, which decides where the next one may come from. */
    private enum Need {
        /** The record grows, which may be refused. */
        GROWTH,
        /** The record does not grow, or its overwrites have been accepted already. */
        ROOM,
        /** The same, on a thread that must not wait for the JVM. */
        ROOM_AT_ONCE
    }

    /** The merging thread asks the JVM for no more than the log had before overwrites lengthened the record. */
    private Need needForRoom() {
        final boolean isOutgrown = isOnHeap
                || (record.overwriteTable() != null
                        && (reserve == Memory.NONE || !CompactionPolicy.suitsFolds(reserveLength, change)));
        return isOutgrown && !memory.mayWait() ? Need.ROOM_AT_ONCE : Need.ROOM;
    }

    private void append() {
        appender.append();
        rules.beforePublish();
        appender.commit();
        liveCount = change.liveCount();
    }

    /** Returns the number of values in the log. */
    int liveCount() {
        return liveCount;
    }

    /**
     * Publishes overwrites. The writes must be empty and based on the visible version.
     *
     * @throws LimitExceededException if the reserve cannot take them and there is no other memory; nothing has changed
     */
    void publishOverwrites(final OverwriteList overwrites) {
        overwrites.encode();
        if (overwrites.size() == 1 && tryOverwrite(writes.base(), overwrites.entries())) {
            return;
        }
        overwrites.addTo(writes);
        change.plan(true);
        final long version = lastVersion();
        final int anySpareLength = writes.base().length();
        if (appender.canAppend(version, anySpareLength)) {
            append();
        } else if (!trySwap(version, anySpareLength)) {
            replace(writes.base().counter(), writes.base().nonce(), version, needForRoom());
            tryReserveAfterFold();
        }
    }

    /** The table stays open during a fold, so no {@link #settle} follows. */
    private void tryReserveAfterFold() {
        final int length = allocator.length();
        beginReplacement();
        try {
            reserveLength = length;
            reserve = isOnHeap
                    ? allocator.allocateOnHeapIfAmple(length)
                    : allocator.allocateOptional(length, memory.mayWait());
            memory.trim();
            isReplacing = false;
        } finally {
            repair();
        }
    }

    /** Compacts the planned change into the reserve, unless that is missing, pinned or of the wrong size. */
    private boolean trySwap(final long version, final int minSpareLength) {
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
        isOnHeap = memory.segment(block).isOnHeap();
        liveCount = change.liveCount();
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

    /** Publishes a value if it replaces one of the same length and fits into the visible block. */
    boolean tryOverwrite(final SelfWrite value) {
        final View view = writes.base();
        view.wrap(memory, record.address());
        return tryOverwrite(view, value.encoded(view.version() + 1));
    }

    /** Does the same for an encoded entry. Most writes are of this kind, and they need no plan. */
    private boolean tryOverwrite(final View view, final NioBuffer entry) {
        final int keyLength = EntryDescriptor.keyLength(entry, 0);
        final int valueLength = EntryDescriptor.valueLength(entry, 0, keyLength);
        final int hash = writes.slotHash().of(entry, EntryDescriptor.KEY_OFFSET, keyLength);
        final long slot = ViewDescriptor.slot(hash, EntryKind.SET, keyLength);
        final int row = view.find(slot, entry, EntryDescriptor.KEY_OFFSET, 0);
        if (row == View.ABSENT) {
            return false;
        }
        final int old = view.entry(row);
        final int length = EntryDescriptor.valueIndex(0, keyLength) + valueLength;
        if (EntryDescriptor.kind(view.bytes(), old) != EntryKind.SET
                || EntryDescriptor.valueLength(view.bytes(), old, keyLength) != valueLength
                || !appender.tryOverwrite(row, hash, entry.byteArray(), length)) {
            return false;
        }
        rules.beforePublish();
        appender.commit();
        return true;
    }

    /** Publishes the writes, which have no base, as the whole state of a generation. */
    void publishGeneration(final long counter, final long nonce, final long version) {
        change.plan(true);
        replace(counter, nonce, version, record.address() == Memory.NONE ? Need.GROWTH : needForRoom());
    }

    private long lastVersion() {
        return writes.version(writes.end() - 1);
    }

    private int minSpareLength(final long version) {
        final int extra = EXTRA_SPARE_LENGTH_PER_WRITE
                * (int) Math.min(version, MAX_EXTRA_SPARE_LENGTH / EXTRA_SPARE_LENGTH_PER_WRITE);
        return reserve == Memory.NONE ? extra : Math.max(extra, CompactionPolicy.foldSpareLength(change));
    }

    /**
     * Returns the version up to which tombstones must go for the planned change to fit. A peer that has not seen a purged
     * tombstone has to reload the record, so only the oldest go, and those of the change itself last.
     */
    private long earlyPurgeFloor() {
        final int max = limits.maxKeysPerOwner();
        if (change.liveCount() > max) {
            throw tooManyKeys(change.liveCount());
        }
        final int needed = change.keyCount() - max;
        final int wanted = needed + (max - change.liveCount()) / EARLY_PURGE_DIVISOR;
        final View base = writes.base();
        long floor = 0;
        int found = 0;
        for (int row = base.firstAfter(base.purgeFloor());
                row < base.rows() && found < wanted;
                row = base.currentFrom(row + 1)) {
            if (base.isTombstone(row) && !change.isRetired(row)) {
                floor = base.rowVersion(row);
                found++;
            }
        }
        for (int i = 0; i < writes.end() && found < needed; i++) {
            if (writes.isTombstone(i)) {
                floor = writes.version(i);
                found++;
            }
        }
        if (found < needed) {
            throw tooManyKeys(change.keyCount() - found); // slots of events count too
        }
        return floor;
    }

    private LimitExceededException tooManyKeys(final int keys) {
        return new LimitExceededException("too many keys, keys=" + keys + " maxKeysPerOwner=" + limits.maxKeysPerOwner()
                + ": remove keys, or raise the limit on all nodes");
    }

    private LimitExceededException outOfMemory() {
        final long length = CompactionPolicy.blockLength(change, 0);
        if (length > Memory.MAX_LENGTH) {
            return new LimitExceededException("the record would exceed the largest possible size, length=" + length
                    + " maxLength=" + Memory.MAX_LENGTH + ": remove keys");
        }
        return new LimitExceededException(
                memory.isAtLimit()
                        ? "the record needs too much memory, length=" + length + " maxMemory=" + limits.maxMemory()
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

    private void replace(final long counter, final long nonce, final long version, final Need need) {
        final long spareLength = CompactionPolicy.spareLength(change, minSpareLength(version));
        beginReplacement();
        try {
            freeReserve();
            final long next = allocate(spareLength, need);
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

    private long allocate(final long spareLength, final Need need) {
        if (need == Need.GROWTH) {
            final long block = allocator.allocateToGrow(spareLength);
            if (block != Memory.NONE || !allocator.fitsBesideCompacted(replaced)) {
                return block;
            }
        }
        return allocator.allocateAnywhere(spareLength, need != Need.ROOM);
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
