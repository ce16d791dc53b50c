package io.gossip.core.store;

import io.gossip.KeyPrefix;
import io.gossip.NodeId;
import io.gossip.core.view.Snapshots;
import io.gossip.store.EntryKind;
import io.gossip.store.EntrySelector;
import io.gossip.store.EntryVisitor;
import io.gossip.store.OwnerReader;
import io.gossip.store.ViewVisitor;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.DirectBuffer;

/** Collects the names of the visible keys of some members, without copying any value. Not thread-safe. */
final class KeyNames implements EntrySelector, ViewVisitor, EntryVisitor {
    private final KeyPrefix<?> prefix;
    private final Snapshots snapshots;
    private final Set<Name> names = new HashSet<>();
    private final Name probe = new Name(new byte[0]);
    private NodeId member;
    private boolean isVisible;

    /** A name in UTF-8, so that a key that many members have becomes only one string. Being comparable bounds the cost of colliding names. */
    private static final class Name implements Comparable<Name> {
        byte[] bytes;
        int length;

        Name(final byte[] bytes) {
            this.bytes = bytes;
            this.length = bytes.length;
        }

        void set(final DirectBuffer buffer, final int offset, final int newLength) {
            bytes = bytes.length < newLength ? new byte[2 * newLength] : bytes;
            length = newLength;
            buffer.getBytes(offset, bytes, 0, length);
        }

        @Override
        public int compareTo(final Name other) {
            return Arrays.compare(bytes, 0, length, other.bytes, 0, other.length);
        }

        @Override
        public boolean equals(final Object other) {
            return other instanceof Name name && compareTo(name) == 0;
        }

        @Override
        public int hashCode() {
            int hash = 0;
            for (int i = 0; i < length; i++) {
                hash = 31 * hash + bytes[i];
            }
            return hash;
        }
    }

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
        final Set<String> sorted = new TreeSet<>();
        for (final Name name : collector.names) {
            sorted.add(new String(name.bytes, StandardCharsets.UTF_8));
        }
        return sorted;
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
            probe.set(buffer, keyOffset, keyLength);
            if (!names.contains(probe)) {
                names.add(new Name(Arrays.copyOf(probe.bytes, keyLength)));
            }
        }
    }
}
