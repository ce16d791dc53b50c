package io.gossip.core.membership;

import io.gossip.Incarnation;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.PeerLink;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;

/**
 * What is held of one member at one moment, for any thread. Each change of the member makes another one, so that publishing
 * a table costs references only. Nothing in it changes but when it was heard of last, for as long as it is the latest.
 * A simulation holds one for each pair of nodes.
 */
public final class MemberSnapshot {
    /** The {@link #turn} of a member that is not known. */
    public static final int NO_TURN = 0;

    private static final long NOT_YET = 0;

    private final NodeId id;
    private final Incarnation incarnation;
    private final NodeAddress address;
    private final Standing standing;
    private final int turn;
    private volatile long heardMs;
    private volatile long sinceMs;

    private MemberSnapshot(
            final NodeId id,
            final Incarnation incarnation,
            final NodeAddress address,
            final Standing standing,
            final int turn) {
        this.id = id;
        this.incarnation = incarnation;
        this.address = address;
        this.standing = standing;
        this.turn = turn;
    }

    /**
     * @param claim who, where and in which incarnation
     * @param state in which state
     * @param turn number of its first turn
     * @return the first one of a member
     */
    public static MemberSnapshot first(final MemberClaim claim, final MemberState state, final int turn) {
        final Standing standing =
                Standing.of(state, NodeStatus.INVALID, Standing.UNHEARD, false, false, PeerLink.UNKNOWN);
        return new MemberSnapshot(claim.id(), claim.incarnation(), claim.address(), standing, turn);
    }

    private MemberSnapshot at(final long ofHeardMs, final long ofSinceMs) {
        heardMs = ofHeardMs;
        sinceMs = ofSinceMs;
        return this;
    }

    /** @return the same, with what it says of its own status in messages of that schema version */
    public MemberSnapshot reporting(final NodeStatus status, final int schemaVersion) {
        return standing(
                Standing.of(state(), status, schemaVersion, standing.isWrittenOff(), isFailureUnconfirmed(), link()));
    }

    /** @return the same, reached in another way */
    public MemberSnapshot linkedBy(final PeerLink other) {
        return standing(Standing.of(
                state(), reportedStatus(), schemaVersion(), standing.isWrittenOff(), isFailureUnconfirmed(), other));
    }

    private MemberSnapshot standing(final Standing next) {
        return new MemberSnapshot(id, incarnation, address, next, turn).at(heardMs, sinceMs);
    }

    /** @return what is held of it next; its turn is that number if this is another one */
    MemberSnapshot become(final MemberState next, final Incarnation inc, final NodeAddress where, final int nextTurn) {
        final boolean isThisLife = inc.generation().equals(incarnation.generation());
        final boolean isPresenceSame = isPresent() == next.isPresence();
        final boolean isArrival = !isThisLife || (!isPresenceSame && next.isPresence());
        final boolean isTurn = !isThisLife || (isPresent() ? !isPresenceSame : next != state());
        final Standing nextStanding = Standing.of(
                next,
                isArrival ? NodeStatus.INVALID : reportedStatus(),
                isArrival ? Standing.UNHEARD : schemaVersion(),
                standing.isWrittenOff() && !next.isPresence(),
                isFailureUnconfirmed() && next == MemberState.DEAD,
                where.equals(address) ? link() : PeerLink.UNKNOWN);
        return new MemberSnapshot(id, inc, where, nextStanding, isTurn ? nextTurn : turn)
                .at(heardMs, isPresenceSame ? sinceMs : NOT_YET);
    }

    /** @return who */
    public NodeId id() {
        return id;
    }

    public MemberState state() {
        return standing.state();
    }

    public Incarnation incarnation() {
        return incarnation;
    }

    /** @return where it is reached */
    public NodeAddress address() {
        return address;
    }

    /** @return what it last said of its own status in this life since it came, for display; INVALID: nothing */
    public NodeStatus reportedStatus() {
        return standing.reportedStatus();
    }

    /** @return the version of the messages it sends in this life; -1 until one has come. Later ones than are known here count as the last */
    public int schemaVersion() {
        return standing.schemaVersion();
    }

    /** @return how this node reaches it, for display */
    public PeerLink link() {
        return standing.link();
    }

    /**
     * @return number of the present turn, that is from its coming, failing or leaving to the next of these or to a new life:
     *     whoever keeps it can tell whether the member has turned since. No two turns have the same in one run of a node
     */
    public int turn() {
        return turn;
    }

    /** @return whether it counts as reachable: alive, or under a suspicion not yet confirmed */
    public boolean isPresent() {
        return state().isPresence();
    }

    public boolean isSuspected() {
        return state() == MemberState.SUSPECT;
    }

    public boolean hasLeft() {
        return state() == MemberState.LEFT;
    }

    /** @return whether it counts in open membership, where everybody does who has not left, for a time after failing, too */
    public boolean counts() {
        return !hasLeft() && !standing.isWrittenOff();
    }

    /** @return the same, which does not count until it is back */
    MemberSnapshot writtenOff() {
        return standing(Standing.of(state(), reportedStatus(), schemaVersion(), true, isFailureUnconfirmed(), link()));
    }

    /** Returns whether the member was declared dead although the fault may be in this node's own network. */
    public boolean isFailureUnconfirmed() {
        return standing.isFailureUnconfirmed();
    }

    MemberSnapshot withUnconfirmedFailure(final boolean isUnconfirmed) {
        return standing(Standing.of(
                state(), reportedStatus(), schemaVersion(), standing.isWrittenOff(), isUnconfirmed, link()));
    }

    /** @return when it was heard of last, in epoch milliseconds, for display */
    public long heardMs() {
        return heardMs;
    }

    /** @return when it came or went, in epoch milliseconds, for display */
    public long sinceMs() {
        return sinceMs;
    }

    /** It was heard of. Protocol thread only. */
    public void hear(final long epochMs) {
        heardMs = epochMs;
    }

    /** It has come or gone, unless that was noted. Protocol thread only. */
    public void begin(final long epochMs) {
        if (sinceMs == NOT_YET) {
            sinceMs = epochMs;
        }
    }
}
