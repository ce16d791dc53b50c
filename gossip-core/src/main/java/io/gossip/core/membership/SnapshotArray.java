package io.gossip.core.membership;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * Builds the list of member snapshots for a view by copying the previous list and patching it. A full rebuild would be too slow when
 * thousands of nodes start, because each join creates a view on every node. Protocol thread only.
 */
final class SnapshotArray {
    /** More changes cause a full rebuild. */
    private static final int MAX_CHANGED = 16;

    private final List<Member> all;
    private final List<Member> changed = new ArrayList<>();
    /** The previous snapshots of the changed members. */
    private final List<MemberSnapshot> before = new ArrayList<>();

    private MemberSnapshot[] last = {};
    private boolean isOutdated;

    /** Creates a builder over the live list of members, which is in order of arrival. */
    SnapshotArray(final List<Member> all) {
        this.all = all;
    }

    /** Records that a member no longer matches its previous snapshot. */
    void onChange(final Member member, final MemberSnapshot was) {
        if (isOutdated || changed.contains(member)) {
            return;
        }
        changed.add(member);
        before.add(was);
        isOutdated = changed.size() > MAX_CHANGED;
    }

    /** Forces a full rebuild, because a removal shifts the indexes. */
    void onRemoval() {
        isOutdated = true;
    }

    /** Returns an immutable list with a snapshot of each member. */
    List<MemberSnapshot> toList() {
        final MemberSnapshot[] next = Arrays.copyOf(last, all.size());
        for (int i = isOutdated ? 0 : last.length; i < next.length; i++) {
            next[i] = all.get(i).snapshot();
        }
        for (int i = 0; i < changed.size() && !isOutdated; i++) {
            replace(next, before.get(i), changed.get(i).snapshot());
        }
        changed.clear();
        before.clear();
        isOutdated = false;
        last = next;
        return Collections.unmodifiableList(Arrays.asList(next));
    }

    /** Finds nothing for a member that was added since the last list, whose snapshot is already current. */
    private void replace(final MemberSnapshot[] next, final MemberSnapshot was, final MemberSnapshot is) {
        for (int i = 0; i < last.length; i++) {
            if (next[i] == was) {
                next[i] = is;
                return;
            }
        }
    }
}
