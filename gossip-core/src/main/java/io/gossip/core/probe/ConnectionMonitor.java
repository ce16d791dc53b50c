package io.gossip.core.probe;

import io.gossip.Generation;
import io.gossip.GossipIntervals;
import io.gossip.NodeAddress;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.Successors;
import io.gossip.core.probe.PortTracker.NewMember;
import io.gossip.spi.SignHandler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Detects the exit of a peer process from TCP events. It keeps an idle connection to each of this node's successors on the hash ring,
 * and for a while to members that joined through this node, whose predecessors may not know them yet. A closed connection starts a
 * check; accepted and refused connections are passed to the checks of that address. Protocol thread only.
 */
public final class ConnectionMonitor implements SignHandler {
    /** Beyond this number, the oldest joiner is left to its predecessors on the ring. */
    private static final int MAX_JOINERS = 8;

    private static final long STALE = -1;

    private final ProbeParts parts;
    private final Successors successors;
    private final CheckTable checks;
    private final PortTracker ports;
    private final FailureConfirmer confirmer;
    private final boolean isEnabled;
    private final long intervalNs;
    private final long stepNs;
    private final ArrayDeque<NewMember> joiners = new ArrayDeque<>();
    private List<Peer> monitored = List.of();
    /** The monitored addresses that have accepted no connection since their monitoring began. */
    private final Set<NodeAddress> unconnected = new HashSet<>();
    /** The member table's change count when the monitored peers were selected. */
    private long selectedAtChange = STALE;

    private long nextSelectionNs = Long.MIN_VALUE;
    private long backoffNs;

    /** One process at one address. */
    private record Peer(Member member, Generation generation, NodeAddress address) {
        static Peer of(final Member member) {
            return new Peer(member, member.incarnation().generation(), member.address());
        }
    }

    ConnectionMonitor(
            final GossipIntervals intervals,
            final ProbeParts parts,
            final Successors successors,
            final CheckTable checks,
            final PortTracker ports,
            final FailureConfirmer confirmer,
            final boolean isEnabled) {
        this.confirmer = confirmer;
        this.parts = parts;
        this.successors = successors;
        this.checks = checks;
        this.ports = ports;
        this.isEnabled = isEnabled;
        intervalNs = intervals.probeIntervalNs();
        stepNs = MemberCheck.stepNs(intervals);
    }

    /**
     * Monitors a member that has joined through this node.
     *
     * @param member the new member
     * @param nowNs the current time
     */
    public void onAdmitted(final Member member, final long nowNs) {
        for (final Iterator<NewMember> each = joiners.iterator(); each.hasNext(); ) {
            if (each.next().member() == member) {
                each.remove();
            }
        }
        if (joiners.size() == MAX_JOINERS) {
            joiners.removeFirst();
        }
        joiners.addLast(NewMember.of(member, intervalNs, nowNs));
        selectedAtChange = STALE;
    }

    /**
     * Opens and closes connections to follow changes in membership. Called in every duty cycle.
     *
     * @param nowNs the current time
     */
    public void update(final long nowNs) {
        while (!joiners.isEmpty() && joiners.peekFirst().untilNs() <= nowNs) {
            joiners.removeFirst();
            selectedAtChange = STALE;
        }
        if (isEnabled && selectedAtChange != parts.table().changeCount() && nowNs >= nextSelectionNs) {
            // Back off under churn, which would otherwise reopen the connections all the time.
            final boolean isChurning = nextSelectionNs != Long.MIN_VALUE && nowNs - nextSelectionNs < intervalNs;
            backoffNs = isChurning ? Math.min(intervalNs, 2 * backoffNs) : stepNs;
            nextSelectionNs = nowNs + backoffNs;
            selectedAtChange = parts.table().changeCount();
            monitor(selectPeers());
        }
    }

    private List<Peer> selectPeers() {
        final List<Peer> peers = new ArrayList<>();
        for (final Member member : successors.next()) {
            peers.add(Peer.of(member));
        }
        for (final NewMember joiner : joiners) {
            final Peer peer = Peer.of(joiner.member());
            if (joiner.member().isPresent() && !peers.contains(peer)) {
                peers.add(peer);
            }
        }
        return peers;
    }

    private void monitor(final List<Peer> peers) {
        if (peers.equals(monitored)) {
            return;
        }
        final Set<NodeAddress> addresses = new LinkedHashSet<>();
        for (final Peer peer : peers) {
            if (monitored.contains(peer)) {
                addresses.add(peer.address());
            }
        }
        // Close the old connections first: one to an earlier generation at the same address says nothing about the new
        // one.
        parts.outbox().destinations().watch(addresses);
        unconnected.retainAll(addresses);
        for (final Peer peer : peers) {
            if (addresses.add(peer.address())) {
                unconnected.add(peer.address());
            }
        }
        parts.outbox().destinations().watch(addresses);
        monitored = peers;
    }

    @Override
    public void onEnded(final NodeAddress address) {
        final long nowNs = parts.outbox().nowNs();
        final Member member = monitoredAtOrNull(address);
        final MemberCheck check = member != null && member.isPresent() ? checks.findOrStart(member, nowNs) : null;
        if (check != null) {
            // Such a check would end without trying the port again.
            final boolean isOutdated = check.assumesProcessExists();
            check.onConnectionLost();
            if (isOutdated || !check.isActive()) {
                checks.restart(check, nowNs);
            }
        }
    }

    @Override
    public void onRefused(final NodeAddress address) {
        ports.onRefused(address);
        confirmer.onRefused(address);
        if (unconnected.remove(address) && wasOpenAtJoin(monitoredAtOrNull(address))) {
            onEnded(address);
        }
        for (int i = 0; i < checks.size(); i++) {
            if (checks.get(i).member.address().equals(address)) {
                checks.get(i).onRefused(parts.outbox().nowNs());
            }
        }
    }

    /** A process that exits right after its join leaves no connection to end, so the closing of its port counts instead. */
    private boolean wasOpenAtJoin(final Member member) {
        return member.hasOpenPort()
                && ports.hasJustJoined(member, parts.outbox().nowNs());
    }

    @Override
    public void onAccepted(final NodeAddress address) {
        onAccepted(address, Long.MAX_VALUE);
    }

    @Override
    public void onAccepted(final NodeAddress address, final long roundTripNs) {
        unconnected.remove(address);
        PortTracker.markOpen(monitoredAtOrNull(address), address, roundTripNs);
        ports.onAccepted(address, roundTripNs);
        for (int i = 0; i < checks.size(); i++) {
            final MemberCheck check = checks.get(i);
            if (check.member.address().equals(address)) {
                check.onAccepted(parts.outbox().nowNs());
                check.member.onPortOpen(roundTripNs);
            }
        }
    }

    private Member monitoredAtOrNull(final NodeAddress address) {
        for (final Peer peer : monitored) {
            if (peer.address().equals(address)) {
                return peer.member();
            }
        }
        return null;
    }
}
