package io.gossip.core.join;

/** Detects that this node is learning of many new members in a short time, as when a large cluster starts. Protocol thread only. */
public final class MassJoinDetector {
    /** More than the membership updates of one packet. A cluster that is smaller than this never has a mass join. */
    private static final int MIN_JOINS = 32;

    private static final int WINDOW_TICKS = 10;

    private final long windowNs;
    private long windowEndNs = Long.MIN_VALUE;
    private long activeUntilNs = Long.MIN_VALUE;
    private int joins;

    /**
     * Creates a detector that has seen no join.
     *
     * @param tickNs the length of a gossip round
     */
    public MassJoinDetector(final long tickNs) {
        windowNs = WINDOW_TICKS * tickNs;
    }

    /** Counts a member that was unknown until now. */
    public void onNewMember(final long nowNs) {
        if (nowNs >= windowEndNs) {
            windowEndNs = nowNs + windowNs;
            joins = 0;
        }
        if (++joins >= MIN_JOINS) {
            activeUntilNs = nowNs + windowNs;
        }
    }

    /** {@return whether a mass join is under way, or has only just ended} */
    public boolean isActive(final long nowNs) {
        return nowNs < activeUntilNs;
    }
}
