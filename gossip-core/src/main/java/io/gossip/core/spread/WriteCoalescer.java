package io.gossip.core.spread;

import io.gossip.core.task.TimedTask;

/**
 * Coalesces the local writes of a {@linkplain BroadcastEncoder#isSeries series}: writes that closely follow a batch wait for the next
 * one and share its packets. Batches follow each other more closely in a small cluster, where they are cheap, and less closely as
 * the node approaches its send limit. Protocol thread only.
 */
final class WriteCoalescer {
    /** Even if all members of a small cluster write, each then receives at most 2,500 broadcasts a second. */
    private static final long SPACING_PER_PEER_NS = 400_000;

    /** The spacing in a larger cluster. Much shorter than the time in which 1,000 events a second fill the event buffer. */
    private static final long USUAL_SPACING_NS = 5_000_000;

    /** With longer pauses, {@link RecentVersions} would no longer regard the owner as a frequent writer. */
    private static final long MAX_SPACING_NS = 30_000_000;

    /**
     * Most of a node's traffic is forwarded for other writers, so it cannot drain a queue by writing less. All writers therefore
     * keep this margin, and each judges the load of the others by its own.
     */
    private static final double TARGET_UTILIZATION = 0.7;

    /** The relative excess that is assumed while broadcasts are queued, when the traffic no longer shows the demand. */
    private static final double QUEUEING_EXCESS = 5;

    /** The spacing follows the load within this time, which exceeds the age of a measurement. A longer pause resets it. */
    private static final long REACTION_NS = 300_000_000;

    /** A selector rounds its timeout up to a whole millisecond, so the protocol thread can wake up this much after a deadline. */
    private static final long TIMER_SLACK_NS = 1_000_000;

    private long spacingNs;
    private long sentNs;
    private long stretchedUntilNs = Long.MIN_VALUE;
    private long earliestNs = Long.MIN_VALUE;
    private boolean isOpen;
    private boolean hasWaited;

    /**
     * Notes that a batch was sent, and adapts the spacing.
     *
     * @param peers the number of members that receive it
     * @param utilization the fraction of its send limit that the node uses
     * @param isQueueing whether broadcasts are waiting for flow control
     */
    void onSent(final int peers, final double utilization, final boolean isQueueing, final long nowNs) {
        final long minNs = Math.min(USUAL_SPACING_NS, peers * SPACING_PER_PEER_NS);
        final boolean isStretched = nowNs < stretchedUntilNs;
        final long elapsedNs = isStretched ? nowNs - sentNs : USUAL_SPACING_NS;
        final double excess = isQueueing ? QUEUEING_EXCESS : utilization / TARGET_UTILIZATION - 1;
        final long adaptedNs = (long) ((isStretched ? spacingNs : minNs) * (1 + excess * elapsedNs / REACTION_NS));
        spacingNs = Math.max(minNs, Math.min(MAX_SPACING_NS, adaptedNs));
        sentNs = nowNs;
        // If the spacing were counted from a late wake-up, one delayed batch would delay every later write of a steady
        // series.
        final boolean isLate = hasWaited && !isQueueing && earliestNs < nowNs;
        earliestNs = (isLate ? Math.max(earliestNs, nowNs - TIMER_SLACK_NS) : nowNs) + spacingNs;
        stretchedUntilNs = spacingNs > minNs ? nowNs + REACTION_NS : Long.MIN_VALUE;
    }

    /** Returns whether the node is close to its send limit, or is staying below it only by a longer spacing. */
    boolean isConstrained(final double utilization, final long nowNs) {
        return utilization > TARGET_UTILIZATION || nowNs < stretchedUntilNs;
    }

    /** Lets the next batch leave at once. */
    void hurry() {
        earliestNs = Long.MIN_VALUE;
    }

    /** Returns whether a write should wait for the next batch. */
    boolean isEarly(final long nowNs) {
        return nowNs < earliestNs;
    }

    /** Notes that a write is waiting. */
    void open() {
        isOpen = true;
    }

    /** Notes that no write is waiting any more. */
    void close() {
        hasWaited = isOpen;
        isOpen = false;
    }

    boolean isOpen() {
        return isOpen;
    }

    /** Returns when the waiting writes must be sent. */
    long deadlineNs() {
        return isOpen ? earliestNs : TimedTask.NEVER;
    }
}
