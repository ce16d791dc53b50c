package io.gossip.sim.swarm;

import io.gossip.ClusterDomainState;
import io.gossip.MembershipMode;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The settings of the quorum that a seed has drawn.
 *
 * @param expectedMembers applies in OPEN membership
 * @param domains the number of failure domains, or 0 for a plain majority
 * @param declaresIdsOnly whether members are declared as by {@code members}, without addresses and domains
 */
record QuorumSettings(int seedNodes, int expectedMembers, int domains, boolean declaresIdsOnly) {
    /** A domain without members, which every active map lists as inactive. */
    static final String STANDBY = "standby";

    static QuorumSettings draw(final RandomGenerator random, final SwarmSettings settings) {
        final int nodes = settings.nodes();
        final boolean isManaged = settings.mode() == MembershipMode.MANAGED;
        final boolean declaresIdsOnly = random.nextBoolean() && isManaged;
        return new QuorumSettings(
                isManaged && !declaresIdsOnly ? Draw.oneOf(random, 0, 0, 1, 3) : Draw.oneOf(random, 1, 2, 3, 3),
                Draw.oneOf(random, 1, nodes / 2 + 1, nodes, nodes, nodes, nodes + 1),
                // In OPEN membership, each active domain must have a member.
                Math.min(Draw.oneOf(random, 0, 0, 0, 2, 3), isManaged ? Integer.MAX_VALUE : nodes),
                declaresIdsOnly);
    }

    /** Returns the map in which every domain but one is active. */
    Map<String, ClusterDomainState> activeMap(final String inactive) {
        final Map<String, ClusterDomainState> states = new TreeMap<>();
        for (int i = 0; i < domains; i++) {
            states.put("zone-" + i, ClusterDomainState.ACTIVE);
        }
        states.put(inactive, ClusterDomainState.INACTIVE);
        return states;
    }
}
