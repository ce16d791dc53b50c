package io.gossip.store;

import io.gossip.LimitExceededException;
import io.gossip.StoreLimits;
import io.gossip.spi.NioBuffer;
import io.gossip.store.memory.Memory;

/**
 * Publishes numbered writes to this node's own record. It enforces the limits, purges tombstones when their room is
 * needed, and either appends or has {@link SelfBlocks} compact. Guarded by the writers' lock.
 */
final class SelfLog {
    /** A small record that is written often gets this much free space, so that it is rarely compacted. */
    private static final int MAX_EXTRA_SPARE_LENGTH = 4 << 10;

    private static final int EXTRA_SPARE_LENGTH_PER_WRITE = 8;

    /** An early purge takes this fraction of the tombstones beyond what it must, so that it is not needed for each key. */
    private static final int EARLY_PURGE_DIVISOR = 16;

    /** This fraction of a log is left for what a writer cannot foresee, such as the last fold before its write. */
    private static final int MARGIN_DIVISOR = 128;

    private final OwnerRecord record;
    private final Memory memory;
    private final StoreLimits limits;
    private final SelfRules rules;
    private final Writes writes;
    private final ViewChange change;
    private final ViewAppender appender;
    private final SelfBlocks blocks;
    private final SelfWrite purge = new SelfWrite();

    private int liveCount;
    private long lockedVersion;
    private boolean mustShrink;

    SelfLog(final OwnerRecord record, final StoreLimits limits, final SelfRules rules, final Writes writes) {
        this.record = record;
        this.memory = record.memory();
        this.limits = limits;
        this.rules = rules;
        this.writes = writes;
        this.change = new ViewChange(writes);
        this.appender = new ViewAppender(change);
        this.blocks = new SelfBlocks(record, limits.maxMemory(), rules, change);
    }

    SelfBlocks blocks() {
        return blocks;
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
        final int minSpareLength = minSpareLength(version, blocks.hasReserve());
        final int length = writes.base().length();
        final boolean shrinksLater =
                blocks.compactsBesideOverwrites() && CompactionPolicy.isOversized(length, change, minSpareLength);
        if (appender.canAppend(version, shrinksLater ? length : minSpareLength)
                && (!grows || blocks.mayGrowInPlace())) {
            blocks.releaseOutgrownReserve();
            append();
            mustShrink = shrinksLater;
        } else if (memory.mayWait() || !blocks.trySwap(version, minSpareLength)) {
            blocks.replace(writes.base().counter(), writes.base().nonce(), version, minSpareLength, grows);
        }
        lockedVersion = version;
        liveCount = change.liveCount();
    }

    /**
     * Compacts the log if it has no room for so many entries and bytes, and need not grow for them. The version stays the same, so
     * overwrites may continue meanwhile.
     *
     * @return whether it has compacted the log
     */
    boolean tryMakeRoom(final int count, final long length) {
        if (!blocks.compactsBesideOverwrites()) {
            return false;
        }
        writes.begin(memory, record.address());
        final View base = writes.base();
        final long needed = length + (long) count * ViewDescriptor.ROW_LENGTH + base.length() / MARGIN_DIVISOR;
        if (appender.hasRoom(needed, count)) {
            return false;
        }
        change.plan(true);
        // A writer enlarges a log that would soon be full again. The merging thread makes do with the reserve.
        final long spareLength = Math.max(needed, memory.mayWait() ? CompactionPolicy.foldSpareLength(change) : 0);
        return count <= CompactionPolicy.indexRoom(change.entryCount(), spareLength)
                && blocks.fitsReserve(spareLength)
                && blocks.trySwap(base.version(), base.length());
    }

    /** Moves the record to a smaller log if the last publish has left that for a time when overwrites may continue. */
    void shrinkIfOversized() {
        if (mustShrink) {
            mustShrink = false;
            writes.begin(memory, record.address());
            change.plan(true);
            replaceBesideOverwrites(writes.base().version());
        }
    }

    private void replaceBesideOverwrites(final long version) {
        blocks.replace(writes.base().counter(), writes.base().nonce(), version, minSpareLength(version, true), false);
        blocks.tryRenewReserve();
    }

    private void append() {
        appender.append();
        rules.beforePublish();
        appender.commit();
    }

    /** Returns the version of the last {@link #publish} or locking overwrite, which is cheaper than reading it from the log. */
    long lockedVersion() {
        return lockedVersion;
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
        if (overwrites.size() == 1 && tryOverwrite(overwrites.entries())) {
            return;
        }
        overwrites.addTo(writes);
        change.plan(true);
        final long version = lastVersion();
        final int anySpareLength = writes.base().length();
        if (appender.canAppend(version, anySpareLength)) {
            append();
        } else if (!blocks.trySwap(version, anySpareLength)) {
            replaceBesideOverwrites(version);
        }
    }

    /** Publishes a value if it replaces one of the same length and fits into the visible block. */
    boolean tryOverwrite(final SelfWrite value) {
        final View view = writes.base();
        view.wrap(memory, record.address());
        final long version = view.version() + 1;
        if (!tryOverwrite(value.encoded(version))) {
            return false;
        }
        lockedVersion = version;
        return true;
    }

    /** Does the same for an encoded entry. Most writes are of this kind, and they need no plan. */
    private boolean tryOverwrite(final NioBuffer entry) {
        if (!appender.tryOverwrite(entry)) {
            return false;
        }
        rules.beforePublish();
        appender.commit();
        return true;
    }

    /** Publishes the writes, which have no base, as the whole state of a generation. */
    void publishGeneration(final long counter, final long nonce, final long version) {
        change.plan(true);
        final boolean isFirst = record.address() == Memory.NONE;
        blocks.replace(counter, nonce, version, minSpareLength(version, blocks.hasReserve()), isFirst);
        liveCount = change.liveCount();
    }

    private long lastVersion() {
        return writes.version(writes.end() - 1);
    }

    private int minSpareLength(final long version, final boolean takesFolds) {
        final int extra = EXTRA_SPARE_LENGTH_PER_WRITE
                * (int) Math.min(version, MAX_EXTRA_SPARE_LENGTH / EXTRA_SPARE_LENGTH_PER_WRITE);
        return takesFolds ? Math.max(extra, CompactionPolicy.foldSpareLength(change)) : extra;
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
}
