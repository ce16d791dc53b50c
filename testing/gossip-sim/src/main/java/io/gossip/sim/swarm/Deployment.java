package io.gossip.sim.swarm;

import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeUpdate;
import io.gossip.core.node.GossipNode;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** The roles and sites of a run's nodes, and what the application declares about them. */
final class Deployment {
    /** The ids of the read-only observers, which are not declared. */
    final List<String> onlookers;

    final RegionLayout sites;

    /** The members that are declared as not counting for the quorum. */
    final Set<NodeId> uncounted = new TreeSet<>();

    /** The members that are currently left out of the declaration. */
    final Set<NodeId> removed = new TreeSet<>();

    /** The one failure domain that is currently inactive. */
    String inactiveDomain = QuorumSettings.STANDBY;

    /** Whether the domains of all members are declared although the membership is OPEN. */
    boolean declaresOpenDomains;

    private final QuorumSettings quorum;

    private Deployment(final QuorumSettings quorum, final RegionLayout sites, final List<String> onlookers) {
        this.quorum = quorum;
        this.sites = sites;
        this.onlookers = onlookers;
    }

    /** Returns a single site in which all nodes count. */
    static Deployment plain(final QuorumSettings quorum) {
        return new Deployment(quorum, RegionLayout.SINGLE, List.of());
    }

    static Deployment draw(final RandomGenerator random, final SwarmSettings settings, final QuorumSettings quorum) {
        final int nodes = settings.nodes();
        final boolean isManaged = settings.mode() == MembershipMode.MANAGED;
        final int counted = isManaged ? Math.min(nodes, Draw.oneOf(random, 1, 2, 3, 3, 3, 5, 5, nodes)) : nodes;
        final int siteCount = quorum.domains() > 0 ? quorum.domains() : Draw.oneOf(random, 1, 1, 2, 3);
        final int maxLatency = Links.maxLatencyMillis(settings.timing());
        final RegionLayout sites = new RegionLayout(
                siteCount,
                siteCount == 1 ? 0 : maxLatency / Draw.oneOf(random, 1, 1, 2, 5, 20, 200),
                random.nextBoolean(),
                siteCount == 3 && counted >= 3 && random.nextInt(4) > 0 ? counted - 1 : RegionLayout.NO_WITNESS);
        final List<String> onlookers = IntStream.range(0, isManaged ? Draw.oneOf(random, 0, 0, 1, 2) : 0)
                .mapToObj(i -> "o" + (nodes + i))
                .toList();
        final Deployment deployment = new Deployment(quorum, sites, onlookers);
        IntStream.range(counted, nodes).forEach(i -> deployment.uncounted.add(NodeId.of("n" + i)));
        if (quorum.domains() > 0) {
            deployment.declaresOpenDomains = !isManaged && random.nextInt(3) > 0;
            if (random.nextBoolean()) {
                // The first node may be the only seed, and so must be active.
                deployment.inactiveDomain = deployment.domainOf(NodeId.of("n1"));
            }
        }
        return deployment;
    }

    boolean isOnlooker(final NodeId id) {
        return onlookers.contains(id.value());
    }

    /** Returns whether the other nodes show this one. */
    boolean isShown(final NodeId id) {
        return !isOnlooker(id) && !removed.contains(id);
    }

    boolean counts(final NodeId id) {
        return isShown(id) && !uncounted.contains(id);
    }

    /** Returns a node's failure domain. If there are several sites, each is a domain. */
    String domainOf(final NodeId id) {
        if (quorum.domains() == 0) {
            return "";
        }
        return "zone-"
                + (sites.count() > 1
                        ? sites.regionOf(id)
                        : Integer.parseInt(id.value().substring(1)) % quorum.domains());
    }

    boolean isActive(final NodeId id) {
        return !domainOf(id).equals(inactiveDomain);
    }

    /** Gives the nodes the active map in which only this domain is inactive. */
    void deactivate(final String domain, final List<VirtualNode> nodes) {
        inactiveDomain = domain;
        nodes.forEach(node -> node.gossiper().updateClusterDomainsActiveMap(quorum.activeMap(domain)));
    }

    /** Returns whether every node knows the domains of all members without having met them. */
    boolean declaresDomains(final MembershipMode mode) {
        return mode == MembershipMode.OPEN ? declaresOpenDomains : !quorum.declaresIdsOnly();
    }

    /** Returns the current argument of {@code updateCluster}. */
    Map<NodeId, NodeUpdate> declaration(final VirtualCluster cluster) {
        final Map<NodeId, NodeUpdate> members = new TreeMap<>();
        for (final VirtualNode node : cluster.nodes()) {
            if (isShown(node.id())) {
                final Optional<NodeAddress> address =
                        quorum.declaresIdsOnly() ? Optional.empty() : Optional.of(node.address());
                members.put(node.id(), new NodeUpdate(address, counts(node.id()), domainOf(node.id())));
            }
        }
        return members;
    }

    /** Makes the declarations of a process that is about to start. The cluster has already declared all members with their addresses. */
    void declare(final VirtualCluster cluster, final GossipNode node) {
        if (node.config().membershipMode() == MembershipMode.MANAGED) {
            if (quorum.declaresIdsOnly() && uncounted.isEmpty()) {
                node.declarations().declareMembers(declaration(cluster).keySet());
            } else if (quorum.domains() > 0 || !uncounted.isEmpty()) {
                node.updateCluster(declaration(cluster));
            }
        } else if (declaresOpenDomains) {
            node.updateCluster(declaration(cluster));
        }
        if (quorum.domains() > 0) {
            node.updateSelfClusterDomain(domainOf(node.config().nodeId()));
            node.updateClusterDomainsActiveMap(quorum.activeMap(inactiveDomain));
        }
    }

    @Override
    public String toString() {
        return sites + ", " + uncounted.size() + " members that do not count, onlookers " + onlookers + ", inactive "
                + inactiveDomain + (declaresOpenDomains ? ", declared domains" : "");
    }
}
