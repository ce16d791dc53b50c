package io.gossip.core.store;

import io.gossip.KeyPrefix;
import io.gossip.NodeId;
import io.gossip.core.view.Snapshots;
import io.gossip.store.EntryKind;
import io.gossip.store.EntrySelector;
import io.gossip.store.EntryVisitor;
import io.gossip.store.OwnerReader;
import io.gossip.store.ViewVisitor;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.DirectBuffer;

/** Collects the names of the visible keys of some members, without copying any value. Not thread-safe. */
final class KeyNames implements EntrySelector, ViewVisitor, EntryVisitor {
    private final KeyPrefix<?> prefix;
    private final Snapshots snapshots;
    private final Set<String> names = new HashSet<>();
    private NodeId member;
    private boolean isVisible;

    private KeyNames(final KeyPrefix<?> prefix, final Snapshots snapshots) {
        this.prefix = prefix;
        this.snapshots = snapshots;
    }

    /** Returns a new sorted set of the keys with the prefix that any of the members has. */
    static Set<String> of(
            final Collection<NodeId> members,
            final KeyPrefix<?> prefix,
            final OwnerReader reader,
            final Snapshots snapshots) {
        final KeyNames collector = new KeyNames(prefix, snapshots);
        for (final NodeId member : members) {
            collector.member = member;
            reader.select(member, collector, collector, collector);
        }
        return new TreeSet<>(collector.names);
    }

    @Override
    public boolean selects(final DirectBuffer buffer, final int offset, final int length) {
        return prefix.matches(buffer, offset, length);
    }

    @Override
    public boolean includesValues() {
        return false;
    }

    @Override
    public void onView(final long counter, final long nonce, final long version, final int liveCount) {
        isVisible = snapshots.isRecordShown(member, counter, nonce);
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
        if (isVisible && kind == EntryKind.SET) {
            names.add(buffer.getStringWithoutLengthUtf8(keyOffset, keyLength));
        }
    }
}
