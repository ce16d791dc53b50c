package io.gossip.core.messenger.unicast.server;

import io.gossip.core.messenger.unicast.channel.BacklogGrowth;
import io.gossip.core.messenger.unicast.channel.UnicastContext;

/**
 * Decides when the rate warnings of a requester are ignored. A warning holds responses to the default rate, which slows a caller that
 * waits for them. Any other caller keeps its rate, and its held responses would expire or overflow the cache. Protocol thread only.
 */
final class WarningOverride {
    /**
     * Rate warnings are ignored once the held responses need seven eighths of the timeout plus this time at the default rate. If the cache has room,
     * workers may fill three quarters, and further responses pile up while the slow recipient takes this node's place in the quorum.
     */
    private static final long BACKLOG_MARGIN_NS = 312_500_000;

    /** With fewer round trips left, growth is seen too late: {@link BacklogGrowth} needs three, and a response is held for half of its time. */
    private static final int MIN_ROUND_TRIPS = 6;

    private final ResponseCache cache;
    private final UnicastContext context;

    WarningOverride(final ResponseCache cache, final UnicastContext context) {
        this.cache = cache;
        this.context = context;
    }

    /** Checks the length of the backlog, after a response has been added to the cache. */
    void onCached(final InboundQuery query, final long nowNs) {
        if (isBacklogged(query, nowNs)) {
            overrideWarnings(query, nowNs);
        }
    }

    /** Checks the growth of the backlog, after a response has been submitted to the send queue. */
    void onSubmitted(final InboundQuery query, final long nowNs) {
        final BacklogGrowth flow = query.growthOrNull();
        if (flow != null
                && cache.warnedBytes() > 0
                && (mayOverflow(query, flow, nowNs) || cannotAwaitGrowth(query, flow, nowNs))) {
            overrideWarnings(query, nowNs);
        }
    }

    /**
     * Returns whether the backlog of the held responses grows so fast that it would overflow the cache without credit. A backlog that the
     * default rate drains in half of the timeout stays held, because it may belong to workers that start one after another.
     */
    private boolean mayOverflow(final InboundQuery query, final BacklogGrowth flow, final long nowNs) {
        final long backlog = cache.unsentBytes();
        final long growth = flow.predict(backlog, context.link(query.peer.hash).baseRoundTripNs(), nowNs);
        return growth > 0
                && !cache.hasRoomBesideUnsent(growth)
                && backlog > cache.lengthSentIn((query.endNs - nowNs) / 2);
    }

    /**
     * Returns whether other flows leave no time to measure the growth of a long backlog. That is so if they share the default rate while
     * the query expires within a few round trips, or if they fill most of the cache and leave no room for this backlog to grow by half.
     * The backlog is then released although it may belong to workers.
     */
    private boolean cannotAwaitGrowth(final InboundQuery query, final BacklogGrowth flow, final long nowNs) {
        final long leftNs = query.endNs - nowNs;
        final long others = cache.unsentBytes() - flow.length();
        final boolean lacksTime = others > 0
                && leftNs < MIN_ROUND_TRIPS * context.link(query.peer.hash).baseRoundTripNs();
        final boolean lacksRoom =
                others > context.limits.queueBytes() / 2 && !cache.hasRoomBesideUnsent(flow.length() / 2);
        return (lacksTime || lacksRoom)
                && query.letter.hasRateWarning()
                && !cache.canDeliver(cache.unsentCount(), leftNs / 2);
    }

    /**
     * Returns whether the next response would evict an unsent one, or whether the held ones are more than workers can wait for. If lengths
     * differ, the first test would come too late, so each unsent response is also assumed to be as long as the last one.
     */
    private boolean isBacklogged(final InboundQuery query, final long nowNs) {
        final long limitNs = (query.endNs - nowNs) / 8 * 7 + BACKLOG_MARGIN_NS;
        final boolean isLong = cache.warnedBytes() > cache.lengthSentIn(limitNs) || !cache.mayFit(cache.unsentCount());
        return !cache.hasRoomBesideUnsent(query.reply.value().length) || (query.letter.hasRateWarning() && isLong);
    }

    /** A response without a warning only releases the held ones, behind which it waits. */
    private static void overrideWarnings(final InboundQuery query, final long nowNs) {
        final long untilNs = query.letter.hasRateWarning() ? query.endNs : nowNs;
        query.asker.ignoresWarningsUntilNs = Math.max(query.asker.ignoresWarningsUntilNs, untilNs);
    }
}
