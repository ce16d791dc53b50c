package io.gossip.core.spread;

import io.gossip.core.flow.PeerFlows;
import io.gossip.core.flow.SendLimits;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import java.util.function.Predicate;

/**
 * Chooses the members that forward broadcasts. A slow or remote member would delay its whole subtree. Older releases pay for membership updates and writes from one small budget, which
 * the updates exhaust while many members are suspected. Such members are then spared. Protocol thread only.
 */
final class RelayPolicy implements Predicate<Member> {
    static final int MANY_SUSPECTS = 3;
    /** The updates that declare members dead follow the suspicions for this long. */
    static final long LASTS_NS = 2_000_000_000L;

    /** This many members share a collector at most. If each writes once a second, they fill a packet in about 50 ms. */
    static final int MAX_GROUP_SIZE = 256;

    private static final int REMOTE = 1;
    private static final int SLOW = 2;

    private final MemberTable table;
    private final PeerFlows flows;
    private final Predicate<Member> canCollect = this::canCollect;
    private long untilNs = Long.MIN_VALUE;
    private long choiceNs;
    private int drawnCost;

    RelayPolicy(final MemberTable table, final PeerFlows flows) {
        this.flows = flows;
        this.table = table;
    }

    /** Draws the member of a subtree that forwards a broadcast to the rest of it. */
    Member choose(final BroadcastTree tree, final BroadcastTree.Subtree subtree, final long nowNs) {
        final Member drawn = tree.draw(subtree);
        choiceNs = nowNs;
        drawnCost = cost(drawn);
        return drawnCost > 0 ? tree.next(subtree, drawn, this) : drawn;
    }

    /** Returns the member that collects this node's lingering writes, or null if this node does. */
    Member collectorOrNull(final BroadcastTree tree, final long nowNs) {
        choiceNs = nowNs;
        return tree.firstOfGroup(MAX_GROUP_SIZE, canCollect);
    }

    /** A few late acknowledgements do not count, because the owners would then disagree on their collector. */
    private boolean canCollect(final Member member) {
        return member.knowsSchema(SendLimits.ADAPTIVE_SCHEMA_VERSION)
                && !member.link().isFar()
                && !flows.isThrottled(member.link(), choiceNs);
    }

    /** Returns whether the member is known to be a better relay than the one that was drawn. */
    @Override
    public boolean test(final Member member) {
        return member.isSchemaKnown()
                && cost(member) < drawnCost
                && (drawnCost > REMOTE || member.link().isNear());
    }

    private int cost(final Member member) {
        if (isOverloaded(member, choiceNs)
                || flows.isThrottled(member.link(), choiceNs)
                || member.link().isLate()) {
            return SLOW;
        }
        return member.link().isFar() ? REMOTE : 0;
    }

    /** Returns whether the member, which may be null, probably has no budget left to forward writes. */
    boolean isOverloaded(final Member member, final long nowNs) {
        if (table.suspects().size() >= MANY_SUSPECTS) {
            untilNs = nowNs + LASTS_NS;
        }
        return nowNs < untilNs && member != null && !member.knowsSchema(SendLimits.ADAPTIVE_SCHEMA_VERSION);
    }
}
