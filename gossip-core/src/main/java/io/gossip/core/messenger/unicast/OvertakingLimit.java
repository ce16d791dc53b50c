package io.gossip.core.messenger.unicast;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Keeps a delayed query acceptable to a peer of release 7 or earlier, which refuses it once more than 256 others have overtaken it. New
 * queries pause just before that point. The delayed query may have arrived already, or may never arrive, so the pause is bounded, and is
 * omitted if the peer's handlers are slow. Once the limit has been passed, there is no further pause until that query is confirmed or has
 * failed. Protocol thread only.
 */
final class OvertakingLimit {
    private static final int REMEMBERED_NUMBERS = 256;

    /** More open queries indicate a burst, a long path, or handlers that occupy the slots which the waiting queries would need. */
    private static final int MAX_OPEN = REMEMBERED_NUMBERS / 3;

    /** The waiting queries can arrive as one burst, of which the peer accepts 512 by default. */
    private static final int MAX_WAITING = 256;

    /** A query may pause for its timeout divided by this number. */
    private static final int TIMEOUT_DIVISOR = 8;

    private final Set<OutboundQuery> unconfirmed = new LinkedHashSet<>();
    private final Set<OutboundQuery> inProgress = new LinkedHashSet<>();
    private long removedCount;

    /** A handler such as that of a long poll may need nearly the whole timeout, which leaves none for a pause. */
    private boolean hasSlowHandler;

    /** Returns whether a query may be sent now. */
    boolean admits(final OutboundQuery query, final long nowNs) {
        if (!isReached()) {
            return true;
        }
        final OutboundQuery oldest = oldest();
        // While its handler runs, a short query is confirmed only in reply to a copy.
        final boolean isReceiptExpected = oldest.isLong || oldest.copies > 0;
        return !isReceiptExpected
                || hasSlowHandler
                || unconfirmed.size() + inProgress.size() > MAX_OPEN
                || query.peer.queuedCount > MAX_WAITING
                || nowNs - Math.min(oldest.firstSentNs, query.endNs - query.request.limitNs) >= maxPauseNs(query);
    }

    /** Returns whether the next query would be the first that can make the peer refuse the oldest one. */
    boolean isReached() {
        // The peer forgets numbers in their order of arrival, so earlier queries count if they were still in flight.
        return !unconfirmed.isEmpty()
                && removedCount - oldest().removedBefore + unconfirmed.size() - 1 == REMEMBERED_NUMBERS;
    }

    private OutboundQuery oldest() {
        return unconfirmed.iterator().next();
    }

    private static long maxPauseNs(final OutboundQuery query) {
        return query.request.limitNs / TIMEOUT_DIVISOR;
    }

    void onSent(final OutboundQuery query) {
        query.removedBefore = removedCount;
        unconfirmed.add(query);
    }

    /** Handles the receipt of a query or of a poll for it. */
    void onInProgress(final OutboundQuery query, final long nowNs) {
        if (unconfirmed.remove(query)) {
            removedCount++;
            inProgress.add(query);
        } else if (inProgress.contains(query)) {
            hasSlowHandler |= nowNs - query.firstSentNs > maxPauseNs(query);
        }
    }

    void onClosed(final OutboundQuery query) {
        inProgress.remove(query);
        if (unconfirmed.remove(query)) {
            removedCount++;
        }
    }
}
