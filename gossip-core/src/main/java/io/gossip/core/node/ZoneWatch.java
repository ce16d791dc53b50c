package io.gossip.core.node;

import io.gossip.NodeId;
import io.gossip.ValueVisitor;
import io.gossip.core.membership.LocalIdentity;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.membership.Zones;
import io.gossip.spi.name.ZoneRecord;
import io.gossip.store.OwnerStore;
import org.agrona.DirectBuffer;

/**
 * Reads from their records in which zones members are. A record arrives later than the first word of a member, and nowhere at the same time:
 * until then its id counts. Protocol thread only; allocates nothing.
 */
final class ZoneWatch implements ValueVisitor {
    /** Of 100 characters. Others say none. */
    private static final int MAX_LENGTH = 400;

    private final OwnerStore store;
    private final LocalIdentity self;
    private final MemberTable table;
    private boolean isSaid;
    private short said;

    ZoneWatch(final OwnerStore store, final LocalIdentity self, final MemberTable table) {
        this.store = store;
        this.self = self;
        this.table = table;
    }

    /** @return whether it is in another zone than before */
    boolean look(final Member member) {
        return table.move(member, zoneOf(member.id()));
    }

    /** @return whether this node is */
    boolean lookAtSelf() {
        return table.moveSelf(zoneOf(self.id()));
    }

    private short zoneOf(final NodeId id) {
        isSaid = false;
        store.reader().read(id, ZoneRecord.KEY, this);
        return isSaid ? said : Zones.of(id, store.hash());
    }

    @Override
    public void onValue(
            final long counter,
            final long nonce,
            final long version,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        isSaid = length > 0 && length <= MAX_LENGTH;
        said = isSaid ? Zones.number(store.hash().hash(buffer, offset, length)) : 0;
    }
}
