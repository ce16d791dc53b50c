package io.gossip.store;

import io.gossip.StoreKey;
import java.util.List;

/**
 * Keeps the {@link OverwriteTable} of this node's record consistent with its log. A write under the lock closes the table,
 * folds it, publishes to the log, updates the table's keys and reopens it. Guarded by the writers' lock, except for {@link
 * #table}.
 *
 * <p><b>Invariants</b>
 *
 * <ol>
 *   <li>All versions between the log's and the table's are overwrites in that table.
 *   <li>The table is open only while the log has memory reserved for a fold, because an overwrite cannot be refused later.
 *   <li>A table is replaced or dropped only while it is closed and folded, and never spans two generations.
 * </ol>
 */
final class Overwrites {
    private final SelfRecord record;
    private final SelfLog log;
    private final Writes writes;
    private final OverwriteList folded = new OverwriteList();

    // Null until a small value is written, and after an error has interrupted an update.
    private volatile OverwriteTable table;

    Overwrites(final SelfRecord record, final SelfLog log, final Writes writes) {
        this.record = record;
        this.log = log;
        this.writes = writes;
    }

    /** Returns the current table, or null. Any thread. */
    OverwriteTable table() {
        return table;
    }

    /** Publishes all overwrites so far in the log. Writers continue meanwhile. */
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
                    folded.addTo(writes);
                    log.publishOverwrites();
                }
                current.endFold();
            } finally {
                writes.letGo();
            }
        }
    }

    /** Makes overwrites take the lock until {@link #reopen}. */
    void close() {
        dropIfOutdated();
        if (table != null) {
            table.setClosed(true);
        }
    }

    /** The log is ahead of the table if an error came between a publish and the end of {@link #onPublished}. */
    private void dropIfOutdated() {
        if (table != null && table.isClosed() && table.version() < record.foldedVersion()) {
            table = null;
        }
    }

    /** Updates the table after writes that went directly to the log. */
    void onPublished(final List<SelfWrite> batch) {
        OverwriteTable next = table;
        try {
            for (int i = 0; i < batch.size(); i++) {
                final SelfWrite write = batch.get(i);
                if (write.fitsCell()) {
                    next = withKey(next, write);
                } else if (next != null && write.key() != null) {
                    next.disable(write.key());
                }
            }
            if (next != null) {
                advance(next);
            }
        } catch (final OutOfMemoryError e) {
            table = null; // the write has succeeded, and each key gets a cell again with its next one
        }
    }

    private OverwriteTable withKey(final OverwriteTable current, final SelfWrite write) {
        OverwriteTable next = current == null ? new OverwriteTable(record.foldedVersion()) : current;
        while (!next.tryEnable(write.key(), write.valueLength())) {
            next = next.successor(record.foldedVersion());
        }
        return next;
    }

    @SuppressWarnings("ReferenceEquality")
    private void advance(final OverwriteTable next) {
        final long version = record.foldedVersion();
        if (next.needsSuccessor(version)) {
            table = next.successor(version);
        } else if (next != table) {
            table = next;
        } else {
            next.advanceTo(version);
        }
    }

    /** Makes the writes of a key take the lock although the version stays the same. The table must be closed and folded. */
    void exclude(final StoreKey<?> key) {
        final OverwriteTable current = table;
        table = null;
        // The same table would reopen with the same head, and a writer that had checked the key would not notice.
        table = current != null && current.disable(key) ? current.successor(record.foldedVersion()) : current;
    }

    /** Publishes the writes as the whole state of a new generation. The table must be closed and folded. */
    void publishGeneration(final long counter, final long nonce, final long version) {
        final OverwriteTable next = table == null ? null : table.successor(version);
        table = null;
        log.publishGeneration(counter, nonce, version);
        table = next;
    }

    /** Accepts overwrites again, if there is memory to fold them. */
    void reopen() {
        if (table != null && !table.isClosed()) {
            return;
        }
        dropIfOutdated();
        final OverwriteTable current = table;
        try {
            if (current == null || !current.hasEnabledKeys()) {
                log.releaseReserve();
            } else if (log.tryReserve()) {
                current.setClosed(false);
            }
        } catch (final OutOfMemoryError e) {
            // The caller's write has succeeded. The next one takes the lock and tries again.
        }
    }
}
