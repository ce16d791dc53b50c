package io.gossip.core.view;

import io.gossip.MembershipMode;
import io.gossip.NodeConfig;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Counts a node's members to determine whether any declared or expected member is missing. */
public final class Census implements BiConsumer<NodeId, NodeStatus> {
    private final boolean isManaged;
    private final int expected;
    private int all;
    private int up;

    private Census(final NodeConfig config) {
        this.isManaged = config.membershipMode() == MembershipMode.MANAGED;
        this.expected = config.expectedMembers();
    }

    /** Counts the members that a method such as {@link Snapshots#forEachStatus} visits. */
    public static Census take(final NodeConfig config, final Consumer<BiConsumer<NodeId, NodeStatus>> statuses) {
        final Census census = new Census(config);
        statuses.accept(census);
        return census;
    }

    @Override
    public void accept(final NodeId node, final NodeStatus status) {
        all++;
        up += status.countsAsUp() ? 1 : 0;
    }

    /** Returns whether members are missing. Without an expected size, that is the case while the node is alone. */
    public boolean isAnybodyMissing() {
        return isManaged ? up < all : up < (expected == 0 ? 2 : expected);
    }

    /** Returns whether all members are up, or false if the expected size is unknown. */
    public boolean isComplete() {
        return !isAnybodyMissing() && (isManaged || expected > 0);
    }
}
