package io.gossip.core.view;

import io.gossip.NodeId;
import io.gossip.core.wire.MemberSetSummary;
import io.gossip.store.KeyedHash;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The summaries of a node's members, as the {@link QuorumRule} counts them, with which it compares those that its peers announce.
 *
 * @param declared all declared quorum members
 * @param announced the members that the node announces; empty if it takes no part in the comparison
 * @param counted the members of which it needs a majority; empty if it is on standby, and so cannot hold a quorum
 * @param learnedStandby the announced members that do not count, because they have reported an inactive domain
 */
record ComparedMembers(
        MemberSetSummary declared, MemberSetSummary announced, MemberSetSummary counted, Set<NodeId> learnedStandby) {
    static final ComparedMembers NONE =
            new ComparedMembers(MemberSetSummary.EMPTY, MemberSetSummary.EMPTY, MemberSetSummary.EMPTY, Set.of());

    static ComparedMembers of(final QuorumRule rule, final Declaration declaration, final KeyedHash hash) {
        final List<NodeId> announced = rule.announcedMembers(declaration);
        final List<NodeId> counted = rule.countedMembers(declaration);
        final Set<NodeId> learnedStandby = new HashSet<>(announced);
        for (final NodeId id : counted) {
            learnedStandby.remove(id);
        }
        return new ComparedMembers(
                summarize(QuorumRule.declaredMembers(declaration), hash),
                summarize(announced, hash),
                declaration.isSelfActive() ? summarize(counted, hash) : MemberSetSummary.EMPTY,
                Set.copyOf(learnedStandby));
    }

    private static MemberSetSummary summarize(final List<NodeId> ids, final KeyedHash hash) {
        MemberSetSummary summary = MemberSetSummary.EMPTY;
        for (final NodeId id : ids) {
            summary = summary.with(hash.of(id));
        }
        return summary;
    }

    /** Returns whether a comparison with the other summaries would have the same result. */
    boolean isEquivalentTo(final ComparedMembers other) {
        return announced.isSameAs(other.announced) && counted.isSameAs(other.counted);
    }

    /**
     * Returns whether this node and a peer that announces the given members could hold disjoint quorums.
     *
     * <p>A node on standby omits itself from what it announces. A peer that includes itself although it is a standby member here therefore
     * has another provider or active map, and is compared with the members that really count. Any other peer is assumed to exclude the
     * same standby members as this node, or not to count them as up.
     */
    boolean conflictsWith(final NodeId peer, final MemberSetSummary theirs) {
        final boolean isActiveOnlyThere =
                learnedStandby.contains(peer) && (theirs.isSameAs(announced) || theirs.isSameAs(declared));
        return counted.size() > 0 && (isActiveOnlyThere ? counted : announced).allowsDisjointMajorities(theirs);
    }
}
