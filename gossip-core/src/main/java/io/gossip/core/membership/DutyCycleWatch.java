package io.gossip.core.membership;

import io.gossip.core.counters.NodeCounters;

/**
 * Notices that this node ran later than it wanted to: a garbage collection, a frozen process, a machine with too much to do.
 * It is measured as the time of a cycle minus the time that the last one promised to be back at, so it needs no clock. Input
 * that could not be read to its end for a while counts likewise: what is read last has waited that long. Both raise the local
 * health score. Protocol thread only; allocates nothing.
 */
public final class DutyCycleWatch {
    private static final long NEVER = Long.MAX_VALUE;

    private final LocalHealth health;
    private final NodeCounters counters;
    private final long toleranceNs;
    private long cycleNs = Long.MIN_VALUE;
    private long promisedNs = NEVER;
    private long behindSinceNs = NEVER;

    /**
     * @param health what is told
     * @param counters where stalls are counted
     * @param toleranceNs lateness that is no stall: the shortest time that others are given to answer
     */
    public DutyCycleWatch(final LocalHealth health, final NodeCounters counters, final long toleranceNs) {
        this.health = health;
        this.counters = counters;
        this.toleranceNs = toleranceNs;
    }

    /**
     * A cycle begins.
     *
     * @param nowNs the present
     * @return how late it is, when that is a stall, else 0: for so long nobody was listened to
     */
    public long begin(final long nowNs) {
        final long lateNs = promisedNs == NEVER ? 0 : nowNs - promisedNs;
        promisedNs = NEVER;
        cycleNs = nowNs;
        if (lateNs <= toleranceNs) {
            return 0;
        }
        note(lateNs);
        return lateNs;
    }

    /**
     * The cycle has read its packets.
     *
     * @param isMoreWaiting whether it stopped because it may not read more at once
     * @param nowNs the present
     */
    public void onInput(final boolean isMoreWaiting, final long nowNs) {
        if (!isMoreWaiting) {
            behindSinceNs = NEVER;
        } else if (behindSinceNs == NEVER) {
            behindSinceNs = nowNs;
        } else if (nowNs - behindSinceNs > toleranceNs) {
            note(nowNs - behindSinceNs);
            behindSinceNs = nowNs;
        }
    }

    /**
     * The cycle is over.
     *
     * @param nextNs when this node wants to run next, {@link Long#MAX_VALUE} when it need not
     */
    public void end(final long nextNs) {
        // A task can become due with a deadline in the past, but the node was running until this cycle began.
        promisedNs = Math.max(cycleNs, nextNs);
    }

    private void note(final long lateNs) {
        counters.onStalled(lateNs);
        health.onStalled(lateNs / toleranceNs);
    }
}
