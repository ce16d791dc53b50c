package io.gossip.core.membership;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Keeps members sorted by hash, or by zone and hash, as they are added and removed. Protocol thread only. */
final class MemberRing implements Comparator<Member> {
    private final boolean isByZone;
    private final List<Member> members = new ArrayList<>();
    private final List<Member> readOnlyMembers = Collections.unmodifiableList(members);

    MemberRing(final boolean isByZone) {
        this.isByZone = isByZone;
    }

    /** Returns a live, read-only view. */
    List<Member> members() {
        return readOnlyMembers;
    }

    /** Adds a member unless it is in the ring. Its zone must not change until it has been removed. */
    void add(final Member member) {
        final int index = Collections.binarySearch(members, member, this);
        if (index < 0) {
            members.add(-1 - index, member);
        }
    }

    /** Removes a member, and returns whether it was in the ring. */
    boolean remove(final Member member) {
        final int index = Collections.binarySearch(members, member, this);
        final boolean isFound = index >= 0 && members.get(index).equals(member);
        if (isFound) {
            members.remove(index);
        }
        return isFound;
    }

    @Override
    public int compare(final Member one, final Member other) {
        final int order = isByZone ? Short.compare(one.zone(), other.zone()) : 0;
        return order == 0 ? Long.compareUnsigned(one.hash(), other.hash()) : order;
    }
}
