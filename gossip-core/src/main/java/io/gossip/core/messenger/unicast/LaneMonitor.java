package io.gossip.core.messenger.unicast;

import io.gossip.core.membership.SmoothedRoundTrip;
import io.gossip.core.probe.TimedPing;
import io.gossip.core.task.TimedTask;

/** Records what pings and receipts show about the direct path to a peer, for either short or long letters. Protocol thread only. */
final class LaneMonitor {
    private static final long RECENT_NS = 2_000_000_000;

    private final SmoothedRoundTrip roundTrips = new SmoothedRoundTrip();
    private long lastRoundTripNs;
    private long shortestNs = Long.MAX_VALUE;
    private long measuredNs = Long.MIN_VALUE;
    private long pingedNs = Long.MIN_VALUE;
    private long provenNs = Long.MIN_VALUE;
    private long silentSinceNs = TimedTask.NEVER;

    void onPing(final long nowNs) {
        pingedNs = nowNs;
        silentSinceNs = Math.min(silentSinceNs, nowNs);
    }

    /** Notes that a ping or letter has arrived. Even a late one ends the silence, which distinguishes a full path from a cut one. */
    void onArrival(final long sentNs, final long nowNs) {
        provenNs = Math.max(provenNs, sentNs);
        silentSinceNs = pingedNs > provenNs + TimedPing.RESOLUTION_NS ? nowNs : TimedTask.NEVER;
    }

    void onRoundTrip(final long sentNs, final long nowNs) {
        lastRoundTripNs = nowNs - sentNs;
        shortestNs = Math.min(shortestNs, lastRoundTripNs);
        measuredNs = nowNs;
        roundTrips.add(lastRoundTripNs);
    }

    /** Returns the last round trip, or 0 if it is outdated. */
    long recentRoundTripNs(final long nowNs) {
        return nowNs < measuredNs + RECENT_NS ? lastRoundTripNs : 0;
    }

    /** Returns whether recent round trips are clearly longer than the shortest one, and than that of the path itself. */
    boolean isQueueing(final long baseRoundTripNs, final long nowNs) {
        final long emptyNs = Math.max(shortestNs, baseRoundTripNs);
        return nowNs < measuredNs + RECENT_NS
                && Math.max(lastRoundTripNs, roundTrips.meanNs()) - emptyNs
                        > Math.max(Retransmitter.MIN_WAIT_NS, emptyNs / 2);
    }

    /** Returns the time within which a receipt usually arrives, up to a limit, or 0 if that is unknown. */
    long timeoutNs(final long limitNs) {
        return roundTrips.isKnown() ? roundTrips.timeoutNs(0, limitNs) : 0;
    }

    long pingedNs() {
        return pingedNs;
    }

    /** Returns the latest time at which something was sent that is known to have arrived. */
    long provenNs() {
        return provenNs;
    }

    /** Returns since when a ping is unanswered and nothing else has arrived, or {@link TimedTask#NEVER}. */
    long silentSinceNs() {
        return silentSinceNs;
    }

    long silentForNs(final long nowNs) {
        return nowNs - Math.min(nowNs, silentSinceNs);
    }
}
