package io.gossip.sim;

import io.gossip.InvalidValueException;
import io.gossip.LifecycleException;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeConfig;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.UnknownNodeException;
import io.gossip.core.node.Commons;
import io.gossip.core.node.GossipNode;
import io.gossip.core.seal.KeyCipher;
import io.gossip.core.seal.SealKey;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.network.NetworkFaults;
import io.gossip.sim.network.SharedLink;
import io.gossip.sim.network.Traffic;
import io.gossip.sim.network.VirtualNetwork;
import io.gossip.sim.time.RandomStreams;
import io.gossip.sim.time.VirtualClock;
import io.gossip.sim.time.VirtualTime;
import io.gossip.sim.trace.TraceKind;
import io.gossip.spi.Arguments;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * A cluster of real protocol nodes in virtual time, with the words to drive it, to break it and to look at it. All of it
 * runs on the calling thread, only while {@link #run} or one of its kin is called, and comes out the same for the same
 * seed and the same calls. Methods that name a node throw {@link UnknownNodeException} when there is none of that name
 * and {@link LifecycleException} when it is not in the state they need; nothing was changed then.
 */
public final class VirtualCluster {
    /** Port of all addresses that nobody chose. */
    public static final int PORT = 7946;

    private final VirtualNetwork network;
    private final VirtualTime time;
    private final RandomStreams streams;
    private final ClusterSettings settings;
    private final Duration tick;
    private final NodeTable nodes = new NodeTable();
    private final ClusterViews views = new ClusterViews(nodes.all());
    /** By cluster id and gossip version, which tests may give each node differently. */
    private final Map<List<String>, Commons> commons = new HashMap<>();

    private BooleanSupplier isMemoryShort = () -> false;

    private final Map<SealKey, KeyCipher> ciphers = new HashMap<>();
    /** Duty cycles that are under way: one, or more where code of a listener's changes another node. */
    private int cycles;

    /** Held while time advances, because a test may pass the cluster to another thread and at once wait for a {@link VirtualFuture}. */
    private final ReentrantLock driving = new ReentrantLock();

    /** The thread that advanced time last, or else built the cluster. */
    private volatile Thread driver = Thread.currentThread();

    /** Not thrown yet, or null. */
    private SimulationException listenerFailure;

    VirtualCluster(
            final VirtualNetwork network,
            final RandomStreams streams,
            final ClusterSettings settings,
            final Duration tick) {
        this.network = network;
        this.time = network.time();
        this.streams = streams;
        this.settings = settings;
        this.tick = tick;
    }

    /** {@return a description of a cluster to be changed and started} */
    public static VirtualClusterBuilder builder() {
        return new VirtualClusterBuilder();
    }

    // Looking

    /** {@return the node of that id, running or not} */
    public VirtualNode node(final String id) {
        return nodes.require(id);
    }

    /** {@return all nodes in the order of their addition} */
    public Collection<VirtualNode> nodes() {
        return nodes.all();
    }

    /** {@return questions about what all nodes see} */
    public ClusterViews views() {
        return views;
    }

    /** {@return the network underneath} */
    public VirtualNetwork network() {
        return network;
    }

    /** {@return virtual time since the beginning} */
    public Duration elapsed() {
        return Duration.ofNanos(time.elapsedNs());
    }

    /** {@return hash of everything that happened: the same for the same seed and the same calls, on every JVM} */
    public long traceHash() {
        return network.trace().hash();
    }

    /** {@return what the node reported in all its lives} */
    public List<ObservedEvent> events(final String id) {
        return node(id).events();
    }

    /** {@return what the node sent and received on a lane in all its lives} */
    public Traffic traffic(final String id, final Lane lane) {
        return node(id).traffic(lane);
    }

    /** {@return what all nodes sent and received on a lane} */
    public Traffic totalTraffic(final Lane lane) {
        return network.totalTraffic(lane);
    }

    // Running

    /** Lets virtual time pass. */
    public void run(final Duration span) {
        advanceTo(time.nowNs() + VirtualTime.notNegative(span, "span"));
    }

    private void advanceTo(final long limitNs) {
        driving.lock();
        try {
            driver = Thread.currentThread();
            time.runUntil(limitNs);
        } finally {
            driving.unlock();
        }
    }

    /** Lets gossip rounds pass. */
    public void runTicks(final int count) {
        if (count < 0) {
            throw new InvalidValueException("must not be negative, ticks=" + count);
        }
        run(tick.multipliedBy(count));
    }

    /**
     * Runs until a condition holds; it is looked at now and then at every check interval.
     *
     * @param condition must not change anything
     * @param limit longest run
     * @return how long it took, or empty when the time was over first
     */
    public Optional<Duration> runUntil(final BooleanSupplier condition, final Duration limit) {
        Arguments.notNull(condition, "condition");
        final long beginNs = time.nowNs();
        final long limitNs = beginNs + VirtualTime.notNegative(limit, "limit");
        while (!condition.getAsBoolean()) {
            if (time.nowNs() >= limitNs) {
                return Optional.empty();
            }
            advanceTo(Math.min(limitNs, time.nowNs() + settings.checkInterval().toNanos()));
        }
        return Optional.of(Duration.ofNanos(time.nowNs() - beginNs));
    }

    /**
     * The same for what must come.
     *
     * @param what the condition in words, for the error
     * @throws SimulationException when the time is over first
     */
    public Duration await(final String what, final BooleanSupplier condition, final Duration limit) {
        Arguments.notNull(what, "what");
        return runUntil(condition, limit)
                .orElseThrow(() ->
                        failure("the condition was not met in time, awaited='" + what + "' limit=" + limit, null));
    }

    // Changing

    /** Adds a node at the next free address and starts it. */
    public VirtualNode add(final String id) {
        nodes.requireUnused(NodeId.of(id));
        final VirtualNode node = create(NodeId.of(id));
        node.start();
        return node;
    }

    /** Writes a key of a node and lets it notice. A frozen node notices when it goes on. */
    public <T> void write(final String id, final StoreKey<T> key, final T value) {
        final VirtualNode node = node(id);
        node.store().updateSelf(key, value);
        node.note(TraceKind.WRITTEN, key.name());
        node.runNow();
    }

    /** Kills a node as by {@code kill -9}: its memory is lost, nobody is told. */
    public void crash(final String id) {
        node(id).crash();
    }

    /** Starts a node that is down, in a new life with nothing in memory, at its old address. */
    public void restart(final String id) {
        node(id).start();
    }

    /**
     * Starts a node that is down with a generation counter one above its last, as a node with a durable directory does. {@link #restart}
     * takes the counter from the wall clock instead. The node's values are not restored.
     */
    public void restartInNextGeneration(final String id) {
        node(id).startInNextGeneration();
    }

    /** Starts a node that is down at another address; the network counts that as a new machine among the unnamed rest. */
    public void restartAt(final String id, final NodeAddress address) {
        node(id).startAt(address);
    }

    /**
     * Gives a running node another address, as a new DHCP lease does. The old address becomes unreachable, and its links and faults do not
     * apply to the new one.
     *
     * @param noticedAfter the time until the node advertises the new address, which is up to 3 s on a real machine
     */
    public void move(final String id, final NodeAddress address, final Duration noticedAfter) {
        node(id).moveTo(address, noticedAfter);
    }

    /** Makes a node say good-bye; it goes on until it has, then it is down. */
    public void leave(final String id) {
        node(id).leave();
    }

    /** Freezes a node's process, as SIGSTOP does: packets to it fill its socket buffer, its clocks go on. */
    public void pause(final String id) {
        node(id).pause();
    }

    /** Lets a frozen node go on. */
    public void resume(final String id) {
        node(id).resume();
    }

    /**
     * Deschedules a node's protocol thread at random between two packets of a poll, as a busy host does. Packets that arrive during the
     * pause are handled in the same duty cycle, while listeners and other application code keep running. The setting ends with the process.
     *
     * @param probability the probability of a pause after each packet, from 0 to 1; 0 ends the fault
     * @param pause the length of each pause
     */
    public void deschedule(final String id, final double probability, final Duration pause) {
        node(id).deschedule(probability, pause);
    }

    /**
     * Suspends a node's machine, as closing a laptop does: nothing runs, what is sent to it is lost, and its monotonic clock stands
     * still.
     */
    public void suspend(final String id) {
        node(id).suspend();
    }

    /** Lets a suspended machine go on. */
    public void wake(final String id) {
        node(id).wake();
    }

    /**
     * Slow processing of messages: none leaves the node any more, and none that arrives is handled, while its timers run on. Those
     * that arrive fill its socket buffer.
     */
    public void block(final String id) {
        node(id).block();
    }

    /** Undoes {@link #block}: all that was to be sent leaves now, then all that waits is handled. */
    public void unblock(final String id) {
        node(id).unblock();
    }

    /** Steps a node's wall clock, backwards when negative; its monotonic clock does not notice. */
    public void stepClock(final String id, final Duration by) {
        node(id).stepClock(by);
    }

    /**
     * Changes the keys of a node, as another key file does: it notices within a duty cycle, or in its next life.
     *
     * @param lines all of them, see {@link io.gossip.GossipKeys}
     */
    public void keys(final String id, final String... lines) {
        node(id).keys(List.of(Arguments.notNull(lines, "keys")));
    }

    // Breaking the network

    /** Cuts off these nodes from the rest; they still reach each other. Replaces an earlier partition. */
    public void partition(final String... island) {
        partition(List.of(new LinkedHashSet<>(Arrays.asList(Arguments.notNull(island, "island")))));
    }

    /** Splits the network into islands; nodes in none of them are one more. Replaces an earlier partition. */
    public void partition(final List<Set<String>> islands) {
        faults().partition(Arguments.notNull(islands, "islands").stream()
                .map(island -> Arguments.notNull(island, "island").stream()
                        .map(this::addressOf)
                        .collect(Collectors.toSet()))
                .toList());
    }

    /** Undoes partitions, cuts and narrow ways. */
    public void heal() {
        faults().heal();
    }

    /** Lets nothing through from one node to another; see {@link NetworkFaults#cut}. */
    public void cut(final String from, final String to) {
        faults().cut(addressOf(from), addressOf(to));
    }

    /** Undoes {@link #cut} of that direction. */
    public void mend(final String from, final String to) {
        faults().mend(addressOf(from), addressOf(to));
    }

    /** Lets no datagram through from one node to another; see {@link NetworkFaults#cutDatagrams}. */
    public void cutDatagrams(final String from, final String to) {
        faults().cutDatagrams(addressOf(from), addressOf(to));
    }

    /** Undoes {@link #cutDatagrams} of that direction. */
    public void mendDatagrams(final String from, final String to) {
        faults().mendDatagrams(addressOf(from), addressOf(to));
    }

    /** Lets no message of the reliable lane through from one node to another; see {@link NetworkFaults#cutStreams}. */
    public void cutStreams(final String from, final String to) {
        faults().cutStreams(addressOf(from), addressOf(to));
    }

    /** The same, but connections are refused as if nobody listened; see {@link NetworkFaults#rejectStreams}. */
    public void rejectStreams(final String from, final String to) {
        faults().rejectStreams(addressOf(from), addressOf(to));
    }

    /** Undoes {@link #cutStreams} and {@link #rejectStreams} of that direction. */
    public void mendStreams(final String from, final String to) {
        faults().mendStreams(addressOf(from), addressOf(to));
    }

    /** Lets nothing through from one node to another that is longer; see {@link NetworkFaults#narrow}. */
    public void narrow(final String from, final String to, final int length) {
        faults().narrow(addressOf(from), addressOf(to), length);
    }

    /** Sends of that node fail with a code and nothing reaches it. */
    public void interfaceDown(final String id) {
        faults().interfaceDown(addressOf(id));
    }

    /** Undoes {@link #interfaceDown}. */
    public void interfaceUp(final String id) {
        faults().interfaceUp(addressOf(id));
    }

    /** Changes all links that have no model of their own. */
    public void link(final LinkModel link) {
        faults().link(link);
    }

    /** Changes what a node sends and receives; null: as the others. */
    public void link(final String id, final LinkModel link) {
        faults().link(addressOf(id), link);
    }

    /** Changes what one node sends to another; null: as the others. */
    public void link(final String from, final String to, final LinkModel link) {
        faults().link(addressOf(from), addressOf(to), link);
    }

    /** Lets what some nodes send to others share one link from now on; see {@link NetworkFaults#share}. */
    public SharedLink share(final Set<String> senders, final Set<String> receivers) {
        return faults().share(addressesOf(senders, "senders"), addressesOf(receivers, "receivers"));
    }

    private Set<NodeAddress> addressesOf(final Set<String> ids, final String name) {
        return Arguments.notNull(ids, name).stream().map(this::addressOf).collect(Collectors.toSet());
    }

    /** Limits all that a node sends, and likewise all that it receives. */
    public void bandwidth(final String id, final Bandwidth value) {
        faults().bandwidth(addressOf(id), value);
    }

    /** Makes an allocation of direct memory for the nodes' long packets throw an {@link OutOfMemoryError} whenever the condition holds. */
    public void failDirectMemory(final BooleanSupplier condition) {
        isMemoryShort = Arguments.notNull(condition, "condition");
    }

    /** Changes how many packets the socket buffer of a node holds; one more is dropped. */
    public void socketBuffer(final String id, final int packets) {
        faults().socketBuffer(addressOf(id), packets);
    }

    // For the nodes

    void beginCycle() {
        cycles++;
    }

    void endCycle() {
        cycles--;
    }

    boolean isInCycle() {
        return cycles > 0;
    }

    /** The node catches whatever a listener throws, so the failure is kept until the end of a duty cycle. */
    void onListenerFailure(final NodeId id, final Throwable cause) {
        if (settings.failsOnListenerError() && listenerFailure == null) {
            listenerFailure = failure("a listener threw an exception, nodeId=" + id, cause);
        }
    }

    void throwListenerFailure() {
        final SimulationException pending = listenerFailure;
        if (pending != null) {
            listenerFailure = null;
            throw pending;
        }
    }

    /** Runs a wait that advances time and returns true, unless another thread runs the cluster or the caller is in a duty cycle. */
    boolean tryDrive(final Runnable wait) {
        if (!Thread.currentThread().equals(driver) || !driving.tryLock()) {
            return false;
        }
        try {
            if (isInCycle()) {
                return false;
            }
            wait.run();
            return true;
        } finally {
            driving.unlock();
        }
    }

    /** For code that waits. In a duty cycle it would wait for itself. */
    void runFromOutside(final BooleanSupplier condition, final Duration limit) {
        if (cycles > 0) {
            throw new LifecycleException(
                    "a listener must not wait for the cluster or advance its time, elapsed=" + elapsed());
        }
        final Optional<Duration> unused = runUntil(condition, limit);
    }

    ClusterSettings settings() {
        return settings;
    }

    RandomStreams streams() {
        return streams;
    }

    void startAll(final List<NodeId> ids) {
        ids.forEach(this::create);
        nodes.chooseSeeds(settings.seedNodes());
        Duration at = Duration.ZERO;
        for (final VirtualNode node : nodes.all()) {
            if (at.isZero()) {
                node.start();
            } else {
                time.scheduleAfter(at, () -> startIfDown(node));
            }
            at = at.plus(settings.startSpacing());
        }
    }

    /** In MANAGED mode every node is told of all nodes there are, where they are now. */
    void declareTo(final GossipNode node) {
        if (settings.membershipMode() == MembershipMode.MANAGED) {
            node.updateCluster(nodes.declaration(settings.onlookers()));
        }
        settings.beforeStart().accept(this, node);
    }

    List<NodeAddress> seedsFor(final VirtualNode node) {
        return nodes.seedsFor(node);
    }

    /** All nodes run on one thread. */
    Commons commons(final NodeConfig config) {
        return commons.computeIfAbsent(
                List.of(config.clusterId(), config.gossipVersion()),
                cluster -> Commons.shared(config, this::allocateDirect));
    }

    private NioBuffer allocateDirect(final int capacity) {
        if (isMemoryShort.getAsBoolean()) {
            throw new OutOfMemoryError("simulated shortage of direct memory, capacity=" + capacity);
        }
        return NioBuffer.allocateDirect(capacity);
    }

    /** The same for all nodes that have the key. */
    KeyCipher cipher(final SealKey key) {
        return ciphers.computeIfAbsent(key, KeyCipher::new);
    }

    SimulationException failure(final String fact, final Throwable cause) {
        return new SimulationException(
                fact + " elapsed=" + elapsed() + " seed=" + streams.seed() + " lastEvents=\n  "
                        + String.join("\n  ", network.trace().lastEvents()),
                cause);
    }

    /** A test may have started the node before its turn. */
    private static void startIfDown(final VirtualNode node) {
        if (node.life() == 0) {
            node.start();
        }
    }

    private VirtualNode create(final NodeId id) {
        // Two bits less than a long has: no sum with it overflows in a thousand years.
        final long originNs = streams.seedOf("origin/" + id) >> 2;
        final VirtualNode node = new VirtualNode(this, id, nodes.nextAddress(), new VirtualClock(time, originNs));
        nodes.add(node);
        return node;
    }

    private NodeAddress addressOf(final String id) {
        return node(id).address();
    }

    private NetworkFaults faults() {
        return network.faults();
    }
}
