package io.gossip.core.probe;

import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.membership.Successors;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Randomised round robin: every present member is probed once before any is probed twice, in an order that is another one each
 * time, which bounds the time to the first probe of a failed member (SWIM, section 4.3). Who comes, or comes back, in the middle
 * of a round has a random place in what is left of it. Those who do so all the time keep nobody waiting for ever: a round has no
 * more than two probes for each member.
 *
 * <p>With successors every second probe goes to the first of them. So each member is probed by somebody in every second interval for
 * certain, and not only on average.
 *
 * <p>The exception is a successor whose zone is not known yet. It probably places itself elsewhere on the ring, so no other node probes
 * the member that follows it here. This node then probes both in turn, which lengthens its cycle by one interval for each such successor.
 */
public final class ProbeOrder {
    private static final int MAX_PER_MEMBER = 2;
    private static final int ROUND = -1;

    private final MemberTable table;
    private final RandomGenerator random;
    /** Null for none. */
    private final Successors successors;

    private int probes;

    /** The index of the successor that is probed next, or {@link #ROUND}. */
    private int position;

    /**
     * @param table whose members are probed
     * @param random shuffles them
     * @param successorsOrNull of which the first usually gets every second probe
     */
    public ProbeOrder(final MemberTable table, final RandomGenerator random, final Successors successorsOrNull) {
        this.table = table;
        this.random = random;
        this.successors = successorsOrNull;
    }

    /** @return the next present member, or null when alone */
    Member next() {
        if (successors == null || position == ROUND) {
            position = 0;
            return nextOfRound();
        }
        final List<Member> next = successors.next();
        final Member successor = next.isEmpty() ? null : next.get(Math.min(position, next.size() - 1));
        final boolean hasMore = position + 1 < next.size();
        position = hasMore && table.isZoned() && !successor.isZoneKnown() ? position + 1 : ROUND;
        return successor;
    }

    private Member nextOfRound() {
        if (table.unprobedCount() == 0
                || probes >= MAX_PER_MEMBER * table.peers().size()) {
            table.beginProbes();
            probes = 0;
        }
        final int waiting = table.unprobedCount();
        if (waiting == 0) {
            return null;
        }
        probes++;
        return table.takeUnprobed(random.nextInt(waiting));
    }
}
