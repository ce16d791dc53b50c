package io.gossip.core.shell.events;

import io.gossip.ClusterView;
import io.gossip.GossipEvent;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the parts of a subscription's snapshot that no event would correct. The protocol reports differences from its own last report,
 * whereas a subscription reads the view at any time. That view may show a declaration that is replaced before the protocol sees it.
 *
 * <p>Guarded by the lock of the {@link EventQueue}, except for {@link #snapshot} and {@link #areStatusesChecked}.
 */
final class SnapshotCheck {
    /** The view that the subscription has read, or null until then. */
    volatile ClusterView snapshot;

    /** Whether only the quorum remains to be checked. Protocol thread only. */
    boolean areStatusesChecked;

    private final Set<NodeId> reportedNodes = new HashSet<>();
    private boolean isQuorumReported;
    private boolean isReplaced;

    /** Notes an event that the listener receives after the snapshot. */
    void onEvent(final GossipEvent event) {
        if (event instanceof GossipEvent.PeerStatusChanged || event instanceof GossipEvent.SelfStatusChanged) {
            reportedNodes.add(event.node());
        }
        isQuorumReported |= event instanceof GossipEvent.QuorumChanged;
        isReplaced |= event instanceof GossipEvent.Snapshot;
    }

    /** Returns the missing events between the snapshot and a view that the protocol has reported, with or without its quorum. */
    List<GossipEvent> corrections(final ClusterView view, final boolean includesQuorum) {
        final List<GossipEvent> events = new ArrayList<>();
        if (isReplaced) {
            return events;
        }
        final Set<NodeId> nodes = new TreeSet<>(snapshot.members().keySet());
        nodes.addAll(view.members().keySet());
        for (final NodeId node : nodes) {
            final NodeStatus before = status(snapshot, node);
            final NodeStatus after = status(view, node);
            if (before != after && !reportedNodes.contains(node)) {
                events.add(
                        node.equals(view.self())
                                ? new GossipEvent.SelfStatusChanged(node, before, after)
                                : new GossipEvent.PeerStatusChanged(node, before, after));
            }
        }
        if (includesQuorum
                && !isQuorumReported
                && snapshot.quorum().inQuorum() != view.quorum().inQuorum()) {
            events.add(new GossipEvent.QuorumChanged(view.self(), view.quorum()));
        }
        return events;
    }

    private static NodeStatus status(final ClusterView view, final NodeId node) {
        final ClusterView.Member member = view.members().get(node);
        return member == null ? NodeStatus.INVALID : member.status();
    }
}
