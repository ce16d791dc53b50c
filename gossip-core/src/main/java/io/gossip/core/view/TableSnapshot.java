package io.gossip.core.view;

import io.gossip.Incarnation;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.core.membership.MemberList;
import io.gossip.core.membership.MemberSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The member table at one moment, published by the protocol thread for all others.
 *
 * @param changeNumber rises with each snapshot
 * @param decisiveNumber change number of the last in which more changed than what members report of themselves
 * @param selfStatus this node's status
 * @param selfIncarnation what it says of itself
 * @param members all known members but this node
 * @param buriedFailures the failed members that have been removed, but still count in open membership
 * @param suspected members that failed, suspected to have done so together with their whole failure domain
 * @param silentSince since when nothing was heard of any quorum member for so long that none counts; empty while they do
 * @param denying present members that do not count, because they do not receive this node's packets, and since when
 * @param dates since when things are so, for display
 */
public record TableSnapshot(
        long changeNumber,
        long decisiveNumber,
        NodeStatus selfStatus,
        Incarnation selfIncarnation,
        MemberList members,
        List<NodeId> buriedFailures,
        Set<NodeId> suspected,
        Optional<Instant> silentSince,
        Map<NodeId, Instant> denying,
        Dates dates) {

    /** @return that of a node that knows of nobody */
    static TableSnapshot alone(
            final long number, final NodeStatus selfStatus, final Incarnation selfIncarnation, final Dates dates) {
        return new TableSnapshot(
                number,
                number,
                selfStatus,
                selfIncarnation,
                MemberList.NONE,
                List.of(),
                Set.of(),
                Optional.empty(),
                Map.of(),
                dates);
    }

    /** @return since when a peer does not count, though it is present here; empty while it does */
    Optional<Instant> lostSince(final NodeId id) {
        return silentSince.isPresent() ? silentSince : Optional.ofNullable(denying.get(id));
    }

    /** @return how many peers count as up */
    int upCount() {
        int up = silentSince.isPresent() ? 0 : members.presentCount();
        for (final NodeId id : up == 0 ? Set.<NodeId>of() : denying.keySet()) {
            final MemberSnapshot member = members.find(id);
            up -= member != null && member.isPresent() ? 1 : 0;
        }
        return up;
    }

    /**
     * By the wall clock.
     *
     * @param self when this node last began or ceased to count as up
     * @param begin when it began to look at others
     * @param removed since when those are missing that are not in the table any more; declared ones only
     */
    record Dates(Instant self, Instant begin, Map<NodeId, Instant> removed) {
        /** @return since when a node is missing that is not in the table, given when it was declared */
        Instant missing(final NodeId id, final Instant declared) {
            final Instant gone = removed.get(id);
            return gone != null ? gone : declared.isAfter(begin) ? declared : begin;
        }
    }
}
