package io.gossip.core.join;

import io.gossip.ContactState;
import io.gossip.NodeAddress;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.probe.AddressValidator;
import io.gossip.core.task.TimedTask;
import java.util.function.BiConsumer;

/** Tracks whether a starting node has learned who the members are. Protocol thread only. */
public final class JoinProgress implements BiConsumer<NodeAddress, ContactState> {
    private final MemberTable table;
    private final Joiner joiner;
    private final AddressValidator validator;
    private boolean hasTable;
    private boolean isComplete;
    private boolean hasSeed;
    private boolean areSeedsUnresolved;

    /** How far the join has come. */
    public enum Stage {
        /** The node is not running, or its failure domain is inactive. */
        OFFLINE,
        /** The node has no peer, and no seed other than itself. */
        ALONE,
        /** No seed has admitted the node yet. */
        CONTACTING,
        /** The node has met a peer, but does not know all of that peer's members yet. */
        LEARNING,
        /** The node knows the members that one of its peers knew. */
        COMPLETE
    }

    public JoinProgress(final MemberTable table, final Joiner joiner, final AddressValidator validator) {
        this.table = table;
        this.joiner = joiner;
        this.validator = validator;
    }

    /** Notes that a peer has sent its whole member table, or has reported the same members as this node. */
    public void onTable() {
        hasTable = true;
    }

    /** Sets whether the node has seeds whose addresses it does not know. They count like seeds that do not answer. */
    public void seedsUnresolved(final boolean areUnresolved) {
        areSeedsUnresolved = areUnresolved;
    }

    /** Returns whether the node has seeds other than itself and its stored peers. */
    public boolean hasSeeds() {
        return areSeedsUnresolved || joiner.hasSeeds();
    }

    /** Returns whether the table of a peer has arrived. */
    public boolean hasTable() {
        return hasTable;
    }

    /** Returns the current stage. {@link Stage#COMPLETE} is final. */
    public Stage stage() {
        // The members of a table that arrives late are added only when they have answered a ping.
        if (!isComplete && hasTable && validator.deadlineNs() == TimedTask.NEVER) {
            joiner.onJoinComplete();
            isComplete = true;
        }
        if (isComplete) {
            return Stage.COMPLETE;
        }
        if (hasTable || !table.peers().isEmpty()) {
            return Stage.LEARNING;
        }
        hasSeed = areSeedsUnresolved;
        joiner.forEachWanted(this);
        return hasSeed ? Stage.CONTACTING : Stage.ALONE;
    }

    @Override
    public void accept(final NodeAddress seed, final ContactState state) {
        hasSeed |= state != ContactState.SELF;
    }
}
