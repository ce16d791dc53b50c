package io.gossip.core.store;

import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.view.Declaration;
import io.gossip.core.view.Snapshots;
import io.gossip.spi.AbstractValueHandle;
import io.gossip.store.OwnerReader;
import io.gossip.store.ValueCursor;
import org.agrona.DirectBuffer;

/**
 * Reads one key of one member repeatedly for {@link LocalStore}. A cursor follows the value, and this class hides it
 * while the node is not shown in the generation that wrote it.
 * That decision is repeated only after the membership or the generation has changed.
 */
final class CursorHandle<T> extends AbstractValueHandle<T> {
    private final Snapshots snapshots;
    private final NodeCounters counters;
    private final NodeId node;
    private final ValueCursor cursor;

    // The state in which the value was last found to be shown. The declaration is null while it is not.
    private Declaration declaration;
    private long tableNumber;
    private long counter;
    private long nonce;

    CursorHandle(
            final OwnerReader reader,
            final Snapshots snapshots,
            final NodeCounters counters,
            final NodeId node,
            final StoreKey<T> key) {
        super(node, key);
        this.snapshots = snapshots;
        this.counters = counters;
        this.node = node;
        this.cursor = reader.cursor(node, key);
    }

    @Override
    protected int refresh() {
        return cursor.refresh() && (isStillShown() || isShown()) ? cursor.length() : ABSENT;
    }

    @SuppressWarnings("ReferenceEquality") // each change makes a new declaration
    private boolean isStillShown() {
        return declaration == snapshots.declaration()
                && tableNumber == snapshots.table().changeNumber()
                && counter == cursor.counter()
                && nonce == cursor.nonce();
    }

    /** Notes the state before it decides, so that a concurrent change causes another check. */
    private boolean isShown() {
        final Declaration current = snapshots.declaration();
        tableNumber = snapshots.table().changeNumber();
        counter = cursor.counter();
        nonce = cursor.nonce();
        declaration = null;
        if (snapshots.isShown(node, current) && snapshots.isShownIn(node, counter, nonce)) {
            declaration = current;
        }
        return declaration != null;
    }

    @Override
    protected DirectBuffer buffer() {
        return cursor.buffer();
    }

    @Override
    protected int offset() {
        return cursor.offset();
    }

    @Override
    protected long bits() {
        return cursor.bits();
    }

    @Override
    protected void onUndecodable() {
        counters.increment(NodeCounter.VALUES_UNDECODED);
    }
}
