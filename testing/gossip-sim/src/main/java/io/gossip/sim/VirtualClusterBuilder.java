package io.gossip.sim;

import io.gossip.GossipIntervals;
import io.gossip.InvalidValueException;
import io.gossip.MembershipMode;
import io.gossip.MessageLimits;
import io.gossip.NodeConfig;
import io.gossip.NodeId;
import io.gossip.StoreLimits;
import io.gossip.core.node.GossipNode;
import io.gossip.core.node.Lifeguard;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.network.NetworkLimits;
import io.gossip.sim.network.VirtualNetwork;
import io.gossip.sim.time.RandomStreams;
import io.gossip.sim.time.VirtualTime;
import io.gossip.sim.trace.Trace;
import io.gossip.spi.Arguments;
import io.gossip.spi.NodeOperations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Describes a {@link VirtualCluster}. Every call replaces what an earlier one said; {@link #start} may be called again. */
public final class VirtualClusterBuilder {
    private static final int MAX_NODES = 50_000;
    private static final int DEFAULT_SEED_NODES = 3;
    private static final int DEFAULT_KEPT_EVENTS = 100;

    private List<NodeId> ids = numbered(3);
    private long seed = 1;
    private long startNs = VirtualTime.DEFAULT_START_NS;
    private LinkModel link = LinkModel.lan();
    private NetworkLimits networkLimits = NetworkLimits.defaults();
    private GossipIntervals intervals = GossipIntervals.lan();
    private StoreLimits storeLimits = StoreLimits.defaults();
    private MembershipMode membershipMode = MembershipMode.OPEN;
    private Set<NodeId> onlookers = Set.of();
    private int expectedMembers;
    private int seedNodes = -1;
    private Duration startSpacing = Duration.ZERO;
    private Duration checkInterval = Duration.ofMillis(10);
    private int keptTraceEvents = DEFAULT_KEPT_EVENTS;
    private boolean keepsEvents = true;
    private boolean failsOnListenerError;
    private ClusterListener listener = (node, event) -> {};
    private Lifeguard lifeguard = Lifeguard.FULL;
    private boolean givesSigns = true;
    private NodeOperations operations = NodeOperations.none();
    private List<String> keys = List.of();
    private Consumer<NodeConfig.Builder> config = builder -> {};
    private BiConsumer<VirtualCluster, GossipNode> beforeStart = (cluster, node) -> {};

    VirtualClusterBuilder() {}

    /**
     * Sets how many nodes there are.
     *
     * @param count 1 to 50,000 nodes, {@code n0}, {@code n1} and so on; 3 by default
     */
    public VirtualClusterBuilder nodes(final int count) {
        Arguments.inRange(count, 1, MAX_NODES, "nodes");
        ids = numbered(count);
        return this;
    }

    /**
     * Names the nodes.
     *
     * @param names ids of the nodes, each once, in the order of their start
     */
    public VirtualClusterBuilder nodes(final String... names) {
        Arguments.inRange(Arguments.notNull(names, "names").length, 1, MAX_NODES, "nodes");
        final Set<NodeId> named = new LinkedHashSet<>();
        for (final String name : names) {
            if (!named.add(NodeId.of(name))) {
                throw new InvalidValueException("duplicate node id, nodeId=" + name);
            }
        }
        ids = List.copyOf(named);
        return this;
    }

    /**
     * Sets the seed of everything random.
     *
     * @param value everything random follows from it; 1 by default
     */
    public VirtualClusterBuilder seed(final long value) {
        seed = value;
        return this;
    }

    /**
     * Sets the first value of virtual time.
     *
     * @param value first value of virtual time in nanoseconds; nodes see it from origins of their own
     */
    public VirtualClusterBuilder startNs(final long value) {
        startNs = value;
        return this;
    }

    /**
     * Sets how links fare at the beginning.
     *
     * @param value every link at the beginning; {@link LinkModel#lan} by default
     */
    public VirtualClusterBuilder link(final LinkModel value) {
        link = Arguments.notNull(value, "link");
        return this;
    }

    /**
     * Sets the sizes of packets and buffers.
     *
     * @param value sizes of packets and buffers
     */
    public VirtualClusterBuilder networkLimits(final NetworkLimits value) {
        networkLimits = Arguments.notNull(value, "networkLimits");
        return this;
    }

    /**
     * Sets the rhythm of the protocol.
     *
     * @param value the rhythm of the protocol; {@link GossipIntervals#lan} by default
     */
    public VirtualClusterBuilder intervals(final GossipIntervals value) {
        intervals = Arguments.notNull(value, "intervals");
        return this;
    }

    /**
     * Sets the limits of the stores.
     *
     * @param value bounds of every node's store
     */
    public VirtualClusterBuilder storeLimits(final StoreLimits value) {
        storeLimits = Arguments.notNull(value, "storeLimits");
        return this;
    }

    /**
     * Sets the limits on events, direct messages and queries.
     *
     * @param value the limits of every node; {@link MessageLimits#defaults} by default
     */
    public VirtualClusterBuilder messageLimits(final MessageLimits value) {
        operations = operations.withMessageLimits(value);
        return this;
    }

    /**
     * Sets who is a member.
     *
     * @param value OPEN (the default): nodes join through seeds; MANAGED: every node is declared to every node
     *     before its start, as a quorum member, with its address
     */
    public VirtualClusterBuilder membershipMode(final MembershipMode value) {
        membershipMode = Arguments.notNull(value, "membershipMode");
        return this;
    }

    /**
     * Sets which nodes only look on, see {@link io.gossip.GossiperBuilder#onlooker}. In MANAGED mode.
     *
     * @param names ids among those of the nodes
     */
    public VirtualClusterBuilder onlookers(final String... names) {
        final Set<NodeId> named = new LinkedHashSet<>();
        for (final String name : Arguments.notNull(names, "names")) {
            named.add(NodeId.of(name));
        }
        onlookers = Collections.unmodifiableSet(named);
        return this;
    }

    /**
     * Sets the least size of the cluster for its quorum, which is a majority of at least so many.
     *
     * @param value what OPEN nodes take the cluster's size for at least; the number of nodes by default
     */
    public VirtualClusterBuilder expectedMembers(final int value) {
        Arguments.inRange(value, 1, MAX_NODES, "expectedMembers");
        expectedMembers = value;
        return this;
    }

    /**
     * Sets how many nodes are seeds.
     *
     * @param count how many of the first nodes are seeds of all; 3 in OPEN mode and 0 in MANAGED by default
     */
    public VirtualClusterBuilder seedNodes(final int count) {
        Arguments.inRange(count, 0, MAX_NODES, "seedNodes");
        seedNodes = count;
        return this;
    }

    /**
     * Sets the time between the starts of two nodes.
     *
     * @param value time between the starts of two nodes; zero by default: all at once
     */
    public VirtualClusterBuilder startSpacing(final Duration value) {
        VirtualTime.notNegative(value, "startSpacing");
        startSpacing = value;
        return this;
    }

    /**
     * Sets how often a condition is looked at.
     *
     * @param value how often a condition that is waited for is looked at, above 0; 10 ms by default
     */
    public VirtualClusterBuilder checkInterval(final Duration value) {
        if (VirtualTime.notNegative(value, "checkInterval") == 0) {
            throw new InvalidValueException("must be above zero, checkInterval=" + value);
        }
        checkInterval = value;
        return this;
    }

    /**
     * Sets how much of the trace an error shows.
     *
     * @param count how many of the last events an error shows in words; 100 by default
     */
    public VirtualClusterBuilder keptTraceEvents(final int count) {
        keptTraceEvents = count;
        return this;
    }

    /**
     * Sets whether events are kept for {@link VirtualNode#events}.
     *
     * @param value false: events that nodes report enter the trace but are not kept, which saves memory in the thousands
     */
    public VirtualClusterBuilder keepsEvents(final boolean value) {
        keepsEvents = value;
        return this;
    }

    /**
     * Fails the run if a listener or a request handler throws, for example a failed assertion. The call that advances time then throws a
     * {@link SimulationException} with that cause. By default the exception is only logged and counted, as on a real node.
     */
    public VirtualClusterBuilder failOnListenerError() {
        failsOnListenerError = true;
        return this;
    }

    /**
     * Sets who hears of all events.
     *
     * @param value hears of every event that any node reports, kept or not, at the moment it does
     */
    public VirtualClusterBuilder listener(final ClusterListener value) {
        listener = Arguments.notNull(value, "listener");
        return this;
    }

    /**
     * Sets which parts of Lifeguard nodes have.
     *
     * @param value which parts of Lifeguard all nodes have; all by default, as in production
     */
    public VirtualClusterBuilder lifeguard(final Lifeguard value) {
        lifeguard = Arguments.notNull(value, "lifeguard");
        return this;
    }

    /**
     * Sets whether transports notice when a process ends.
     *
     * @param value false: transports give no signs of processes that end, like those that know of no connections
     */
    public VirtualClusterBuilder givesSigns(final boolean value) {
        givesSigns = value;
        return this;
    }

    /** How long a failed member counts for the quorum in open membership; by default, as long as it is remembered. */
    public VirtualClusterBuilder forgetFailedAfter(final Duration value) {
        operations = operations.withForgetFailedAfter(value);
        return this;
    }

    /**
     * Seals all packets by keys.
     *
     * @param lines what the key files of all nodes list, see {@link io.gossip.GossipKeys}; packets are not sealed by default
     */
    public VirtualClusterBuilder keys(final String... lines) {
        keys = List.of(Arguments.notNull(lines, "keys"));
        return this;
    }

    /** How long a process may stand still without being taken for dead; by default, no longer than it takes to be sure. */
    public VirtualClusterBuilder toleratedPause(final Duration value) {
        operations = operations.withToleratedPause(value);
        return this;
    }

    /** Bytes of packets a second while writes wait; unless told otherwise 1,000,000, or the byte budget where that is configured. */
    public VirtualClusterBuilder maxByteBudget(final long value) {
        operations = operations.withMaxByteBudget(value);
        return this;
    }

    /** Sets {@link io.gossip.GossiperBuilder#writeLinger} on all nodes. The default is zero. */
    public VirtualClusterBuilder writeLinger(final Duration value) {
        operations = operations.withWriteLinger(value);
        return this;
    }

    /**
     * Sets what is to be changed in the configuration of nodes.
     *
     * @param value applied last to the configuration of every life of every node
     */
    public VirtualClusterBuilder configure(final Consumer<NodeConfig.Builder> value) {
        config = Arguments.notNull(value, "configure");
        return this;
    }

    /**
     * Sets code that runs before each start of a process, for example to declare failure domains.
     *
     * @param value receives the cluster and the new node, to which the members have been declared in MANAGED mode
     */
    public VirtualClusterBuilder beforeStart(final BiConsumer<VirtualCluster, GossipNode> value) {
        beforeStart = Arguments.notNull(value, "beforeStart");
        return this;
    }

    /** {@return a cluster whose first node starts now; the others follow as virtual time goes on} */
    public VirtualCluster start() {
        final VirtualTime time = new VirtualTime(startNs);
        final RandomStreams streams = new RandomStreams(seed);
        final Trace trace = new Trace(time, keptTraceEvents);
        final VirtualNetwork network = new VirtualNetwork(time, streams, trace, networkLimits, link);
        if (!givesSigns) {
            network.withholdSigns();
        }
        final VirtualCluster cluster = new VirtualCluster(network, streams, settings(), intervals.tick());
        cluster.startAll(ids);
        return cluster;
    }

    private ClusterSettings settings() {
        final int seeds = seedNodes >= 0 ? seedNodes : membershipMode == MembershipMode.OPEN ? DEFAULT_SEED_NODES : 0;
        // Copies: the builder may go on to describe another cluster.
        final GossipIntervals rhythm = intervals;
        final StoreLimits limits = storeLimits;
        final MembershipMode membership = membershipMode;
        final int expected = expectedMembers > 0 ? expectedMembers : ids.size();
        final Consumer<NodeConfig.Builder> own = config;
        final Consumer<NodeConfig.Builder> all = builder -> {
            builder.clusterId("virtual")
                    .gossipVersion("v1")
                    .membershipMode(membership)
                    .intervals(rhythm)
                    .limits(limits);
            if (membership == MembershipMode.OPEN) {
                builder.expectedMembers(expected);
            }
            own.accept(builder);
        };
        return new ClusterSettings(
                membership,
                onlookers,
                seeds,
                startSpacing,
                checkInterval,
                keepsEvents,
                failsOnListenerError,
                listener,
                lifeguard,
                operations,
                keys,
                all,
                beforeStart);
    }

    private static List<NodeId> numbered(final int count) {
        final List<NodeId> ids = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            ids.add(NodeId.of("n" + i));
        }
        return Collections.unmodifiableList(ids);
    }
}
