package io.gossip;

import io.gossip.spi.Arguments;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Membership and quorum as this node sees them at one moment. Deeply immutable: any thread may keep and read it.
 *
 * @param changeNumber from 0; rises with every change of the view, so it tells which of two views is newer
 * @param self this node
 * @param selfStatus its status
 * @param members the shown nodes by id, this one included; copied, iterates in the order of ids
 * @param quorum how the quorum stands
 */
public record ClusterView(
        long changeNumber, NodeId self, NodeStatus selfStatus, Map<NodeId, Member> members, QuorumStatus quorum)
        implements PlainData {

    /**
     * @throws InvalidValueException when a component, a key or a member is null, the change number negative, a member
     *     listed under another's id, or this node not among the members
     */
    public ClusterView {
        Arguments.inRange(changeNumber, 0, Long.MAX_VALUE, "changeNumber");
        Arguments.notNull(self, "self");
        Arguments.notNull(selfStatus, "selfStatus");
        Arguments.notNull(quorum, "quorum");
        members = Checks.sortedCopy(members, "members");
        for (final Map.Entry<NodeId, Member> entry : members.entrySet()) {
            final NodeId id = entry.getValue().id();
            if (!id.equals(entry.getKey())) {
                throw new InvalidValueException(
                        "a member is listed under another id, key='" + entry.getKey() + "' id='" + id + "'");
            }
        }
        if (!members.containsKey(self)) {
            throw new InvalidValueException("this node is not among the members, self='" + self + "'");
        }
    }

    /** {@return ids of the members that are up, this node included, in their order} */
    public List<NodeId> up() {
        return members.values().stream()
                .filter(member -> member.status().countsAsUp())
                .map(Member::id)
                .toList();
    }

    /**
     * One shown node. Immutable.
     *
     * @param id the node
     * @param status local opinion
     * @param incarnation its last one that is known; {@link Incarnation#NONE} before it has joined
     * @param address where it is reached, if known
     * @param quorumMember whether it counts for quorum
     * @param clusterDomain its failure domain as declared or, if the quorum provider uses domains, as it reports; 0 to {@value NodeUpdate#MAX_DOMAIN_LENGTH} bytes of UTF-8
     * @param suspected whether a suspicion is open; its status is still that of before
     * @param since when it came up or went missing as far as this node knows, by its wall clock
     * @param reportedStatus what the node itself last said of its own quorum, since it last came: UP is in quorum, NOT_IN_QUORUM and
     *     SUSPECT_NOT_IN_QUORUM are not, DOWN is leaving; INVALID when it has said nothing yet. For display: no decision uses it, and it is
     *     as old as the last probe between the two. A change publishes a new view, without an event
     * @param link how this node reaches it; {@link PeerLink#UNKNOWN} of this node. A change publishes a new view, without an event
     */
    public record Member(
            NodeId id,
            NodeStatus status,
            Incarnation incarnation,
            Optional<NodeAddress> address,
            boolean quorumMember,
            String clusterDomain,
            boolean suspected,
            Instant since,
            NodeStatus reportedStatus,
            PeerLink link)
            implements PlainData {

        /** @throws InvalidValueException when a component is null or the domain malformed */
        public Member {
            Arguments.notNull(id, "id");
            Arguments.notNull(status, "status");
            Arguments.notNull(incarnation, "incarnation");
            Arguments.notNull(address, "address");
            Checks.utf8OrEmpty(clusterDomain, NodeUpdate.MAX_DOMAIN_LENGTH, "clusterDomain");
            Arguments.notNull(since, "since");
            Arguments.notNull(reportedStatus, "reportedStatus");
            Arguments.notNull(link, "link");
        }
    }
}
