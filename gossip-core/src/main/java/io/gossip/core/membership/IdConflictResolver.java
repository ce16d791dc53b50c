package io.gossip.core.membership;

import io.gossip.Generation;
import io.gossip.NodeAddress;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import java.util.function.Supplier;

/**
 * Decides which of two processes with the same node id yields. Otherwise each would keep superseding the other's generation. A newly
 * started process yields to an established one. Of two established processes, the one with the smaller address wins. The process
 * that yields takes the id back when its rival is gone. Protocol thread only.
 */
final class IdConflictResolver {
    /** Number of outbids after which a newly started process yields. */
    private static final int NEWCOMER_OUTBIDS = 3;
    /** Number of outbids after which an established process may yield. */
    private static final int ESTABLISHED_OUTBIDS = 6;
    /** Probe intervals after its start for which a node is new. */
    private static final int NEW_INTERVALS = 20;
    /** Probe intervals without an update about the rival, after which it is considered gone. */
    private static final int SILENCE_INTERVALS = 120;

    private final Supplier<NodeAddress> own;
    private final long intervalNs;
    private final long newUntilNs;
    private Generation rivalGeneration = Generation.NONE;
    private NodeAddress rivalAddress;
    private long rivalSeenNs;
    private boolean isNewcomer;
    private boolean isGivingWay;

    /**
     * Creates a resolver.
     *
     * @param own supplies this node's current address
     * @param intervalNs the probe interval
     * @param startNs when this node started
     */
    IdConflictResolver(final Supplier<NodeAddress> own, final long intervalNs, final long startNs) {
        this.own = own;
        this.intervalNs = intervalNs;
        this.newUntilNs = startNs + NEW_INTERVALS * intervalNs;
    }

    /** Handles a membership update that carries this node's id. */
    void onClaim(final MemberClaim claim, final long nowNs) {
        final Generation claimed = claim.incarnation().generation();
        final boolean isAlive = claim.state() == MemberState.ALIVE || claim.state() == MemberState.SUSPECT;
        if (isAlive && !claim.address().equals(own.get())) {
            if (rivalAddress == null) {
                isNewcomer = nowNs < newUntilNs;
            }
            rivalGeneration = claimed.compareTo(rivalGeneration) > 0 ? claimed : rivalGeneration;
            rivalAddress = claim.address();
            rivalSeenNs = nowNs;
        } else if (!isAlive && claimed.compareTo(rivalGeneration) >= 0) {
            rivalAddress = null;
            isGivingWay = false;
        }
    }

    /** Decides whether to yield, given the number of this node's recent outbids. */
    void onFight(final int outbids, final long nowNs) {
        if (isRivalAlive(nowNs)) {
            isGivingWay = isNewcomer
                    ? outbids >= NEWCOMER_OUTBIDS
                    : outbids >= ESTABLISHED_OUTBIDS && own.get().compareTo(rivalAddress) > 0;
        }
    }

    /** Returns whether this node currently yields to a live rival. */
    boolean isGivingWay(final long nowNs) {
        return isGivingWay && isRivalAlive(nowNs);
    }

    /** Returns whether this node yields to the claimed generation instead of outbidding it. */
    boolean givesWayTo(final Generation claimed, final long nowNs) {
        return isGivingWay(nowNs) && claimed.compareTo(rivalGeneration) <= 0;
    }

    private boolean isRivalAlive(final long nowNs) {
        return rivalAddress != null && nowNs - rivalSeenNs <= SILENCE_INTERVALS * intervalNs;
    }
}
