package io.gossip.core.view;

import io.gossip.MembershipMode;
import io.gossip.NodeConfig;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import java.util.function.IntSupplier;

/**
 * Counts the nodes of which this node must reach a majority to rule out that it is cut off: the present members, and the failed ones
 * that still belong to the cluster. Protocol thread only.
 */
public final class ClusterSize implements IntSupplier {
    private final NodeConfig config;
    private final MemberTable table;
    private final Snapshots snapshots;

    /** Creates a count that follows the table and the declaration. */
    public ClusterSize(final NodeConfig config, final MemberTable table, final Snapshots snapshots) {
        this.config = config;
        this.table = table;
        this.snapshots = snapshots;
    }

    @Override
    public int getAsInt() {
        if (config.membershipMode() == MembershipMode.OPEN) {
            // Discounted failures belong to the cluster until enough members have replaced them.
            final int withAllFailed = table.presentCount() + table.failed().size();
            return Math.max(table.countedSize(), Math.min(config.expectedMembers(), withAllFailed));
        }
        final Declaration declaration = snapshots.declaration();
        int size = table.presentCount();
        for (final Member member : table.failed()) {
            size += declaration.nodes().containsKey(member.id()) ? 1 : 0;
        }
        return size;
    }
}
