package io.gossip.core.messenger.unicast;

import io.gossip.core.membership.Member;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Tracks the application's queries that one peer has not confirmed yet. It holds back new ones while receipts are overdue, or if they would
 * push the number of an unconfirmed one out of the peer's {@link DeduplicationWindow}. Protocol thread only.
 */
final class RequestWindow {
    private static final int MAX_UNCONFIRMED = 256;

    /** Older releases remember 256 numbers in their order of arrival, which retransmissions change. */
    private static final int OLDER_SPAN = 128;

    private final Set<OutboundQuery> unconfirmed = new LinkedHashSet<>();
    private long sentCount;

    /** Returns whether a query with the given number may be sent now. A backlog for a local member leaves within the window. */
    boolean admits(final long number, final Member member, final boolean hasWaited) {
        if (unconfirmed.isEmpty()) {
            return true;
        }
        final OutboundQuery oldest = unconfirmed.iterator().next();
        final long span = sentCount - oldest.position;
        // A fixed window would limit the rate on a long path, and let a later message or a leave overtake the end of a
        // burst.
        final boolean isUnlimited =
                !oldest.isOverdue && !(hasWaited && member.link().isNear());
        if (!Peer.isCurrent(member)) {
            // A backlog for a remote member would arrive as one burst, which an older release refuses.
            return isUnlimited || !member.link().isNear() || span < OLDER_SPAN;
        }
        return DeduplicationWindow.remembers(span, number - oldest.number)
                && (isUnlimited || oldest.isLong || unconfirmed.size() < MAX_UNCONFIRMED);
    }

    void add(final OutboundQuery query, final Member member) {
        query.position = sentCount++;
        // A long letter can take so long that the small span of an older release would stall the short ones.
        if (!query.isLong || Peer.isCurrent(member)) {
            unconfirmed.add(query);
        }
    }

    void remove(final OutboundQuery query) {
        unconfirmed.remove(query);
    }
}
