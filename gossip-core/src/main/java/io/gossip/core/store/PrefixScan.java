package io.gossip.core.store;

import io.gossip.KeyPrefix;
import io.gossip.NodeId;
import io.gossip.PrefixVisitor;
import io.gossip.store.EntryKind;
import io.gossip.store.EntrySelector;
import io.gossip.store.EntryVisitor;
import io.gossip.store.LifePredicate;
import io.gossip.store.OwnerReader;
import io.gossip.store.ViewVisitor;
import java.lang.ref.WeakReference;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * Visits the entries under a prefix without allocating. Each thread reuses one instance for each depth of nesting. It holds them weakly,
 * so that a pooled thread does not pin the class loader.
 */
final class PrefixScan implements Consumer<NodeId>, EntrySelector, ViewVisitor, EntryVisitor {
    private static final ThreadLocal<WeakReference<PrefixScan>> OF_THREAD = new ThreadLocal<>();

    private PrefixScan nested;
    private OwnerReader reader;
    private LifePredicate isLive;
    private KeyPrefix<?> prefix;
    private PrefixVisitor visitor;
    private int count;

    // The record being read.
    private NodeId owner;
    private boolean isWanted;

    private PrefixScan() {}

    /** Visits the records that the predicate accepts, and returns the number of matching entries. */
    static int run(
            final OwnerReader reader,
            final LifePredicate isLive,
            final KeyPrefix<?> prefix,
            final PrefixVisitor visitor) {
        final PrefixScan scan = unused();
        scan.reader = reader;
        scan.isLive = isLive;
        scan.prefix = prefix;
        scan.visitor = visitor;
        scan.count = 0;
        try {
            reader.forEachOwner(scan);
            return scan.count;
        } finally {
            scan.visitor = null;
        }
    }

    private static PrefixScan unused() {
        final WeakReference<PrefixScan> held = OF_THREAD.get();
        PrefixScan scan = held == null ? null : held.get();
        if (scan == null) {
            scan = new PrefixScan();
            OF_THREAD.set(new WeakReference<>(scan));
        }
        while (scan.visitor != null) {
            if (scan.nested == null) {
                scan.nested = new PrefixScan();
            }
            scan = scan.nested;
        }
        return scan;
    }

    @Override
    public void accept(final NodeId next) {
        owner = next;
        // The first test only saves the scan of a record that is not wanted. The selection tests its own generation.
        if (reader.look(owner, this) && isWanted) {
            reader.select(owner, this, this, this);
        }
    }

    @Override
    public boolean selects(final DirectBuffer buffer, final int offset, final int length) {
        return prefix.matches(buffer, offset, length);
    }

    @Override
    public void onView(final long counter, final long nonce, final long version, final int liveCount) {
        isWanted = isLive.test(owner, counter, nonce);
    }

    @Override
    public void onEntry(
            final long version,
            final int kind,
            final DirectBuffer buffer,
            final int keyOffset,
            final int keyLength,
            final int valueOffset,
            final int valueLength) {
        if (kind == EntryKind.SET && isWanted) {
            count++;
            visitor.onEntry(owner, buffer, keyOffset, keyLength, valueOffset, valueLength);
        }
    }
}
