package io.gossip.core.node;

import io.gossip.NodeId;
import io.gossip.ValueVisitor;
import io.gossip.core.membership.LocalIdentity;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.membership.Zones;
import io.gossip.spi.name.ZoneRecord;
import io.gossip.store.OwnerDigest;
import io.gossip.store.OwnerStore;
import org.agrona.DirectBuffer;

/**
 * Updates the zones of members from their records. Until a member's record arrives, the prefix of its id determines the zone.
 * Protocol thread only; does not allocate.
 */
final class ZoneWatch implements ValueVisitor {
    /** The UTF-8 length of 100 characters. Longer values are ignored. */
    private static final int MAX_LENGTH = 400;

    private final OwnerStore store;
    private final LocalIdentity self;
    private final MemberTable table;
    private final OwnerDigest visible = new OwnerDigest();
    private boolean hasZone;
    private short zone;

    ZoneWatch(final OwnerStore store, final LocalIdentity self, final MemberTable table) {
        this.store = store;
        this.self = self;
        this.table = table;
    }

    /** Updates a member's zone and returns whether it has changed. */
    boolean look(final Member member) {
        if (!member.isZoneKnown() && isRecordVisible(member)) {
            member.onRecord();
        }
        return table.move(member, zoneOf(member.id()));
    }

    private boolean isRecordVisible(final Member member) {
        return store.replica().visible(member.hash(), visible) && (visible.counter() != 0 || visible.nonce() != 0);
    }

    /** Updates this node's zone and returns whether it has changed. */
    boolean lookAtSelf() {
        return table.moveSelf(zoneOf(self.id()));
    }

    private short zoneOf(final NodeId id) {
        hasZone = false;
        store.reader().read(id, ZoneRecord.KEY, this);
        return hasZone ? zone : Zones.of(id, store.hash());
    }

    @Override
    public void onValue(
            final long counter,
            final long nonce,
            final long version,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        hasZone = length > 0 && length <= MAX_LENGTH;
        zone = hasZone ? Zones.number(store.hash().hash(buffer, offset, length)) : 0;
    }
}
