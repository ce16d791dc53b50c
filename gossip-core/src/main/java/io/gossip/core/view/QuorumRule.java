package io.gossip.core.view;

import io.gossip.ClusterDomainState;
import io.gossip.ClusterView;
import io.gossip.MembershipMode;
import io.gossip.NodeConfig;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.NodeUpdate;
import io.gossip.QuorumMembership;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides which members count for the quorum. Immutable, and uses no clock or I/O. */
public final class QuorumRule {
    private final NodeId self;
    private final MembershipMode mode;
    private final int expectedMembers;

    QuorumRule(final NodeConfig config) {
        this.self = config.nodeId();
        this.mode = config.membershipMode();
        this.expectedMembers = config.expectedMembers();
    }

    static boolean isDomainDeclared(final Declaration declaration, final NodeId id) {
        return isDeclaredWithDomain(declaration, id)
                || declaration.peerDomains().configured().containsKey(id);
    }

    private static boolean isDeclaredWithDomain(final Declaration declaration, final NodeId id) {
        return declaration.nodes().containsKey(id)
                && !declaration.peerDomains().undeclared().contains(id);
    }

    /**
     * Returns a peer's failure domain as declared, otherwise as learned, otherwise the empty string. An active map in which the empty
     * domain is active need not list the domains of undeclared peers, so those that it omits count as the empty domain.
     */
    static String domainOf(final Declaration declaration, final NodeId id) {
        if (isDomainDeclared(declaration, id)) {
            return isDeclaredWithDomain(declaration, id)
                    ? declaration.nodes().get(id).clusterDomain()
                    : declaration.peerDomains().configured().get(id);
        }
        final String learned = declaration.peerDomains().learned().getOrDefault(id, "");
        final Map<String, ClusterDomainState> activeMap = declaration.domains().activeMap();
        return activeMap.get("") == ClusterDomainState.ACTIVE && !activeMap.containsKey(learned) ? "" : learned;
    }

    /** Returns whether this node cannot tell if a peer is in an active domain. */
    public static boolean isDomainUnknown(final Declaration declaration, final NodeId id) {
        return !declaration.isActive("")
                && !isDomainDeclared(declaration, id)
                && !declaration.peerDomains().learned().containsKey(id);
    }

    /** Returns whether a peer is known to be in an inactive domain. */
    public static boolean isStandby(final Declaration declaration, final NodeId id) {
        return !declaration.isActive(domainOf(declaration, id)) && !isDomainUnknown(declaration, id);
    }

    /** Returns the declared quorum members in the order of their ids. */
    static List<NodeId> declaredMembers(final Declaration declaration) {
        final List<NodeId> ids = new ArrayList<>();
        for (final Map.Entry<NodeId, NodeUpdate> node : declaration.nodes().entrySet()) {
            if (node.getValue().quorumMember()) {
                ids.add(node.getKey());
            }
        }
        return ids;
    }

    /** Returns the declared quorum members that are not in an inactive domain. */
    public static List<NodeId> countedMembers(final Declaration declaration) {
        final List<NodeId> ids = new ArrayList<>();
        for (final NodeId id : declaredMembers(declaration)) {
            if (!isStandby(declaration, id)) {
                ids.add(id);
            }
        }
        return ids;
    }

    /** Returns the members that this node compares with those of its peers. */
    List<NodeId> comparedMembers(final Declaration declaration) {
        final List<NodeId> ids = new ArrayList<>();
        if (mode == MembershipMode.MANAGED && declaration.needsMajority()) {
            for (final NodeId id : declaredMembers(declaration)) {
                final boolean isStandby = id.equals(self)
                        ? !declaration.isSelfActive()
                        : isDomainDeclared(declaration, id) && isStandby(declaration, id);
                if (!isStandby) {
                    ids.add(id);
                }
            }
        }
        return ids;
    }

    QuorumMembership membership(
            final Collection<ClusterView.Member> members, final TableSnapshot table, final Declaration declaration) {
        final List<ClusterView.Member> voters = new ArrayList<>(members.size());
        int omitted = 0;
        for (final ClusterView.Member member : members) {
            if (member.quorumMember() && isOmitted(member, table, declaration)) {
                omitted++;
            } else if (member.quorumMember()) {
                voters.add(asVoter(member, table, declaration));
            }
        }
        return new QuorumMembership(
                self,
                declaration.domains().own(),
                mode == MembershipMode.MANAGED ? declaredMembers(declaration).size() : openCount(table, omitted),
                voters,
                declaration.domains().activeMap());
    }

    /** Returns how many nodes count in open membership, this one included. */
    int openCount(final TableSnapshot table, final int omitted) {
        return Math.max(
                expectedMembers,
                table.members().voterCount()
                        - omitted
                        + 1
                        + table.buriedFailures().size());
    }

    /**
     * A joiner's domain can be unknown, as when a member table introduces it. While it is up, it either counts as up or does not count
     * at all, so omitting it never gives a quorum that its domain would deny.
     */
    private boolean isOmitted(
            final ClusterView.Member member, final TableSnapshot table, final Declaration declaration) {
        return mode == MembershipMode.OPEN
                && !member.id().equals(self)
                && isDomainUnknown(declaration, member.id())
                && member.status() == NodeStatus.UP
                && table.lostSince(member.id()).isEmpty();
    }

    /**
     * A provider of the user's, too, shall go by what this node sees, and not by what others say of themselves. When this node
     * hears nobody, others are as good as down, and so is one that holds this node for DOWN. A member whose failure domain is unknown
     * may be active, so it is presented as a member of this node's domain that is down: it counts for the size, but not as up.
     */
    private ClusterView.Member asVoter(
            final ClusterView.Member member, final TableSnapshot table, final Declaration declaration) {
        final boolean isDomainUnknown = !member.id().equals(self) && isDomainUnknown(declaration, member.id());
        final Optional<Instant> lostSince =
                isDomainUnknown ? Optional.of(member.since()) : table.lostSince(member.id());
        final boolean isLost = lostSince.isPresent()
                && member.status().countsAsUp()
                && !member.id().equals(self);
        return member.reportedStatus() == NodeStatus.INVALID && !isLost && !isDomainUnknown
                ? member
                : new ClusterView.Member(
                        member.id(),
                        isLost ? NodeStatus.DOWN : member.status(),
                        member.incarnation(),
                        member.address(),
                        member.quorumMember(),
                        isDomainUnknown ? declaration.domains().own() : member.clusterDomain(),
                        member.suspected(),
                        isLost ? lostSince.get() : member.since(),
                        NodeStatus.INVALID,
                        member.link());
    }
}
