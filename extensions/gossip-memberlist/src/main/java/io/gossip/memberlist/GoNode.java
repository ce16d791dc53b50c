package io.gossip.memberlist;

import io.gossip.GossipIntervals;
import io.gossip.GossipStore;
import io.gossip.memberlist.golib.GoLayer;
import io.gossip.memberlist.golib.GoStore;
import io.gossip.memberlist.golib.Kinds;
import io.gossip.memberlist.swim.SwimMember;
import io.gossip.memberlist.swim.SwimSettings;
import io.gossip.spi.Arguments;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;

/**
 * A node of a cluster of the Go library that this one re-implements. Both sides see each other's status and values. It keeps them in a store of this
 * library, so {@code gossip-core} must be there at run time.
 *
 * <p>As in Go, a node is shown once it is declared, by {@link GossipStore#addNode}, and must be declared on the others to be shown there.
 * Values travel every 2 s, and of two writes of one node the later by its own clock counts. Values with a key for text, integers or
 * {@linkplain io.gossip.ValueCodec#bool truth} are a {@code string}, {@code int} or {@code bool} in Go, and all others a {@code []byte}.
 * The same keys read them back; structs, maps and the like read as text in JSON. Times to live have no effect.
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
            final Kinds kinds,
            final GoLayer layer) {
        super(config, name, SETTINGS, layer);
        store = new GoStore(own, kinds, id -> submit((swim, nowNs) -> layer.onDeclared(id)));
    }

    /**
     * Starts a node, which is alone at first.
     *
     * @param config its settings; the name is its id. Without intervals those of the Go library apply
     * @param clusterId the same as on all others, or it is not let in
     * @param gossipVersion likewise, for instance {@code v2}
     * @param clusterDomain its failure domain, may be empty
     * @return the node, running
     * @throws io.gossip.spi.TransportException when it cannot listen at its address
     * @throws io.gossip.GossipException when there is no implementation of a store; the message names the module to add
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
        final Kinds kinds = new Kinds();
        final Duration quorumTimeout = config.intervals().orElse(INTERVALS).quorumTimeout();
        final GoLayer layer = new GoLayer(own, config.limits(), kinds, InstantSource.system(), quorumTimeout.toNanos());
        final GoNode node = new GoNode(config, config.name() + gossipVersion, own, kinds, layer);
        node.begin();
        return node;
    }

    /** {@return its values and those of the nodes that are declared, with what they are; usable after the end, too} */
    public GossipStore store() {
        return store;
    }

    @Override
    ClusterMember view(final SwimMember member) {
        return Views.plain(member);
    }
}
