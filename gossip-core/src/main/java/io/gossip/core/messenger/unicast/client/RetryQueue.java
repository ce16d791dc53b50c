package io.gossip.core.messenger.unicast.client;

import io.gossip.core.task.TimedTask;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Limits the total rate of retries to one member, for queries that usually end without a retry of their own. If each query of a backlog
 * retried on its own schedule, the retries would fill the link that must drain it. Queries retry in the order in which they became due,
 * and the timer of the first one serves the queue. Protocol thread only.
 */
final class RetryQueue {
    private static final long INTERVAL_NS = 20_000_000;
    private static final int BURST = 32;

    /** A restart or an overflow takes many responses at once, so the retries double in each round trip while they are all refused. */
    private static final int RETRIES_PER_LOSS = 2;

    private final Set<OutboundQuery> due = new LinkedHashSet<>();
    private long nextNs = Long.MIN_VALUE;

    /** The retries that lost responses have earned beyond the rate. */
    private int extraRetries;

    /** Returns whether a query that is due may retry now. If not, its timer expires again when it may. */
    @SuppressWarnings("ReferenceEquality") // queries have identity
    boolean tryAdmit(final OutboundQuery query, final long nowNs) {
        due.add(query);
        final boolean isFirst = first() == query;
        if (!isFirst || (extraRetries == 0 && nextNs > nowNs)) {
            query.context.schedule(query, isFirst ? nextNs : TimedTask.NEVER);
            return false;
        }
        if (extraRetries > 0) {
            extraRetries--;
        } else {
            nextNs = Math.max(nextNs, nowNs - BURST * INTERVAL_NS) + INTERVAL_NS;
        }
        remove(query);
        return true;
    }

    /** Returns one of the waiting queries or the admitted one, at random. */
    OutboundQuery drawWaitingOr(final OutboundQuery admitted) {
        final int index = due.isEmpty() ? 0 : admitted.context.protocol.random().nextInt(due.size() + 1);
        return due.stream().skip(index).findFirst().orElse(admitted);
    }

    /** Handles the reply that the member has restarted, or has dropped a response. */
    void onResponseLost() {
        extraRetries += RETRIES_PER_LOSS;
        scheduleFirst();
    }

    void remove(final OutboundQuery query) {
        if (due.remove(query)) {
            scheduleFirst();
        }
    }

    private void scheduleFirst() {
        extraRetries = Math.min(extraRetries, due.size());
        if (!due.isEmpty()) {
            final OutboundQuery first = first();
            first.context.schedule(first, extraRetries > 0 ? first.context.nowNs() : nextNs);
        }
    }

    private OutboundQuery first() {
        return due.iterator().next();
    }
}
