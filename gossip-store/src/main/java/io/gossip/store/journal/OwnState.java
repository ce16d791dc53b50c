package io.gossip.store.journal;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.store.EntryKind;
import io.gossip.store.EntryVisitor;
import io.gossip.store.OwnerReader;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/** Visits the entries of this node's own record under the writers' lock, and keeps the numbers of that version. */
final class OwnState implements EntryVisitor {
    private final NodeId self;
    private Generation life = Generation.NONE;
    private EntryVisitor target = (version, kind, buffer, key, keyLength, value, valueLength) -> {};
    private long version;
    private long purgeFloor;

    OwnState(final NodeId self) {
        this.self = self;
    }

    /** Calls the visitor for each entry above a version. */
    void visitAfter(final OwnerReader reader, final long versionExclusive, final EntryVisitor visitor) {
        target = visitor;
        purgeFloor = 0;
        reader.look(self, (counter, nonce, frontier, liveKeys) -> {
            life = new Generation(counter, nonce);
            version = frontier;
        });
        reader.forEachEntryAfter(self, versionExclusive, this);
    }

    /** @return life of the view visited last */
    Generation life() {
        return life;
    }

    @Override
    public void onEntry(
            final long entryVersion,
            final int kind,
            final DirectBuffer buffer,
            final int keyOffset,
            final int keyLength,
            final int valueOffset,
            final int valueLength) {
        if (kind == EntryKind.PURGE) {
            purgeFloor = buffer.getLong(valueOffset, ByteOrder.LITTLE_ENDIAN);
        }
        target.onEntry(entryVersion, kind, buffer, keyOffset, keyLength, valueOffset, valueLength);
    }

    /** @return version of the view visited last */
    long version() {
        return version;
    }

    /** @return the floor of a purge among the visited entries, or 0 */
    long purgeFloor() {
        return purgeFloor;
    }
}
