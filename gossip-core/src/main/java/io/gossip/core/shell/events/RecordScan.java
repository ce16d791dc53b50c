package io.gossip.core.shell.events;

import io.gossip.core.node.NodeMemory;
import io.gossip.store.EntryKind;
import io.gossip.store.EntrySelector;
import io.gossip.store.EntryVisitor;
import io.gossip.store.OwnerReader;
import io.gossip.store.ViewVisitor;
import java.nio.ByteOrder;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/** Passes the unrouted entries of a record to the subscriptions of their keys. It copies no values. Reused and not thread-safe. */
final class RecordScan implements EntrySelector, ViewVisitor, EntryVisitor, Consumer<StoreSubscription> {
    private final NodeMemory memory;
    private final OwnerReader reader;
    private final SubscriptionTrie<StoreSubscription> trie;
    private final SignalQueue signals;

    private RoutedOwner owner;
    private boolean isContinuation;
    private long recordVersion;
    private long entryVersion;

    RecordScan(final NodeMemory memory, final SubscriptionTrie<StoreSubscription> trie, final SignalQueue signals) {
        this.memory = memory;
        this.reader = memory.reader();
        this.trie = trie;
        this.signals = signals;
    }

    /**
     * Routes the entries above the owner's version, and advances that version.
     *
     * @return false if nothing was routed, because the record has another generation or has purged tombstones that were not routed
     */
    boolean tryAdvance(final RoutedOwner next) {
        owner = next;
        if (!reader.select(next.id, this, this, this) || !isContinuation) {
            return false;
        }
        next.version = recordVersion;
        return true;
    }

    @Override
    public boolean selects(final DirectBuffer buffer, final int offset, final int length) {
        return trie.matches(buffer, offset, length);
    }

    @Override
    public boolean includesValues() {
        return false;
    }

    /** The protocol thread reports the remaining overwrites once they are folded. */
    @Override
    public boolean acceptsFoldedVersion() {
        return memory.announcesFolds();
    }

    @Override
    public long fromVersionExclusive(final int range) {
        return owner.version;
    }

    @Override
    public void onView(final long counter, final long nonce, final long version, final int liveCount) {
        // The own log can be behind the overwrites that an earlier scan has routed.
        isContinuation =
                owner.isLiveIn(counter, nonce) && (version >= owner.version || owner.id.equals(reader.selfId()));
        recordVersion = Math.max(version, owner.version);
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
        if (kind == EntryKind.PURGE) {
            isContinuation &=
                    owner.version == 0 || buffer.getLong(valueOffset, ByteOrder.LITTLE_ENDIAN) <= owner.version;
        } else if (isContinuation && kind != EntryKind.EVENT) {
            entryVersion = version;
            trie.forEachMatch(buffer, keyOffset, keyLength, this);
        }
    }

    @Override
    public void accept(final StoreSubscription subscription) {
        subscription.onWrite(owner, entryVersion);
        signals.add(subscription);
    }
}
