package io.gossip.gossiper;

import io.gossip.ClusterDomainState;
import io.gossip.GossipEvent;
import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.JoinResult;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.NodeUpdate;
import io.gossip.NodeValue;
import io.gossip.QuorumProviderType;
import io.gossip.StoreKey;
import io.gossip.Subscription;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The Java for each call of a program that uses the Go library. docs/from-go.md links to it, and {@link FromGoExampleTest} runs it. */
final class FromGoExample {
    private static final StoreKey<String> ROLE = StoreKey.utf8("role");

    private FromGoExample() {}

    /** Replaces {@code gossip.New}. The generation and the intervals have working defaults. */
    static Gossiper make(final String nodeId, final String zone, final String bind) {
        return Gossiper.builder()
                .nodeId(nodeId)
                .clusterId("cluster-1")
                .gossipVersion("v2")
                .clusterDomain(zone)
                .bind(bind)
                .build();
    }

    /** Replaces {@code Start}. If the port is in use, it throws. If no seed answers, the node runs and keeps retrying. */
    static JoinResult start(final Gossiper node, final NodeAddress... seeds) {
        final JoinResult join = node.start(GossipStartConfiguration.seeds(seeds));
        if (!join.isJoined()) {
            System.err.println("alone so far, still trying " + join.retrying() + ", refused by " + join.failed());
        }
        return join;
    }

    /** Replaces {@code UpdateCluster}, before or after the start. */
    static void declare(final Gossiper node, final NodeAddress first, final NodeAddress second) {
        node.updateCluster(Map.of(
                NodeId.of("node-1"), new NodeUpdate(Optional.of(first), true, "zone-a"),
                NodeId.of("node-2"), new NodeUpdate(Optional.of(second), true, "zone-a")));
    }

    /** Replaces {@code Start} with a {@code QuorumProviderType} and an {@code ActiveMap}. */
    static JoinResult startWithDomains(final Gossiper node, final NodeAddress... seeds) {
        return node.start(GossipStartConfiguration.seeds(seeds)
                .withQuorumProviderType(QuorumProviderType.FAILURE_DOMAINS)
                .withActiveMap(Map.of("zone-a", ClusterDomainState.ACTIVE, "zone-b", ClusterDomainState.ACTIVE)));
    }

    /** Replaces {@code UpdateClusterDomainsActiveMap}, and returns whether the map has changed. */
    static boolean failOver(final Gossiper node) {
        return node.updateClusterDomainsActiveMap(
                Map.of("zone-a", ClusterDomainState.ACTIVE, "zone-b", ClusterDomainState.INACTIVE));
    }

    /** Replaces {@code ExternalNodeLeave}. The result is only advice, and the application stops the node. */
    static boolean mustLeave(final Gossiper node, final NodeId other) {
        final NodeId leaver = node.externalNodeLeave(other);
        return leaver.equals(node.nodeId());
    }

    /** Replaces {@code UpdateSelf}, and waits for the quorum. */
    static boolean publish(final Gossiper node) {
        node.updateSelf(ROLE, "primary");

        return node.awaitStatus(NodeStatus.UP, Duration.ofMinutes(20));
    }

    /** Replaces {@code GetStoreKeyValue}. */
    static Map<NodeId, String> read(final Gossiper node) {
        final Map<NodeId, String> roles = new TreeMap<>();
        for (final NodeValue<String> role : node.storeKeyValue(ROLE).values()) {
            roles.put(role.id(), role.status() + " " + role.value().orElse("nothing yet"));
        }
        return roles;
    }

    /** Replaces polling on a timer. */
    static Subscription watch(final Gossiper node, final Consumer<NodeStatus> self, final Consumer<NodeId> lost) {
        return node.subscribe(event -> {
            if (event instanceof final GossipEvent.SelfStatusChanged change) {
                self.accept(change.after());
            } else if (event instanceof final GossipEvent.MemberFailed failed) {
                lost.accept(failed.node());
            } else if (event instanceof final GossipEvent.MemberLeft left) {
                lost.accept(left.node());
            }
        });
    }

    /** Replaces {@code Stop}, and returns whether the members have confirmed the last writes and the leave. */
    static boolean stop(final Gossiper node) {
        final boolean wereAllTold = node.stop(Duration.ofSeconds(10));
        node.close();
        return wereAllTold;
    }
}
