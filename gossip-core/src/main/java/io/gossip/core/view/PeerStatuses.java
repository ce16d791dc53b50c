package io.gossip.core.view;

import io.gossip.ClusterView;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.core.membership.Member;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds out which peers are shown with another status than was told last. Only those are looked at that something happened
 * to: a cycle costs what has changed, not what there is. Protocol thread only.
 */
public final class PeerStatuses {
    /** Hears of a peer whose status is another now. */
    @FunctionalInterface
    public interface Listener {
        /** INVALID stands for not being shown. */
        void onPeerStatus(NodeId peer, NodeStatus before, NodeStatus after);
    }

    /** Finds members by id. */
    @FunctionalInterface
    public interface Members {
        /** @return the member, null when there is none of that id */
        Member find(NodeId id);
    }

    private final NodeId self;
    private final Snapshots snapshots;
    /** The statuses told last of those that are in no table; each member knows its own. */
    private final Map<NodeId, NodeStatus> toldOfOthers = new HashMap<>();

    private final Set<NodeId> touched = new LinkedHashSet<>();
    private Declaration lastDeclaration;
    private Set<NodeId> lastSuspected = Set.of();

    public PeerStatuses(final NodeId self, final Snapshots snapshots) {
        this.self = self;
        this.snapshots = snapshots;
        this.lastDeclaration = snapshots.firstDeclaration();
    }

    /** Something happened to a peer that may change its status. */
    public void touch(final NodeId peer) {
        touched.add(peer);
    }

    /** A member is not in the table any more; it may still be shown. */
    public void onRemoved(final Member member) {
        if (member.toldStatus() != NodeStatus.INVALID) {
            toldOfOthers.put(member.id(), member.toldStatus());
        }
        touch(member.id());
    }

    /**
     * @param peer who
     * @param members those of now
     * @return the status told last, INVALID when it is not shown
     */
    public NodeStatus told(final NodeId peer, final Members members) {
        return told(peer, members.find(peer));
    }

    private NodeStatus told(final NodeId peer, final Member member) {
        final boolean isOfMember = member != null && member.toldStatus() != NodeStatus.INVALID;
        return isOfMember ? member.toldStatus() : toldOfOthers.getOrDefault(peer, NodeStatus.INVALID);
    }

    private void tell(final NodeId peer, final Member member, final NodeStatus status) {
        toldOfOthers.remove(peer);
        if (member != null) {
            member.toldStatus(status);
        } else if (status != NodeStatus.INVALID) {
            toldOfOthers.put(peer, status);
        }
    }

    /** The listener has been given a view, before any member was met: what it shows counts as told. */
    public void onView(final ClusterView view) {
        toldOfOthers.clear();
        touched.clear();
        lastSuspected = snapshots.table().suspected();
        for (final ClusterView.Member member : view.members().values()) {
            if (!member.id().equals(self)) {
                toldOfOthers.put(member.id(), member.status());
                touch(member.id()); // the declaration may have changed since the view
            }
        }
    }

    /**
     * Looks, after all has been published.
     *
     * @param members those of now
     * @param listener hears of each change
     */
    public void report(final Members members, final Listener listener) {
        touchDeclared();
        touchSuspected();
        if (touched.isEmpty()) {
            return; // as nearly always, and without an iterator
        }
        for (final NodeId peer : touched) {
            report(peer, members, listener);
        }
        touched.clear();
    }

    private void report(final NodeId peer, final Members members, final Listener listener) {
        final Member member = members.find(peer);
        final NodeStatus before = told(peer, member);
        final NodeStatus after =
                snapshots.shownStatus(peer, member == null ? null : member.snapshot(), lastDeclaration);
        if (after == before) {
            return;
        }
        tell(peer, member, after);
        listener.onPeerStatus(peer, before, after);
    }

    private void touchDeclared() {
        final Declaration declaration = snapshots.declaration();
        if (declaration == lastDeclaration) {
            return;
        }
        touched.addAll(lastDeclaration.nodes().keySet());
        touched.addAll(declaration.nodes().keySet());
        touched.addAll(lastDeclaration.opinions().ofPeers().keySet());
        touched.addAll(declaration.opinions().ofPeers().keySet());
        touched.remove(self);
        lastDeclaration = declaration;
    }

    private void touchSuspected() {
        final Set<NodeId> suspected = snapshots.table().suspected();
        if (suspected != lastSuspected) {
            // In order: that of an immutable set differs from run to run.
            touched.addAll(new TreeSet<>(lastSuspected));
            touched.addAll(new TreeSet<>(suspected));
            lastSuspected = suspected;
        }
    }
}
