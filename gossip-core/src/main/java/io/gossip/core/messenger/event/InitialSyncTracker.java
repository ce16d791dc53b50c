package io.gossip.core.messenger.event;

/**
 * Tracks whether a starting node has met the members that existed before it joined, whose records may hold earlier events. The
 * synchronisation is over when a peer has the same state, or 15 rounds after the first peer joined. Protocol thread only.
 */
public final class InitialSyncTracker {
    private static final int MAX_TICKS = 15;
    private static final long NOT_STARTED = Long.MAX_VALUE;

    private final long tickNs;
    private long endNs = NOT_STARTED;
    private boolean isOver;

    public InitialSyncTracker(final long tickNs) {
        this.tickNs = tickNs;
    }

    /** Notes that a peer has joined. */
    public void onMember(final long nowNs) {
        if (endNs == NOT_STARTED) {
            endNs = nowNs + MAX_TICKS * tickNs;
        }
    }

    /** Notes that a peer has exactly the same state as this node. */
    public void onAgreement() {
        isOver = true;
    }

    public boolean isOver(final long nowNs) {
        isOver |= nowNs >= endNs;
        return isOver;
    }
}
