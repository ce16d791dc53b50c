package io.gossip.core.store;

import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.store.EntryVisitor;
import io.gossip.store.LifePredicate;
import io.gossip.store.OwnerReader;
import io.gossip.store.ViewVisitor;
import java.util.List;
import org.agrona.DirectBuffer;

/** Finds the records that lack a key, without garbage for each of them. Not thread-safe. */
final class KeyProbe implements ViewVisitor, EntryVisitor {
    private final OwnerReader reader;
    private final LifePredicate isShown;
    private final List<StoreKey<?>> keys;
    private NodeId owner;
    private boolean hasOnlyOtherKeys;

    KeyProbe(final OwnerReader reader, final LifePredicate isShown, final StoreKey<?> key) {
        this.reader = reader;
        this.isShown = isShown;
        this.keys = List.of(key);
    }

    /** Returns whether a member's record is visible and has values, but none for the key. */
    boolean hasOnlyOtherKeys(final NodeId member) {
        owner = member;
        return reader.readAll(member, keys, this, this) && hasOnlyOtherKeys;
    }

    @Override
    public void onView(final long counter, final long nonce, final long version, final int liveCount) {
        hasOnlyOtherKeys = liveCount > 0 && isShown.test(owner, counter, nonce);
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
        hasOnlyOtherKeys = false;
    }
}
