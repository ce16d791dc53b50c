package io.gossip.core.flow;

/**
 * Estimates the queueing delay that remains while bulk transfers yield, and derives the delay that one message may add to it.
 *
 * <p>Many transfers can share a link without knowing of each other. If each took a share of the queue that the others cause, that queue
 * would grow until it overflows. The estimate therefore rises only after a period without a share, and any growth of the queue since then
 * reduces the share. Not thread-safe.
 */
final class StandingQueue {
    private static final long PERIOD_NS = 1_000_000_000L;

    /** A message may lengthen the queue by one part in this many. */
    private static final int SHARE = 3;

    /** A queue that has grown by one part in this many for a whole period is measured again. */
    private static final int MAX_GROWTH = 4;

    private long previousNs;

    /** The lesser of the last two samples, so that a single late packet does not count. */
    private long currentNs;

    /** The least delay since the last measurement began, or 0 until its first period has ended. */
    private long standingNs;

    private long periodMinNs;
    private long periodEndNs = Long.MIN_VALUE;

    /** Adds the time that a packet has waited behind other traffic. */
    void add(final long queueNs, final long nowNs) {
        currentNs = Math.min(previousNs, queueNs);
        previousNs = queueNs;
        standingNs = Math.min(standingNs, queueNs);
        periodMinNs = Math.min(periodMinNs, queueNs);
        if (nowNs >= periodEndNs) {
            if (standingNs == 0) {
                standingNs = periodMinNs;
            } else if (periodMinNs > standingNs + standingNs / MAX_GROWTH) {
                standingNs = 0;
            }
            periodMinNs = queueNs;
            periodEndNs = nowNs + PERIOD_NS;
        }
    }

    /** Returns the delay that a message may add. The queue up to the delay target does not count, because transfers maintain that much. */
    long shareNs(final long targetNs) {
        final long growthNs = Math.max(0, currentNs - standingNs);
        return Math.max(0, standingNs - targetNs - growthNs) / SHARE;
    }

    void reset() {
        standingNs = 0;
        periodMinNs = 0;
        periodEndNs = Long.MIN_VALUE;
    }
}
