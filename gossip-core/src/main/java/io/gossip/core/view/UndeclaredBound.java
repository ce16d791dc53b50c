package io.gossip.core.view;

import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeConfig;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.membership.Admission;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;

/**
 * Bounds how many members are held that the application did not declare, where only the declared are shown: strangers take
 * no more than that, however many names they make up, and never the place of a declared node that is not there yet. Who is
 * there stays until it has left: what is held must not follow declarations, or replicas with different ones would never agree.
 *
 * <p>Asked and told on the protocol thread; the count of refusals is for any. Goes through the table once per
 * declaration, and counts along from then on.
 */
public final class UndeclaredBound implements Admission {
    private final NodeId self;
    private final MemberTable table;
    private final Snapshots snapshots;
    private final NodeCounters counters;
    private final boolean isOpen;
    private final int max;
    private final int maxMembers;
    private Declaration countedFor;
    private int count;
    private int declaredOthers;

    /**
     * @param maxMembers bound of the table
     * @param counters where refusals are counted
     */
    public UndeclaredBound(
            final NodeConfig config,
            final MemberTable table,
            final int maxMembers,
            final Snapshots snapshots,
            final NodeCounters counters) {
        this.self = config.nodeId();
        this.table = table;
        this.maxMembers = maxMembers;
        this.snapshots = snapshots;
        this.counters = counters;
        this.isOpen = config.membershipMode() == MembershipMode.OPEN;
        this.max = config.limits().maxUndeclaredOwners();
    }

    /** One without a place is counted. */
    @Override
    public boolean admits(final NodeId id, final NodeAddress address) {
        final boolean isAdmitted = hasPlaceFor(id);
        if (!isAdmitted) {
            counters.incrementRelease(NodeCounter.UNDECLARED_REFUSED);
        }
        return isAdmitted;
    }

    @Override
    public boolean hasPlaceFor(final NodeId id) {
        return isOpen || isDeclared(id) || hasPlaceForStrangers();
    }

    @Override
    public boolean hasPlaceForStrangers() {
        if (isOpen) {
            return true;
        }
        int lacking = lackingPlaces();
        if (lacking > 0) {
            for (final Member member : table.left()) {
                if (!isDeclared(member.id()) && --lacking == 0) {
                    break;
                }
            }
        }
        return lacking <= 0;
    }

    @Override
    public Member displacedByOrNull(final NodeId id) {
        if (!isOpen && lackingPlaces() > 0 && !isDeclared(id)) {
            for (final Member member : table.left()) {
                if (!isDeclared(member.id())) {
                    return member;
                }
            }
        }
        return null;
    }

    /** Returns how many undeclared members must be removed before another one fits. */
    private int lackingPlaces() {
        countAnew();
        return count + 1 - Math.min(max, maxMembers - declaredOthers);
    }

    private boolean isDeclared(final NodeId id) {
        return snapshots.declaration().nodes().containsKey(id);
    }

    /** A member is held from now on. */
    public void onKnown(final NodeId id) {
        if (countedFor != null && !countedFor.nodes().containsKey(id)) {
            count++;
        }
    }

    /** A member is held no more. */
    public void onRemoved(final NodeId id) {
        if (countedFor != null && !countedFor.nodes().containsKey(id)) {
            count--;
        }
    }

    private void countAnew() {
        final Declaration declaration = snapshots.declaration();
        if (countedFor == declaration) {
            return;
        }
        countedFor = declaration;
        declaredOthers = declaration.nodes().size() - (declaration.nodes().containsKey(self) ? 1 : 0);
        count = 0;
        for (final Member member : table.all()) {
            count += declaration.nodes().containsKey(member.id()) ? 0 : 1;
        }
    }
}
