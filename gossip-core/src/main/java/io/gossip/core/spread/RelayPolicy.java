package io.gossip.core.spread;

import io.gossip.core.flow.SendLimits;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;

/**
 * Chooses the members that forward broadcasts. Older releases pay for membership updates and writes from one small budget, which
 * the updates exhaust while many members are suspected. Such members are then spared. Protocol thread only.
 */
final class RelayPolicy {
    static final int MANY_SUSPECTS = 3;
    /** The updates that declare members dead follow the suspicions for this long. */
    static final long LASTS_NS = 2_000_000_000L;

    private final MemberTable table;
    private long untilNs = Long.MIN_VALUE;

    RelayPolicy(final MemberTable table) {
        this.table = table;
    }

    /** Draws the member of a subtree that forwards a broadcast to the rest of it. */
    Member choose(final BroadcastTree tree, final BroadcastTree.Subtree subtree, final long nowNs) {
        final Member drawn = tree.draw(subtree);
        return isOverloaded(drawn, nowNs)
                ? tree.nextOfSchema(subtree, drawn, SendLimits.ADAPTIVE_SCHEMA_VERSION)
                : drawn;
    }

    /** Returns whether the member, which may be null, probably has no budget left to forward writes. */
    boolean isOverloaded(final Member member, final long nowNs) {
        if (table.suspects().size() >= MANY_SUSPECTS) {
            untilNs = nowNs + LASTS_NS;
        }
        return nowNs < untilNs && member != null && !member.knowsSchema(SendLimits.ADAPTIVE_SCHEMA_VERSION);
    }
}
