package io.gossip;

import io.gossip.spi.Arguments;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The seeds and declared members that a start uses.
 *
 * @param nodes declared membership; when not empty, these and this node are declared as quorum members before the start,
 *     replacing an earlier declaration. Their addresses are contacted for as long as they are declared
 * @param seeds addresses of nodes to join through; this node's own is passed over. Of a name all addresses are tried
 * @param activeMap state by failure domain; when not empty, it replaces an earlier one. A domain that is not listed is
 *     inactive
 * @param quorumProviderType decides on the quorum from this start on; empty: as before
 */
public record GossipStartConfiguration(
        Map<NodeId, GossipNodeConfiguration> nodes,
        List<NodeAddress> seeds,
        Map<String, ClusterDomainState> activeMap,
        Optional<QuorumProviderType> quorumProviderType)
        implements PlainData {

    /**
     * @throws InvalidValueException when a component or anything in it is null, a seed has port 0, or a domain is over-long
     *     or holds control characters
     */
    public GossipStartConfiguration {
        nodes = Checks.sortedCopy(nodes, "nodes");
        seeds = Arguments.copyOf(seeds, "seeds");
        activeMap = Checks.activeMap(activeMap);
        Arguments.notNull(quorumProviderType, "quorumProviderType");
        for (final NodeAddress seed : seeds) {
            if (seed.port() == 0) {
                throw new InvalidValueException(
                        "a seed cannot have port 0: start the seed node first, then read its address, seed=" + seed);
            }
        }
    }

    /**
     * Failure domains and quorum provider as they are.
     *
     * @throws InvalidValueException as the other
     */
    public GossipStartConfiguration(final Map<NodeId, GossipNodeConfiguration> nodes, final List<NodeAddress> seeds) {
        this(nodes, seeds, Map.of(), Optional.empty());
    }

    /** {@return the same with states of failure domains} */
    public GossipStartConfiguration withActiveMap(final Map<String, ClusterDomainState> value) {
        return new GossipStartConfiguration(nodes, seeds, value, quorumProviderType);
    }

    /** {@return the same with another quorum provider} */
    public GossipStartConfiguration withQuorumProviderType(final QuorumProviderType value) {
        return new GossipStartConfiguration(
                nodes, seeds, activeMap, Optional.of(Arguments.notNull(value, "quorumProviderType")));
    }

    /** {@return nobody to contact: the node waits to be contacted} */
    public static GossipStartConfiguration alone() {
        return new GossipStartConfiguration(Map.of(), List.of());
    }

    /** {@return join through these} */
    public static GossipStartConfiguration seeds(final NodeAddress... seeds) {
        return new GossipStartConfiguration(Map.of(), Arrays.asList(Arguments.notNull(seeds, "seeds")));
    }
}
