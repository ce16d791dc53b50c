package io.gossip.memberlist;

import io.gossip.GossipIntervals;
import io.gossip.GossipStore;
import io.gossip.memberlist.golib.GoLayer;
import io.gossip.memberlist.golib.GoStore;
import io.gossip.memberlist.golib.GoValueTypes;
import io.gossip.memberlist.swim.SwimMember;
import io.gossip.memberlist.swim.SwimSettings;
import io.gossip.spi.Arguments;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;

/**
 * A member of a libopenstorage/gossip cluster, which exchanges statuses and values with the Go nodes. It keeps them in a
 * {@link GossipStore}, so {@code gossip-core} is required at run time.
 *
 * <p>As in Go, a node is visible only where it has been declared with {@link GossipStore#addNode}. Values are exchanged every 2 s,
 * and the record with the later timestamp of its owner wins. Values of text, integer and {@linkplain io.gossip.ValueCodec#bool
 * boolean} keys correspond to Go's {@code string}, {@code int} and {@code bool}, and all others to {@code []byte}. Go structs, maps
 * and other types are read as JSON text. Times to live have no effect.
 */
public final class GoNode extends ClusterNode {
    private static final GossipIntervals INTERVALS = GossipIntervals.reference();

    /** The defaults of the Go library. */
    private static final SwimSettings SETTINGS = new SwimSettings(
            INTERVALS.probeInterval().toNanos(),
            INTERVALS.probeTimeout().toNanos(),
            INTERVALS.tick().toNanos(),
            TimeUnit.SECONDS.toNanos(2),
            INTERVALS.suspicionAlpha(),
            SwimSettings.LAN.maxPacketLength(),
            SwimSettings.LAN.maxMembers());

    private final GossipStore store;

    private GoNode(
            final MemberlistConfig config,
            final String name,
            final GossipStore own,
            final GoValueTypes valueTypes,
            final GoLayer layer) {
        super(config, name, SETTINGS, layer);
        store = new GoStore(own, valueTypes, id -> submit((swim, nowNs) -> layer.onDeclared(id)));
    }

    /**
     * Starts a node, without joining a cluster.
     *
     * @param config the settings; the name is the node id. The intervals default to those of the Go library
     * @param clusterId the cluster id, which must be the same on all nodes
     * @param gossipVersion the version, such as {@code v2}, which must be the same on all nodes
     * @param clusterDomain the failure domain, which may be empty
     * @return the running node
     * @throws io.gossip.spi.TransportException if the address cannot be bound
     * @throws io.gossip.GossipException if no store implementation is available; the message names the module to add
     */
    public static GoNode start(
            final MemberlistConfig config,
            final String clusterId,
            final String gossipVersion,
            final String clusterDomain) {
        final GossipStore own = GossipStore.builder()
                .nodeId(Arguments.notNull(config, "config").name())
                .clusterId(clusterId)
                .gossipVersion(gossipVersion)
                .clusterDomain(clusterDomain)
                .limits(config.limits())
                .quorumProvider(config.quorumProvider())
                .build();
        final GoValueTypes valueTypes = new GoValueTypes();
        final Duration quorumTimeout = config.intervals().orElse(INTERVALS).quorumTimeout();
        final GoLayer layer =
                new GoLayer(own, config.limits(), valueTypes, InstantSource.system(), quorumTimeout.toNanos());
        final GoNode node = new GoNode(config, config.name() + gossipVersion, own, valueTypes, layer);
        node.begin();
        return node;
    }

    /** {@return the store with the values and statuses of this node and the declared nodes} It stays usable after the node is closed. */
    public GossipStore store() {
        return store;
    }

    @Override
    ClusterMember view(final SwimMember member) {
        return MemberViews.plain(member);
    }
}
