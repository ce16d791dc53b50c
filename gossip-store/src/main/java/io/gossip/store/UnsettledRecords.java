package io.gossip.store;

import java.util.ArrayList;
import java.util.List;

/**
 * The records that each gossip round visits, because they have had a stage or are subject to rule J. A record keeps its {@link
 * Unsettled} while it is listed, and a few are reused afterwards, so staging a delta allocates nothing. Merging thread only.
 */
final class UnsettledRecords {
    private static final int MAX_SPARES = 64;

    private final List<PeerRecord> records = new ArrayList<>();
    private final List<PeerRecord> copy = new ArrayList<>();
    private final List<Unsettled> spares = new ArrayList<>();

    boolean isEmpty() {
        return records.isEmpty();
    }

    /** Lends a spare to a record that may open a stage. {@link #add} or {@link #settle} follows. */
    void prepare(final PeerRecord record) {
        if (record.isSettled() && !spares.isEmpty()) {
            record.unsettle(spares.remove(spares.size() - 1));
        }
    }

    /** Lists a record that is not settled. */
    void add(final PeerRecord record) {
        if (!record.isListed()) {
            records.add(record);
            record.isListed(true);
        }
    }

    void remove(final PeerRecord record) {
        if (record.isListed()) {
            records.remove(record);
            record.isListed(false);
        }
    }

    /** Takes back the state of a record that no longer needs it. */
    void settle(final PeerRecord record) {
        final Unsettled spare = record.settle();
        if (spare != null && spares.size() < MAX_SPARES) {
            spares.add(spare);
        }
    }

    /** Returns a copy of the list, which is valid until the next call. */
    List<PeerRecord> copy() {
        copy.clear();
        for (int i = 0; i < records.size(); i++) {
            copy.add(records.get(i));
        }
        return copy;
    }

    /** Returns the direct memory that the open stages occupy. */
    long stagedLength() {
        long length = 0;
        for (int i = 0; i < records.size(); i++) {
            final PeerRecord record = records.get(i);
            length += record.stage() == null
                    ? 0
                    : record.memory().directLength(record.stage().entries());
        }
        return length;
    }
}
