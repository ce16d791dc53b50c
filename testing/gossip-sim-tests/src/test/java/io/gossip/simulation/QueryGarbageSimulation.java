package io.gossip.simulation;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gossip.GossipStore;
import io.gossip.Gossiper;
import io.gossip.KeyPrefix;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.duties.Duties;
import io.gossip.duties.Duty;
import io.gossip.duties.LeaderElection;
import io.gossip.duties.Term;
import io.gossip.services.Endpoint;
import io.gossip.services.Instance;
import io.gossip.services.Places;
import io.gossip.services.Services;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Measures the garbage of each public query in a small and a large cluster, while the members write only an unrelated key. */
@Tag("long")
@Tag("platform")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class QueryGarbageSimulation {
    private static final int SMALL = 4;
    private static final int LARGE = 24;
    private static final int SHARDS = 64;

    /** The limit for a call that suits a hot path. */
    private static final int HOT_BYTES = 200;

    /** The limit for any other call, or for each element of its result. A copy of a member's whole record must fit. */
    private static final int ELEMENT_BYTES = 5_000;

    private static final StoreKey<Long> LOAD = StoreKey.int64("load");
    private static final KeyPrefix<Long> ROOMS = KeyPrefix.int64("room/");
    private static final NodeId PEER = NodeId.of("n0");

    private static final List<Class<?>> TYPES =
            List.of(Gossiper.class, Services.class, Instance.class, Places.class, Duties.class, LeaderElection.class);

    /** Methods with a result that change, create, send or wait for something, so that they are no queries. Only a real node has {@code keys}. */
    private static final Set<String> COMMANDS =
            Set.of(("Gossiper.start Gossiper.stop Gossiper.durable Gossiper.joinAsync"
                            + " Gossiper.removeSelf Gossiper.updateClusterDomainsActiveMap Gossiper.updateSelfClusterDomain"
                            + " Gossiper.externalNodeLeave Gossiper.forget Gossiper.ping Gossiper.pingAsync Gossiper.await"
                            + " Gossiper.awaitStatus Gossiper.awaitRecords Gossiper.publishBlocking Gossiper.subscribe"
                            + " Gossiper.subscribeToPrefix Gossiper.watch Gossiper.doWork Gossiper.keys Services.zone Services.drainTime"
                            + " Services.drain Services.watch Services.watchCandidates Duties.application Duties.election"
                            + " Duties.handOverTimeout Duties.handOver Duties.lock Duties.tryTake Duties.takeLater"
                            + " Duties.reservation Duties.reservationAsync Duties.forceRelease Duties.forceReleaseAsync"
                            + " LeaderElection.awaitLeadership")
                    .split(" ", -1));

    private static final List<Row> ROWS = List.of(
            hot("Gossiper.nodeId", at -> at.node.nodeId()),
            hot("Gossiper.selfStatus", at -> at.node.selfStatus()),
            hot("Gossiper.value", at -> at.node.value(PEER, LOAD)),
            hot("Gossiper.read", at -> at.node.read(PEER, LOAD, (c, n, v, buffer, offset, length) -> {})),
            hot("Gossiper.forEachValue", at -> at.node.forEachValue(LOAD, (id, c, n, v, buffer, offset, length) -> {})),
            hot("Gossiper.forEachEntry", at -> at.node.forEachEntry(ROOMS, (id, buffer, k, kLength, v, vLength) -> {})),
            hot("Gossiper.view", at -> at.node.view()),
            hot("Gossiper.metaInfo", at -> at.node.metaInfo()),
            hot("Gossiper.address", at -> at.node.address()),
            hot("Gossiper.gossipInterval", at -> at.node.gossipInterval()),
            hot("Gossiper.messenger", at -> at.node.messenger()),
            hot("Gossiper.moduleSupport", at -> at.node.moduleSupport()),
            hot("Gossiper.configuration", at -> at.node.configuration()),
            hot("Gossiper.httpAddress", at -> at.node.httpAddress()),
            hot("Gossiper.wireVersion", at -> at.node.wireVersion(PEER)),
            hot("Gossiper.idleTimeNs", at -> at.node.idleTimeNs()),
            constant("Gossiper.handle", at -> at.node.handle(PEER, LOAD)),
            constant("Gossiper.health", at -> at.node.health()),
            followsResult("Gossiper.counters", at -> at.node.counters()),
            constant("Gossiper.storeKeys", at -> at.node.storeKeys()),
            constant("Gossiper.localNodeInfo", at -> at.node.localNodeInfo(PEER)),
            followsResult("Gossiper.values", at -> at.node.values(LOAD)),
            followsResult("Gossiper.storeKeyValue", at -> at.node.storeKeyValue(LOAD)),
            followsResult("Gossiper.entries", at -> at.node.entries(ROOMS)),
            followsResult("Gossiper.localState", at -> at.node.localState()),
            followsResult("Gossiper.nodes", at -> at.node.nodes()),
            hot("Services.choose", at -> at.services.choose("web")),
            hot("Services.choose of another spelling", at -> at.services.choose("WEB")),
            hot("Services.choose of an unknown service", at -> at.services.choose("unknown")),
            hot("Services.instances", at -> at.services.instances("web")),
            hot("Services.liveInstances", at -> at.services.liveInstances("web")),
            hot("Services.candidates", at -> at.services.candidates("web")),
            constant("Services.names", at -> at.services.names()),
            hot("Instance.node", at -> at.instance().node()),
            hot("Instance.service", at -> at.instance().service()),
            hot("Instance.address", at -> at.instance().address()),
            hot("Instance.isSecure", at -> at.instance().isSecure()),
            hot("Instance.zone", at -> at.instance().zone()),
            hot("Instance.version", at -> at.instance().version()),
            hot("Instance.metadata", at -> at.instance().metadata()),
            hot("Instance.uri", at -> at.instance().uri()),
            hot("Instance.begin", at -> {
                at.instance().begin().close();
                return at;
            }),
            hot("Places.members", at -> at.places.members("account")),
            hot("Places.members of a number", at -> at.places.members(7)),
            followsResult("Places.shares", at -> at.places.shares()),
            hot("Duties.holder", at -> at.duties.holder("orders", 7).orElseThrow()),
            hot("Duties.holder of an unknown name", at -> at.duties.holder("unknown")),
            hot("Duties.isVoterStarting", at -> at.duties.isVoterStarting()),
            hot("LeaderElection.leader", at -> at.election.leader().orElseThrow()),
            hot("LeaderElection.isLeader", at -> at.election.isLeader()),
            hot("LeaderElection.fencingToken", at -> at.election.fencingToken()));

    private Caller small;
    private Caller large;

    private enum Cost {
        /** At most {@link #HOT_BYTES}. */
        HOT,
        /** The same in both clusters. */
        CONSTANT,
        /** At most twice as much for each element of the result among six times as many members, since elements differ in size. */
        FOLLOWS_RESULT
    }

    /** @param name the type and the method, and optionally the case after a space */
    record Row(String name, Cost cost, Function<Caller, Object> call) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static Row hot(final String name, final Function<Caller, Object> call) {
        return new Row(name, Cost.HOT, call);
    }

    private static Row constant(final String name, final Function<Caller, Object> call) {
        return new Row(name, Cost.CONSTANT, call);
    }

    private static Row followsResult(final String name, final Function<Caller, Object> call) {
        return new Row(name, Cost.FOLLOWS_RESULT, call);
    }

    /** The last member of a cluster in which all use every module. */
    private static final class Caller implements Duty {
        final VirtualCluster cluster;
        Gossiper node;
        Services services;
        Places places;
        Duties duties;
        LeaderElection election;
        long load;

        Caller(final int size) {
            cluster = VirtualCluster.builder().nodes(size).seed(1).start();
            for (final VirtualNode member : cluster.nodes()) {
                node = member.gossiper();
                node.updateSelf(ROOMS.key("hall"), 1L);
                duties = Duties.of(node, "n0", "n1", "n2");
                duties.offer("orders", SHARDS, this);
                election = duties.election("report");
                services = Services.of(node).zone("zone" + load++ % 3);
                services.offer("web", Endpoint.at(8080).metadata("weight", "2"));
                places = Places.of(node, "accounts", 2);
                places.join();
            }
            cluster.await("all see all", cluster.views()::allSeeTheLive, ofMinutes(1));
            cluster.run(ofSeconds(15));
            writeLoads();
        }

        Instance instance() {
            return services.instances("web").get(0);
        }

        private void writeLoads() {
            load++;
            node.updateSelf(LOAD, load);
            cluster.node(PEER.value()).store().updateSelf(LOAD, load);
            cluster.await("the load arrives", () -> node.value(PEER, LOAD).orElse(0L) == load, ofSeconds(1));
        }

        /** Returns the least garbage of the first call after a write, so that a collection of the thread's buffers does not count. */
        long garbage(final Row row) {
            final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            long least = Long.MAX_VALUE;
            for (int i = 0; i < 8; i++) {
                writeLoads();
                final long before = threads.getCurrentThreadAllocatedBytes();
                final Object _ = row.call.apply(this);
                least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
            }
            return least;
        }

        int elements(final Row row) {
            final Object result = row.call.apply(this);
            return result instanceof Map<?, ?> map ? map.size() : ((Collection<?>) result).size();
        }

        @Override
        public void begin(final Term term) {}

        @Override
        public void end(final Term term) {}
    }

    @BeforeAll
    void start() {
        small = new Caller(SMALL);
        large = new Caller(LARGE);
    }

    static List<Row> rows() {
        return ROWS;
    }

    @ParameterizedTest
    @MethodSource("rows")
    void shouldMakeNoMoreGarbageThanItsRowAllows(final Row row) {
        // The small cluster goes first, so that compilation can only favour the large one.
        final long smallBytes = small.garbage(row);
        final long largeBytes = large.garbage(row);
        final long limit = switch (row.cost) {
            case HOT -> HOT_BYTES;
            case CONSTANT -> Math.min(ELEMENT_BYTES, smallBytes + HOT_BYTES);
            case FOLLOWS_RESULT -> Math.min(ELEMENT_BYTES, 2 * smallBytes / small.elements(row)) * large.elements(row);
        };
        assertTrue(Math.max(smallBytes, largeBytes) <= limit, row + " small=" + smallBytes + " large=" + largeBytes);
    }

    @Test
    void shouldHaveARowForEachQuery() {
        assertTrue(GossipStore.class.isAssignableFrom(Gossiper.class), "the rows of Gossiper cover GossipStore");
        final Set<String> methods = TYPES.stream()
                .flatMap(type -> Stream.of(type.getMethods())
                        .filter(QueryGarbageSimulation::mayBeQuery)
                        .map(method -> type.getSimpleName() + "." + method.getName()))
                .collect(Collectors.toCollection(TreeSet::new));
        final Set<String> listed = Stream.concat(
                        COMMANDS.stream(), ROWS.stream().map(row -> row.name.split(" ", 2)[0]))
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(methods, listed);
    }

    private static boolean mayBeQuery(final Method method) {
        return method.getReturnType() != void.class
                && !Modifier.isStatic(method.getModifiers())
                && Stream.of(Object.class.getMethods())
                        .noneMatch(inherited -> inherited.getName().equals(method.getName()));
    }
}
