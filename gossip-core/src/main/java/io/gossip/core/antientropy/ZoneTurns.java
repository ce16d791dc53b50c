package io.gossip.core.antientropy;

import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.membership.Zones;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Orders the members of this zone for fetching a large delta from another zone, so that it crosses the link once. The first is the
 * member to which the owner broadcasts its writes. The others ask their neighbours, and each fetches the delta itself only when its turn
 * has come (see {@link ZoneWait}). Members need not agree on the order: a disagreement costs a copy or a turn. Protocol thread only.
 */
final class ZoneTurns {
    /** Enough for a record of a few megabytes to cross a link between continents. */
    static final long TURN_NS = 3_000_000_000L;

    private final MemberTable table;
    private final Comparator<Member> byPlace;
    private final List<Member> neighbours = new ArrayList<>();
    private long knownAtChange = -1;

    /** The number of neighbours before this node. */
    private int ownIndex;

    ZoneTurns(final MemberTable table) {
        this.table = table;
        this.byPlace = (one, other) -> Long.compareUnsigned(table.placeOf(one), table.placeOf(other));
    }

    boolean isInRemoteZone(final Member member) {
        return table.isInRemoteZone(member);
    }

    /** Returns the number of neighbours whose turn comes before this node's. It falls when one of them fails. */
    int position(final long ownerHash) {
        if (ownerInZoneOrNull(ownerHash) != null) {
            return 1;
        }
        int position = 0;
        for (int i = firstIndex(ownerHash); i != ownIndex; i = nextIndex(i)) {
            position += isUseful(at(i)) ? 1 : 0;
        }
        return position;
    }

    /** Returns the neighbour that has the owner's delta first, or null if this node fetches it. */
    Member firstOrNull(final long ownerHash) {
        final Member owner = ownerInZoneOrNull(ownerHash);
        if (owner != null) {
            return owner;
        }
        for (int i = firstIndex(ownerHash); i != ownIndex; i = nextIndex(i)) {
            if (isUseful(at(i))) {
                return at(i);
            }
        }
        return null;
    }

    private Member ownerInZoneOrNull(final long ownerHash) {
        final Member owner = table.findPresent(ownerHash);
        return owner != null && isInZone(owner) && isUseful(owner) ? owner : null;
    }

    boolean isInZone(final Member member) {
        return Zones.isSame(table.placeOf(member), table.ownPlace());
    }

    static boolean isUseful(final Member neighbour) {
        return neighbour.isPresent()
                && !neighbour.isDoubted()
                && !neighbour.link().isFar();
    }

    private Member at(final int index) {
        return neighbours.get(index < ownIndex ? index : index - 1);
    }

    private int nextIndex(final int index) {
        return (index + 1) % (neighbours.size() + 1);
    }

    private int firstIndex(final long ownerHash) {
        if (knownAtChange != table.changeCount()) {
            knownAtChange = table.changeCount();
            neighbours.clear();
            ownIndex = 0;
            for (final Member peer : table.peers()) {
                if (isInZone(peer)) {
                    neighbours.add(peer);
                    ownIndex += Long.compareUnsigned(table.placeOf(peer), table.ownPlace()) < 0 ? 1 : 0;
                }
            }
            neighbours.sort(byPlace);
        }
        return Math.floorMod(ownerHash, neighbours.size() + 1);
    }
}
