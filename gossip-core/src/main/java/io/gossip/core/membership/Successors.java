package io.gossip.core.membership;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Finds this node's successors on the ring of present members, which is ordered by zone and id hash. Nodes that agree on the
 * membership agree on the ring, so each member is monitored by as many nodes as it monitors. Protocol thread only; does not
 * allocate.
 */
public final class Successors {
    private static final long UNKNOWN = -1;

    private final MemberTable table;
    private final long selfHash;
    private final int length;
    private final List<Member> next = new ArrayList<>();
    private final List<Member> readOnlyNext = Collections.unmodifiableList(next);
    private long atChange = UNKNOWN;
    private boolean isZoned;

    /**
     * Creates a finder.
     *
     * @param selfHash the hash of this node's id
     * @param length the maximum number of successors, at least 1
     */
    public Successors(final MemberTable table, final long selfHash, final int length) {
        this.table = table;
        this.selfHash = selfHash;
        this.length = length;
    }

    /** Returns a live, read-only list of the successors, nearest first. */
    public List<Member> next() {
        if (atChange != table.changeCount() || isZoned != table.isZoned()) {
            atChange = table.changeCount();
            isZoned = table.isZoned();
            next.clear();
            final List<Member> peers = table.peers();
            for (int i = 0; i < peers.size(); i++) {
                insert(peers.get(i));
            }
        }
        return readOnlyNext;
    }

    private void insert(final Member member) {
        int index = next.size();
        while (index > 0 && isBefore(member, next.get(index - 1))) {
            index--;
        }
        if (index < length) {
            if (next.size() == length) {
                next.remove(length - 1);
            }
            next.add(index, member);
        }
    }

    private boolean isBefore(final Member member, final Member other) {
        return isZoned
                ? Long.compareUnsigned(
                                table.placeOf(member) - table.ownPlace(), table.placeOf(other) - table.ownPlace())
                        < 0
                : Long.compareUnsigned(member.hash() - selfHash, other.hash() - selfHash) < 0;
    }
}
