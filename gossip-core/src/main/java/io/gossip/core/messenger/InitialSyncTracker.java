package io.gossip.core.messenger;

/**
 * Whether a node that has just started knows by now what there was before: then the events of somebody who was unknown to it are news.
 * That is so when another node holds the same, or some time after it met the first. Protocol thread only.
 */
public final class InitialSyncTracker {
    private static final int MAX_TICKS = 15;
    private static final long NOT_STARTED = Long.MAX_VALUE;

    private final long tickNs;
    private long endNs = NOT_STARTED;
    private boolean isOver;

    /** @param tickNs length of a gossip round */
    public InitialSyncTracker(final long tickNs) {
        this.tickNs = tickNs;
    }

    /** Somebody is there. */
    public void onMember(final long nowNs) {
        if (endNs == NOT_STARTED) {
            endNs = nowNs + MAX_TICKS * tickNs;
        }
    }

    /** Somebody holds exactly what this node holds. */
    public void onAgreement() {
        isOver = true;
    }

    /** @return whether it is over */
    public boolean isOver(final long nowNs) {
        isOver |= nowNs >= endNs;
        return isOver;
    }
}
