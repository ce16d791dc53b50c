package io.gossip.core.view;

import io.gossip.MembershipMode;
import io.gossip.NodeConfig;
import io.gossip.NodeId;
import io.gossip.NodeUpdate;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** The peers whose answers renew this node's quorum, according to the current declaration. Protocol thread only. */
final class QuorumPeers {
    private final NodeId self;
    private final boolean isManaged;
    private final MemberTable table;
    private final Snapshots snapshots;

    /** The other declared quorum members, except those on standby. */
    private final List<NodeId> active = new ArrayList<>();

    private long declarationNumber = -1;
    private int cursor;

    QuorumPeers(final NodeConfig config, final MemberTable table, final Snapshots snapshots) {
        this.self = config.nodeId();
        this.isManaged = config.membershipMode() == MembershipMode.MANAGED;
        this.table = table;
        this.snapshots = snapshots;
    }

    /** Every peer qualifies while no other quorum member could answer, so that promoting the first one does not interrupt the quorum. */
    boolean contains(final Member peer) {
        if (!isManaged) {
            return true;
        }
        final NodeUpdate declared = snapshots.declaration().nodes().get(peer.id());
        return (declared != null && declared.quorumMember()) || active().isEmpty();
    }

    /** Returns the present declared quorum members in turn, or null if there is none. */
    Member nextOrNull() {
        final List<NodeId> ids = isManaged ? active() : List.of();
        for (int left = ids.size(); left > 0; left--) {
            cursor = (cursor + 1) % ids.size();
            final Member member = table.find(ids.get(cursor));
            if (member != null && member.isPresent()) {
                return member;
            }
        }
        return null;
    }

    private List<NodeId> active() {
        final Declaration declaration = snapshots.declaration();
        if (declaration.number() != declarationNumber) {
            active.clear();
            active.addAll(snapshots.rule().countedMembers(declaration));
            active.remove(self);
            // Members that fail together tend to have adjacent ids, and must not all be asked in a row.
            Collections.shuffle(active, new Random(self.value().hashCode()));
            declarationNumber = declaration.number();
        }
        return active;
    }
}
