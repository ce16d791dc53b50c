package io.gossip.core.shell.events;

import io.gossip.Generation;
import io.gossip.NodeId;
import java.util.Arrays;

/**
 * The ranges of versions in one owner's record that a prefix subscription has yet to read. With them it finds its entries without
 * scanning those of the other subscriptions. A range may hold entries that do not match. Not thread-safe.
 */
final class OwnerMark {
    /** Scanning this many entries costs about as much as the search for another range. */
    private static final int MAX_GAP = 8;

    final NodeId owner;

    /** Whether the ranges hold all matching entries of the record, so that every other key is gone. */
    boolean isComplete;

    /** The generation to which the ranges belong, or null if the whole record must be read. Set by {@link #close}. */
    Generation generation;

    private final RoutedOwner routed;
    private final long reset;

    /** Pairs of an exclusive lower and an inclusive upper bound. */
    private long[] bounds = new long[4];

    private int count;

    /** Creates a mark without ranges. */
    OwnerMark(final RoutedOwner routed) {
        this.owner = routed.id;
        this.routed = routed;
        this.reset = routed.lastReset;
    }

    /** Returns whether this mark belongs to the owner, and that was not reset since the mark was created. */
    boolean isCurrentFor(final RoutedOwner other) {
        return routed.equals(other) && reset == other.lastReset;
    }

    /**
     * Adds a version.
     *
     * @param mayGrow false if the last range must be widened instead of adding another
     */
    void add(final long version, final boolean mayGrow) {
        add(version - 1, version, mayGrow);
    }

    private void add(final long fromExclusive, final long to, final boolean mayGrow) {
        if (count > 0 && (!mayGrow || fromExclusive - toVersion(count - 1) <= MAX_GAP)) {
            bounds[2 * count - 1] = Math.max(to, toVersion(count - 1));
            return;
        }
        if (2 * count == bounds.length) {
            bounds = Arrays.copyOf(bounds, 2 * bounds.length);
        }
        bounds[2 * count] = fromExclusive;
        bounds[2 * count + 1] = to;
        count++;
    }

    /**
     * Prepares the read, under the router's lock. It adds the versions that are not routed yet, because a key that was overwritten
     * meanwhile is found only there.
     */
    void close() {
        if (isCurrentFor(routed)) {
            generation = routed.generation;
            add(routed.version, Long.MAX_VALUE, true);
        }
    }

    int rangeCount() {
        return count;
    }

    long fromVersionExclusive(final int range) {
        return bounds[2 * range];
    }

    long toVersion(final int range) {
        return bounds[2 * range + 1];
    }
}
