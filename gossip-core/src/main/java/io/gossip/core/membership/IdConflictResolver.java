package io.gossip.core.membership;

import io.gossip.Generation;
import io.gossip.NodeAddress;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import java.util.function.Supplier;

/**
 * Which of two processes with one id gives way. Each would outbid the other's life for ever, and everybody else would see a member that
 * changes all the time. Who has just started leaves the name to who had it; of two that had it, in clusters that met, the one
 * with the smaller address keeps it. Whoever gives way takes the name when the other is gone. Protocol thread only.
 */
final class IdConflictResolver {
    /** Outbids from which on one that has just started gives way. */
    private static final int NEWCOMERS_FIGHTS = 3;
    /** The same for one that had the name. */
    private static final int FIGHTS = 6;
    /** Probe intervals after its start for which a node is new. */
    private static final int NEW_INTERVALS = 20;
    /** Probe intervals without a word of the other after which it is taken for gone. */
    private static final int SILENCE_INTERVALS = 120;

    private final Supplier<NodeAddress> own;
    private final long intervalNs;
    private final long newUntilNs;
    private Generation life = Generation.NONE;
    private NodeAddress place;
    private long heardNs;
    private boolean isNewcomer;
    private boolean isGivingWay;

    /**
     * @param own present address of this node
     * @param intervalNs probe interval
     * @param startNs when it started
     */
    IdConflictResolver(final Supplier<NodeAddress> own, final long intervalNs, final long startNs) {
        this.own = own;
        this.intervalNs = intervalNs;
        this.newUntilNs = startNs + NEW_INTERVALS * intervalNs;
    }

    /** Somebody says this of a node with this one's id. */
    void onClaim(final MemberClaim claim, final long nowNs) {
        final Generation claimed = claim.incarnation().generation();
        final boolean isAlive = claim.state() == MemberState.ALIVE || claim.state() == MemberState.SUSPECT;
        if (isAlive && !claim.address().equals(own.get())) {
            if (place == null) {
                isNewcomer = nowNs < newUntilNs;
            }
            life = claimed.compareTo(life) > 0 ? claimed : life;
            place = claim.address();
            heardNs = nowNs;
        } else if (!isAlive && claimed.compareTo(life) >= 0) {
            place = null;
            isGivingWay = false;
        }
    }

    /** This node has outbid others so often in a short time. */
    void onFight(final int outbids, final long nowNs) {
        if (isAround(nowNs)) {
            isGivingWay = isNewcomer
                    ? outbids >= NEWCOMERS_FIGHTS
                    : outbids >= FIGHTS && own.get().compareTo(place) > 0;
        }
    }

    /** @return whether this node leaves the name to the other as long as that lives */
    boolean isGivingWay(final long nowNs) {
        return isGivingWay && isAround(nowNs);
    }

    /** @return whether a life is the other's, and not to be outbid */
    boolean givesWayTo(final Generation claimed, final long nowNs) {
        return isGivingWay(nowNs) && claimed.compareTo(life) <= 0;
    }

    private boolean isAround(final long nowNs) {
        return place != null && nowNs - heardNs <= SILENCE_INTERVALS * intervalNs;
    }
}
