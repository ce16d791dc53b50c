package io.gossip;

import io.gossip.spi.Arguments;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * All that a quorum is decided on: members, statuses and active domains at one moment, as one node sees them. Immutable.
 *
 * @param self the node whose quorum it is; it need not be a quorum member
 * @param selfDomain the failure domain it is in
 * @param memberCount how many nodes count for quorum, from 0, known or not; at least as many as are known
 * @param members the known ones of them with their statuses, in the order of ids; what they report of themselves is not
 *     told to providers: a node gives it as INVALID. If the provider uses domains and the empty domain is not active, a member
 *     whose domain is unknown is given as DOWN in {@code selfDomain}
 * @param activeMap state by failure domain; one that is not listed is inactive
 */
public record QuorumMembership(
        NodeId self,
        String selfDomain,
        int memberCount,
        List<ClusterView.Member> members,
        Map<String, ClusterDomainState> activeMap)
        implements PlainData {

    /** @throws InvalidValueException when a component or anything in it is null, the count negative, or a domain malformed */
    public QuorumMembership {
        Arguments.notNull(self, "self");
        Checks.utf8OrEmpty(selfDomain, NodeUpdate.MAX_DOMAIN_LENGTH, "selfDomain");
        Arguments.inRange(memberCount, 0, Integer.MAX_VALUE, "memberCount");
        members = Arguments.copyOf(members, "members");
        activeMap = Checks.activeMap(activeMap);
    }

    /**
     * {@return the same without failure domains}
     *
     * @param self the node whose quorum it is
     * @param memberCount how many nodes count for quorum
     * @param members the known ones of them
     * @throws InvalidValueException when an argument or a member is null, or the count negative
     */
    public static QuorumMembership of(
            final NodeId self, final int memberCount, final Collection<ClusterView.Member> members) {
        return new QuorumMembership(self, "", memberCount, Arguments.copyOf(members, "members"), Map.of());
    }

    /**
     * {@return whether the active map lists it as active}
     *
     * @param domain a failure domain
     * @throws InvalidValueException when it is null
     */
    public boolean isActive(final String domain) {
        return activeMap.get(Arguments.notNull(domain, "domain")) == ClusterDomainState.ACTIVE;
    }
}
