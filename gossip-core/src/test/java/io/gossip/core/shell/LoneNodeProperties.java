package io.gossip.core.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.AgentMode;
import io.gossip.ClusterDomainState;
import io.gossip.GossipNodeConfiguration;
import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.InvalidValueException;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeHealth;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.NodeUpdate;
import io.gossip.QuorumProviderType;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.RecordingTransport;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportLayer;
import io.gossip.spi.TransportProvider;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Draws every way in which {@link GossiperBuilder} and a node take members and failure domains, for a node that meets no peer. */
class LoneNodeProperties {
    private static final String SELF = "store-1";
    private static final Set<String> REASONS = Set.of("declaration-ignored", "sole-member");

    enum EntryPoint {
        BUILDER,
        NODE,
        CONFIGURED
    }

    enum Members {
        BY_ID,
        UPDATE_BEFORE_START,
        UPDATE_AFTER_START,
        START_CONFIGURATION,
        ADD_NODE
    }

    enum Provider {
        MAJORITY,
        DOMAINS_ON_BUILDER,
        DOMAINS_AT_START
    }

    enum Domains {
        NONE,
        OWN_ON_BUILDER,
        OWN_BY_CALL,
        ALL
    }

    enum Active {
        ALL,
        OWN,
        EMPTY,
        OWN_AND_EMPTY
    }

    /** Opens transports that deliver nothing. */
    private static final class Unconnected implements TransportProvider {
        @Override
        public String name() {
            return "unconnected";
        }

        @Override
        public Transport open(final TransportConfiguration configuration) {
            return new TransportLayer(new RecordingTransport(Cluster.address(0))) {
                @Override
                public void close() {}
            };
        }
    }

    @Property(tries = 400)
    void shouldNotBeUpOrReportWhyWhenNoOtherMemberWasMet(
            @ForAll final EntryPoint entry,
            @ForAll final Optional<MembershipMode> mode,
            @ForAll final Members members,
            @ForAll final Provider provider,
            @ForAll final Domains domains,
            @ForAll final Active active,
            @ForAll final boolean isMapGivenAtStart,
            @ForAll @IntRange(min = 2, max = 5) final int size,
            @ForAll @IntRange(max = 5) final int expected) {
        final GossiperBuilder builder = builder(entry, members, size);
        mode.ifPresent(builder::membershipMode);
        if (provider == Provider.DOMAINS_ON_BUILDER) {
            builder.quorumProvider(QuorumProviderType.FAILURE_DOMAINS);
        }
        if (domains == Domains.OWN_ON_BUILDER || domains == Domains.ALL) {
            builder.clusterDomain("zone-1");
        }
        final boolean isOpen =
                mode.map(MembershipMode.OPEN::equals).orElse(entry != EntryPoint.BUILDER && members != Members.BY_ID);
        if (isOpen) {
            builder.expectedMembers(expected);
        }
        try (Gossiper node = local(builder).build()) {
            if (domains == Domains.OWN_BY_CALL) {
                node.updateSelfClusterDomain("zone-1");
            }
            GossipStartConfiguration start = GossipStartConfiguration.alone();
            final Map<NodeId, NodeUpdate> all = declaration(size, domains, Cluster.address(1));
            switch (members) {
                case START_CONFIGURATION -> start = new GossipStartConfiguration(peersOf(all), List.of());
                case UPDATE_BEFORE_START -> node.updateCluster(all);
                case ADD_NODE ->
                    all.forEach((id, update) -> node.addNode(id, NodeStatus.DOWN, true, update.clusterDomain()));
                default -> {}
            }
            if (isMapGivenAtStart) {
                start = start.withActiveMap(activeMap(active));
            } else {
                node.updateClusterDomainsActiveMap(activeMap(active));
            }
            node.start(
                    provider == Provider.DOMAINS_AT_START
                            ? start.withQuorumProviderType(QuorumProviderType.FAILURE_DOMAINS)
                            : start);
            if (members == Members.UPDATE_AFTER_START) {
                node.updateCluster(all);
            }
            node.doWork();
            check(node, !isOpen && (members == Members.BY_ID || provider == Provider.MAJORITY));
        } catch (final InvalidValueException refusal) {
            assertTrue(isOpen && members == Members.BY_ID, refusal::getMessage);
        }
    }

    private static void check(final Gossiper node, final boolean needsPeers) {
        final NodeHealth health = node.health();
        final List<String> codes =
                health.problems().stream().map(NodeHealth.Problem::code).toList();
        if (needsPeers) {
            assertEquals(NodeStatus.NOT_IN_QUORUM, node.selfStatus(), health::summary);
        } else if (node.selfStatus() == NodeStatus.UP) {
            assertFalse(Collections.disjoint(codes, REASONS), node.view().quorum()::explanation);
        }
    }

    private static GossiperBuilder builder(final EntryPoint entry, final Members members, final int size) {
        final String names = "store-[1-" + size + "]";
        if (entry == EntryPoint.CONFIGURED) {
            return Gossiper.builder()
                    .configured(
                            members == Members.BY_ID
                                    ? Map.of("GOSSIP_NODE_ID", SELF, "GOSSIP_MEMBERS", names)
                                    : Map.of("GOSSIP_NODE_ID", SELF),
                            Map.of());
        }
        final GossiperBuilder builder = entry == EntryPoint.NODE
                ? Gossiper.node(SELF)
                : Gossiper.builder().nodeId(SELF);
        return members == Members.BY_ID ? builder.members(names) : builder;
    }

    private static GossiperBuilder local(final GossiperBuilder builder) {
        return builder.clusterId("storage")
                .bind("127.0.0.1:0")
                .transportProvider(new Unconnected())
                .agentMode(AgentMode.INVOKER)
                .joinTime(Duration.ofMillis(1));
    }

    private static Map<NodeId, NodeUpdate> declaration(final int size, final Domains domains, final NodeAddress peer) {
        final Map<NodeId, NodeUpdate> all = new TreeMap<>();
        all.put(NodeId.of(SELF), new NodeUpdate(Optional.empty(), true, domains == Domains.NONE ? "" : "zone-1"));
        for (int i = 2; i <= size; i++) {
            all.put(
                    NodeId.of("store-" + i),
                    new NodeUpdate(Optional.of(peer), true, domains == Domains.ALL ? "zone-2" : ""));
        }
        return all;
    }

    private static Map<NodeId, GossipNodeConfiguration> peersOf(final Map<NodeId, NodeUpdate> all) {
        final Map<NodeId, GossipNodeConfiguration> peers = new TreeMap<>();
        all.forEach((id, update) -> update.address()
                .ifPresent(
                        address -> peers.put(id, new GossipNodeConfiguration(address, update.clusterDomain(), true))));
        return peers;
    }

    private static Map<String, ClusterDomainState> activeMap(final Active active) {
        final ClusterDomainState on = ClusterDomainState.ACTIVE;
        return switch (active) {
            case ALL -> Map.of("zone-1", on, "zone-2", on);
            case OWN -> Map.of("zone-1", on, "zone-2", ClusterDomainState.INACTIVE);
            case EMPTY -> Map.of("", on);
            case OWN_AND_EMPTY -> Map.of("zone-1", on, "", on);
        };
    }
}
