package io.gossip.core.flow;

import io.gossip.core.membership.LinkTracker;

/**
 * Estimates the delay in queues from the late answers of all peers. A queue delays one answer after another, whereas the answers of a
 * paused process arrive together. Only a late answer that follows another one at a distance therefore counts. Not thread-safe.
 */
final class SustainedDelay {
    /** Two late answers show a queue if they arrive at least this far apart. */
    private static final long MIN_GAP_NS = 100_000_000L;

    /** Late answers that are further apart may have separate causes. Unanswered pings are repeated much sooner. */
    private static final long MAX_GAP_NS = 2_000_000_000L;

    /** A node may probe no member behind the queue for several seconds. */
    private static final long HALF_LIFE_NS = 8_000_000_000L;

    private long peakDelayNs;
    private long peakNs;
    /** When the delay last became significant. */
    private long sinceNs;

    // The first and the last of a series of late answers.
    private long firstLateNs = Long.MIN_VALUE;
    private long lastLateNs = Long.MIN_VALUE;
    private long lastDelayNs;

    /**
     * Adds the answer that the link has just recorded. A timely one from a peer that was in the queue shows that the queue has drained.
     *
     * @param previousDelayNs the delay of that peer's previous answer
     */
    void onAnswer(final LinkTracker link, final long previousDelayNs, final long nowNs) {
        final long currentNs = currentNs(nowNs);
        final long delayNs = link.latestDelayNs();
        if (!link.isDelayed()) {
            peakDelayNs = previousDelayNs >= Math.max(LinkTracker.LATE_NS, currentNs / 2) ? 0 : peakDelayNs;
        } else if (nowNs >= lastLateNs + MIN_GAP_NS) {
            // A queue keeps the order of pings, so an answer that has been overtaken waited for another reason.
            if (nowNs >= lastLateNs + MAX_GAP_NS || delayNs - lastDelayNs > nowNs - lastLateNs) {
                firstLateNs = nowNs;
            } else if (delayNs > currentNs / 2) {
                // The next halving would take the estimate below this answer, so the decay starts again.
                sinceNs = currentNs < LinkTracker.LATE_NS ? nowNs : sinceNs;
                peakDelayNs = Math.max(delayNs, currentNs);
                peakNs = nowNs;
            }
            lastLateNs = nowNs;
            lastDelayNs = delayNs;
        }
    }

    /** Returns whether the peer's last answer was late, or its path is in doubt and it has not answered since the delay began. */
    boolean mayAffect(final LinkTracker link) {
        return link.isDelayed() || (isPathInDoubt(link) && !link.hasAnsweredSince(sinceNs));
    }

    private static boolean isPathInDoubt(final LinkTracker link) {
        return !link.isNear() && !link.isZoneOnTime();
    }

    /** Returns until when a second late answer may show a queue, if the first one has arrived since the given time. */
    long undecidedUntilNs(final LinkTracker link, final long fromNs) {
        return firstLateNs >= fromNs && (link.isDelayed() || isPathInDoubt(link)) ? firstLateNs + MAX_GAP_NS : fromNs;
    }

    /** Returns the highest recent delay, which decays exponentially. */
    long currentNs(final long nowNs) {
        return peakDelayNs >> Math.min(Long.SIZE - 1, (nowNs - peakNs) / HALF_LIFE_NS);
    }
}
