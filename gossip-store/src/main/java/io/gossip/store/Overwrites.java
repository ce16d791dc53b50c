package io.gossip.store;

import io.gossip.LimitExceededException;
import io.gossip.StoreKey;
import io.gossip.store.memory.Segment;
import java.util.List;

/**
 * Keeps the {@link OverwriteTable} of this node's record consistent with its log. A write under the lock closes the table,
 * folds it, publishes to the log, updates the table's keys and reopens it. Guarded by the writers' lock, except for {@link
 * #table} and {@link #admits}.
 *
 * <p>A table needs a second log as its reserve. A large record therefore has a table only once overwrites are expected: if it has
 * had a value of up to 8 bytes, which is usually a counter, or after its first overwrite.
 *
 * <p><b>Invariants</b>
 *
 * <ol>
 *   <li>All versions between the log's and the table's are overwrites in that table.
 *   <li>The table is closed while the reserve or a fold is refused memory, because an overwrite cannot be refused later.
 *   <li>A table is replaced or dropped only while it is closed and folded, and never spans two generations.
 * </ol>
 */
final class Overwrites implements OverwriteTable.Admission {
    /** So many overwrites are folded quickly enough to keep the table closed meanwhile. */
    private static final int MAX_WRITES_FOLDED_WHILE_CLOSED = 16;

    private final SelfRecord record;
    private final SelfLog log;
    private final Writes writes;
    private final Expiries expiries;
    private final CellBudget budget = new CellBudget(Runtime.getRuntime().maxMemory());

    // Null until a small value is written, and after an error has interrupted an update.
    private volatile OverwriteTable table;
    private OverwriteList folded = new OverwriteList();
    private SharedPageBudget sharedBudget = SharedPageBudget.OF_JVM;
    private boolean expectsOverwrites;
    private boolean mayBeOutdated;
    private boolean isFoldRefused;

    Overwrites(final SelfRecord record, final SelfLog log, final Writes writes, final Expiries expiries) {
        this.record = record;
        this.log = log;
        this.writes = writes;
        this.expiries = expiries;
    }

    /** Returns the current table, or null. Any thread. */
    OverwriteTable table() {
        return table;
    }

    /** The log need not be up to date, because an overwrite replaces a small value only by another. */
    @Override
    public boolean admits(final StoreKey<?> key) {
        final int hash = writes.slotHash().of(key);
        while (true) {
            final long publish = record.lastPublish();
            final Segment segment = record.memory().segment(OwnerRecord.address(publish));
            final int value = KeyLocator.findValue(record, publish, segment, key, hash);
            final boolean isSmall = value != View.ABSENT
                    && KeyLocator.valueLength(segment, value, key) <= OverwriteTable.MAX_VALUE_LENGTH;
            if (record.isStill(publish)) {
                return isSmall && !expiries.contains(key);
            }
        }
    }

    /** Publishes all overwrites so far in the log. Writers continue meanwhile, unless the table is closed. */
    void fold() {
        final OverwriteTable current = table;
        if (current == null) {
            return;
        }
        final long version = current.version();
        while (current.foldedVersion() < version) { // twice if the last fold failed
            try {
                writes.begin(record.memory(), record.address());
                current.beginFold(writes.base().version(), folded.clear());
                if (folded.size() > 0) {
                    expectsOverwrites = true;
                    log.publishOverwrites(folded);
                }
                current.endFold();
            } catch (final LimitExceededException e) {
                current.close();
                isFoldRefused = true;
                throw e;
            } finally {
                writes.letGo();
            }
        }
        isFoldRefused = false;
    }

    /**
     * Makes overwrites take the lock until {@link #reopen}, and folds all earlier ones. The long steps come before the table
     * closes: folding a backlog, and compacting a log that has no room for the caller's entries.
     *
     * @param count about how many entries the caller will publish
     * @param length their total length
     */
    void closeAndFold(final int count, final long length) {
        dropIfOutdated();
        final OverwriteTable current = table;
        if (current == null) {
            return;
        }
        foldBacklog(current);
        if (!current.isClosed() && log.tryMakeRoom(count, length)) {
            foldBacklog(current);
        }
        if (current.close()) {
            fold();
        }
        mayBeOutdated = true;
    }

    /** Folds in rounds that go on while each has less than half as many keys as the one before. */
    private void foldBacklog(final OverwriteTable current) {
        int previousKeys = Integer.MAX_VALUE;
        while (current.backlog() > MAX_WRITES_FOLDED_WHILE_CLOSED) {
            fold();
            if (folded.size() >= previousKeys / 2) {
                break;
            }
            previousKeys = folded.size();
        }
    }

    /** Makes overwrites take the lock until {@link #reopen}. */
    void close() {
        dropIfOutdated();
        if (table != null) {
            table.close();
        }
    }

    /** The log is ahead of the table if an error came between a publish and the end of {@link #onPublished}. */
    private void dropIfOutdated() {
        if (mayBeOutdated && table != null && table.isClosed() && table.version() < record.foldedVersion()) {
            dropTable();
        }
        mayBeOutdated = false;
    }

    private void dropTable() {
        final OverwriteTable dropped = table;
        table = null;
        if (dropped != null) {
            dropped.account().refund();
        }
    }

    /** Drops a table that has drawn on the shared budget, together with the buffers of its folds. */
    void releaseSharedHeap() {
        if (table != null && table.account().isCharged()) {
            closeAndFold(0, 0);
            dropTable();
            folded = new OverwriteList();
        }
    }

    void ignoreSharedHeap() {
        sharedBudget = SharedPageBudget.unlimited();
    }

    /** Notes the values of the record's image, which the writes hold. */
    void onRestored() {
        for (int i = 0; i < writes.end() && !expectsOverwrites; i++) {
            expectsOverwrites = writes.kind(i) == EntryKind.SET && writes.valueLength(i) <= CellPages.MAX_NARROW_LENGTH;
        }
    }

    /** Notes a single value that is about to be written under the lock. */
    void onLockingWrite(final SelfWrite value) {
        if (value.fitsCell()) {
            expectsOverwrites = expectsOverwrites || admits(value.key());
            sharedBudget.refundCollected();
        }
    }

    /** Updates the table after writes that went directly to the log. */
    void onPublished(final List<SelfWrite> batch) {
        final OverwriteTable current = table;
        budget.onPublished(batch, log.liveCount(), current == null ? 0 : current.usedCells());
        for (int i = 0; i < batch.size() && !expectsOverwrites; i++) {
            expectsOverwrites = batch.get(i).isNarrow();
        }
        if (!expectsOverwrites && log.blocks().isLarge()) {
            dropTable();
            return;
        }
        try {
            if (current != null) {
                update(current, batch);
                return;
            }
            for (int i = 0; i < batch.size() && table == null; i++) {
                if (batch.get(i).fitsCell()) {
                    table = new OverwriteTable(
                            this, record.foldedVersion(), keyCount(), budget.maxWideCells(), sharedBudget);
                }
            }
        } catch (final OutOfMemoryError e) {
            dropTable(); // the write has succeeded, and the next small one creates a table again
        }
    }

    private int keyCount() {
        return budget.keyCount(log.liveCount());
    }

    private void update(final OverwriteTable current, final List<SelfWrite> batch) {
        for (int i = 0; i < batch.size(); i++) {
            final SelfWrite write = batch.get(i);
            if (write.fitsCell()) {
                current.enable(write.key());
            } else if (write.key() != null) {
                current.disable(write.key());
            }
        }
        final long version = log.lockedVersion();
        if (current.needsSuccessor(version, keyCount())) {
            table = current.successor(version, keyCount());
        } else {
            current.advanceTo(version);
        }
        mayBeOutdated = false;
    }

    /** Makes the writes of a key take the lock although the version stays the same. The table must be closed and folded. */
    void exclude(final StoreKey<?> key) {
        final OverwriteTable current = table;
        table = null;
        // The same table would reopen with the same head, and a writer that had checked the key would not notice.
        table = current != null && current.disable(key)
                ? current.successor(record.foldedVersion(), keyCount())
                : current;
    }

    /** Publishes the writes as the whole state of a new generation. The table must be closed and folded. */
    void publishGeneration(final long counter, final long nonce, final long version) {
        final OverwriteTable current = table;
        final OverwriteTable next = current == null ? null : current.successor(version, keyCount());
        table = null;
        log.publishGeneration(counter, nonce, version);
        table = next;
    }

    /** Accepts overwrites again, if there is memory to fold them. */
    void reopen() {
        if (table != null && (isFoldRefused || !table.isClosed())) {
            return;
        }
        dropIfOutdated();
        final OverwriteTable current = table;
        try {
            if (log.blocks().settle(current != null) && current != null) {
                current.open();
                log.shrinkIfOversized();
            }
        } catch (final LimitExceededException | OutOfMemoryError e) {
            close(); // The caller's write has succeeded. The next one takes the lock and tries again.
        }
    }
}
