package io.gossip.core.messenger.unicast;

import io.gossip.core.wire.Letter;

/** A query or response on its way to a peer. It waits in the {@link SendQueue}, and the {@link Retransmitter} repeats it. Protocol thread only. */
abstract class Delivery extends TimerQueue.Entry {
    final Peer peer;

    /** The requester's deadline. */
    final long endNs;

    // The position in the send queue. The flow is null while the letter is not queued.
    SendQueue.Flow flow;
    Delivery older;
    Delivery newer;
    long queuedNs;

    /** The hash of the member to try first as a relay, or 0. */
    long via;

    boolean isSent;

    /** Whether the letter exceeds a datagram. */
    boolean isLong;

    /** Whether the transport has refused the last direct transmission. */
    boolean isRefused;

    /** Whether a copy has taken a relay that may have removed its session. */
    boolean hasTakenOlderRelay;

    /** Whether the {@link RetryCredit} has paid for the first copy. */
    boolean isFirstCopySpeculative;

    int copies;
    int losses;

    long firstSentNs;
    long directSentNs;
    long lastSentNs;

    /** The least time from the last transmission to the next. */
    long waitNs;

    /** When something that was sent after the last direct transmission was first known to have arrived. */
    long overtakenNs;

    Delivery(final Peer peer, final long endNs) {
        this.peer = peer;
        this.endNs = endNs;
    }

    /** Returns the letter for a transmission at this time. */
    abstract Letter toLetter(long nowNs);

    /** Returns the topic of the query. */
    abstract byte[] topic();

    /** Makes the first transmission, for which the budget has room. */
    abstract void send(long nowNs);

    /** Returns false while the first transmission must wait for the peer. */
    boolean maySend() {
        return true;
    }

    /** Returns whether there is reason to believe that the peer lacked the letter after that time. A missing receipt is such a reason. */
    boolean isMissingAfter(final long timeNs) {
        return true;
    }

    LaneMonitor lane() {
        return peer.lane(isLong);
    }

    /** Returns the time that was left at the first transmission. */
    long timeoutNs() {
        return endNs - firstSentNs;
    }
}
