package io.gossip.core.spread;

import io.gossip.core.membership.LinkTracker;
import io.gossip.core.membership.RoundTripEstimator;

/**
 * How long near members take to answer a share, late answers included. Their way is short, so that shows how busy this machine and theirs
 * are. Protocol thread only.
 */
final class NearDelay {
    /** After so long without an answer of a near member, machines no longer count as busy. */
    static final long LASTS_NS = 5_000_000_000L;

    private final RoundTripEstimator roundTrips = new RoundTripEstimator();
    private long answeredNs;

    /** A near member has answered. */
    void onAnswered(final long roundTripNs, final long nowNs) {
        roundTrips.add(roundTripNs);
        answeredNs = nowNs;
    }

    /** @return whether near members take as long as far ones: a late answer then says nothing of the way */
    boolean isBusy(final long nowNs) {
        return roundTrips.meanNs() >= LinkTracker.FAR_NS && nowNs - answeredNs < LASTS_NS;
    }

    /** @return how long to wait for a near member; the floor until one has answered */
    long timeoutNs(final long floorNs, final long ceilingNs) {
        return roundTrips.isKnown() ? roundTrips.timeoutNs(floorNs, ceilingNs) : floorNs;
    }
}
