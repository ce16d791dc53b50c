package io.gossip.core.messenger.unicast;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Keeps a delayed query acceptable to a peer of release 7 or earlier, which refuses it once more than 256 others have overtaken it. New
 * queries pause just before that point. The delayed query may have arrived already, or may never arrive, so the pause is bounded. Once
 * the limit has been passed, there is no further pause until that query is confirmed or has failed. Protocol thread only.
 */
final class OvertakingLimit {
    private static final int REMEMBERED_NUMBERS = 256;

    /** With more unconfirmed queries, the oldest is merely the first of a burst, or of those that fill a long path. */
    private static final int MAX_UNCONFIRMED = REMEMBERED_NUMBERS / 3;

    /** The waiting queries can arrive as one burst, of which the peer accepts 512 by default. */
    private static final int MAX_WAITING = 256;

    /** A query may pause for its timeout divided by this number. */
    private static final int TIMEOUT_DIVISOR = 8;

    private final Set<OutboundQuery> unconfirmed = new LinkedHashSet<>();
    private long removedCount;

    /** Returns whether a query may be sent now. */
    boolean admits(final OutboundQuery query, final long nowNs) {
        if (!isReached() || query.peer.queuedCount > MAX_WAITING) {
            return true;
        }
        final long timeoutNs = query.request.limitNs;
        final long sinceNs = Math.min(oldest().firstSentNs, query.endNs - timeoutNs);
        return nowNs - sinceNs >= timeoutNs / TIMEOUT_DIVISOR;
    }

    /** Returns whether the next query would be the first that can make the peer refuse the oldest one. */
    boolean isReached() {
        if (unconfirmed.isEmpty() || unconfirmed.size() > MAX_UNCONFIRMED) {
            return false;
        }
        // The peer forgets numbers in their order of arrival, so earlier queries count if they were still in flight.
        final long concurrent = removedCount - oldest().removedBefore + unconfirmed.size() - 1;
        return concurrent == REMEMBERED_NUMBERS;
    }

    private OutboundQuery oldest() {
        return unconfirmed.iterator().next();
    }

    void add(final OutboundQuery query) {
        query.removedBefore = removedCount;
        unconfirmed.add(query);
    }

    void remove(final OutboundQuery query) {
        if (unconfirmed.remove(query)) {
            removedCount++;
        }
    }
}
