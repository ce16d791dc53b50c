package io.gossip.core.store;

import io.gossip.ClusterView;
import io.gossip.Generation;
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
    private final OwnerReader reader;
    private final Snapshots snapshots;
    private final Set<String> names = new HashSet<>();
    private ClusterView.Member member;
    private boolean isVisible;

    private KeyNames(final OwnerReader reader, final Snapshots snapshots) {
        this.reader = reader;
        this.snapshots = snapshots;
    }

    /** Returns a new sorted set of the keys that any of the members has. */
    static Set<String> of(
            final Collection<ClusterView.Member> members, final OwnerReader reader, final Snapshots snapshots) {
        final KeyNames collector = new KeyNames(reader, snapshots);
        members.forEach(collector::add);
        return new TreeSet<>(collector.names);
    }

    private void add(final ClusterView.Member next) {
        member = next;
        reader.select(next.id(), this, this, this);
    }

    @Override
    public boolean selects(final DirectBuffer buffer, final int offset, final int length) {
        return true;
    }

    @Override
    public boolean includesValues() {
        return false;
    }

    @Override
    public void onView(final long counter, final long nonce, final long version, final int liveCount) {
        isVisible = snapshots.isShownIn(member, new Generation(counter, nonce));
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
