package io.gossip.core.spread;

import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;

/**
 * When members of older releases need help with writes. They pay for news and writes from one small budget, and while many members are
 * suspected, news takes all of it. Protocol thread only.
 */
final class Relief {
    static final int MANY_SUSPECTS = 3;
    /** The news of their deaths follows the suspicions. */
    static final long LASTS_NS = 2_000_000_000L;

    private final MemberTable table;
    private long untilNs = Long.MIN_VALUE;

    Relief(final MemberTable table) {
        this.table = table;
    }

    /**
     * @param member null for none
     * @return whether that member probably has no budget to hand writes on
     */
    boolean isNeededBy(final Member member, final long nowNs) {
        if (table.suspects().size() >= MANY_SUSPECTS) {
            untilNs = nowNs + LASTS_NS;
        }
        return nowNs < untilNs && member != null && !member.knowsSchema(Budgets.SCHEMA_VERSION);
    }
}
