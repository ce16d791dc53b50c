package io.gossip.core.membership;

import io.gossip.NodeId;
import io.gossip.store.SlotHash;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * An immutable snapshot of the {@link MemberTable}: all known members except this node, in order of arrival. Each list is a patched copy
 * of its predecessor. A full rebuild would be too slow when thousands of nodes start, because each join creates a list on every node.
 */
public final class MemberList {
    /** The list of a node that has no member table. It differs by identity from the list of an empty table. */
    public static final MemberList NONE = new MemberList(List.of(), 0, 0, new SlotHash(0));

    /** With more changed members than this, {@link #patch} reads all members again. */
    static final int MAX_PATCHES = 16;

    private static final int MIN_SLOTS = 16;
    private static final int EMPTY = 0;

    private final MemberSnapshot[] members;
    private final List<MemberSnapshot> all;
    private final int presentCount;
    private final int voterCount;
    private final SlotHash hash;

    /**
     * A hash table of positions plus 1, with linear probing, at most two thirds full. It is null until the first lookup, because a
     * simulation has a list for each node. Threads that race to build it build equal tables.
     */
    private volatile int[] index;

    /**
     * Creates a list without a predecessor.
     *
     * @param hash has a secret seed, so that no peer can choose ids that collide
     */
    public MemberList(
            final List<MemberSnapshot> members, final int presentCount, final int voterCount, final SlotHash hash) {
        this(members.toArray(new MemberSnapshot[0]), presentCount, voterCount, hash);
    }

    private MemberList(
            final MemberSnapshot[] members, final int presentCount, final int voterCount, final SlotHash hash) {
        this.members = members;
        this.all = Collections.unmodifiableList(Arrays.asList(members));
        this.presentCount = presentCount;
        this.voterCount = voterCount;
        this.hash = hash;
    }

    /**
     * Returns the successor of this list.
     *
     * @param current the members of this list in the same order, followed by any new ones
     * @param changed the members that have changed since; need not be complete if there are more than {@link #MAX_PATCHES}
     */
    MemberList patch(final List<Member> current, final List<Member> changed, final int present, final int voters) {
        final MemberSnapshot[] next = Arrays.copyOf(members, current.size());
        final int kept = changed.size() > MAX_PATCHES ? 0 : members.length;
        for (int i = kept; i < next.length; i++) {
            next[i] = current.get(i).snapshot();
        }
        for (int i = 0; i < changed.size() && kept > 0; i++) {
            final int position = current.indexOf(changed.get(i));
            if (position >= 0) {
                next[position] = changed.get(i).snapshot();
            }
        }
        final MemberList successor = new MemberList(next, present, voters, hash);
        if (next.length == members.length) {
            successor.index = index;
        }
        return successor;
    }

    public List<MemberSnapshot> all() {
        return all;
    }

    /** Returns the number of members that are alive or suspected. */
    public int presentCount() {
        return presentCount;
    }

    /** Returns the number of members that {@linkplain MemberSnapshot#counts count} for the quorum of open membership. */
    public int voterCount() {
        return voterCount;
    }

    /** Returns a member, or null if it is not in the list. */
    public MemberSnapshot find(final NodeId id) {
        if (members.length == 0) {
            return null;
        }
        int[] slots = index;
        if (slots == null) {
            slots = buildIndex();
            index = slots;
        }
        final int mask = slots.length - 1;
        for (int slot = hash.of(id) & mask; slots[slot] != EMPTY; slot = (slot + 1) & mask) {
            final MemberSnapshot member = members[slots[slot] - 1];
            if (member.id().equals(id)) {
                return member;
            }
        }
        return null;
    }

    private int[] buildIndex() {
        int capacity = MIN_SLOTS;
        while (3L * members.length > 2L * capacity) {
            capacity *= 2;
        }
        final int[] slots = new int[capacity];
        final int mask = capacity - 1;
        for (int i = 0; i < members.length; i++) {
            int slot = hash.of(members[i].id()) & mask;
            while (slots[slot] != EMPTY) {
                slot = (slot + 1) & mask;
            }
            slots[slot] = i + 1;
        }
        return slots;
    }
}
