package io.gossip.core.shell.events;

import io.gossip.NodeId;
import io.gossip.core.callback.CopyOnWriteArray;
import io.gossip.store.EntryKind;
import io.gossip.store.EntryVisitor;
import io.gossip.store.OwnerReader;
import io.gossip.store.ViewVisitor;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * Marks the store subscriptions whose keys a write has touched, so that other writes wake no thread. Peers' writes and this node's own
 * take the same path. Thread-safe, and allocates nothing itself.
 */
final class ChangeRouter implements EntryVisitor, ViewVisitor {
    final CopyOnWriteArray<StoreSubscription> subscriptions = new CopyOnWriteArray<>(new StoreSubscription[0]);
    private final OwnerReader reader;

    // The write being routed. All mutable fields are guarded by this object's lock.
    private NodeId owner;
    private long fromVersionExclusive;

    // How far the node's own record has been routed.
    private long ownCounter;
    private long ownNonce;
    private long ownVersion;

    ChangeRouter(final OwnerReader reader) {
        this.reader = reader;
    }

    boolean isEmpty() {
        return subscriptions.snapshot().length == 0;
    }

    /** Routes the entries of an owner above a version; 0 means that the record was replaced. */
    synchronized void route(final NodeId changed, final long versionExclusive) {
        if (versionExclusive == 0) {
            markAll(changed, true);
            return;
        }
        owner = changed;
        fromVersionExclusive = versionExclusive;
        try {
            reader.forEachEntryAfter(changed, versionExclusive, this);
        } catch (final OutOfMemoryError e) {
            markAll(changed, false);
        }
    }

    /** Routes what this node has written since the last call. */
    synchronized void routeOwnWrites() {
        final long counter = ownCounter;
        final long nonce = ownNonce;
        final long routedVersion = ownVersion;
        try {
            reader.look(reader.selfId(), this);
            route(reader.selfId(), counter == ownCounter && nonce == ownNonce ? routedVersion : 0);
        } catch (final OutOfMemoryError e) {
            markAll(reader.selfId(), false);
        }
    }

    /** See {@link StoreSubscription#mark}. */
    void markAll(final NodeId ownerOrNull, final boolean isReplaced) {
        for (final StoreSubscription subscription : subscriptions.snapshot()) {
            subscription.mark(ownerOrNull, isReplaced);
        }
    }

    /** Starts the delivery of what was marked. The caller must hold no lock. */
    void signalMarked() {
        for (final StoreSubscription subscription : subscriptions.snapshot()) {
            subscription.signalIfMarked();
        }
    }

    @Override
    public void onView(final long counter, final long nonce, final long version, final int liveCount) {
        ownCounter = counter;
        ownNonce = nonce;
        ownVersion = version;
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
        if (kind != EntryKind.PURGE) {
            for (final StoreSubscription subscription : subscriptions.snapshot()) {
                if (subscription.follows(buffer, keyOffset, keyLength)) {
                    subscription.mark(owner, false);
                }
            }
        } else if (buffer.getLong(valueOffset, ByteOrder.LITTLE_ENDIAN) > fromVersionExclusive) {
            // Tombstones were purged before they were routed, so any key may be gone.
            markAll(owner, false);
        }
    }
}
