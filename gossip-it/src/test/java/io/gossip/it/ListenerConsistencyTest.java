package io.gossip.it;

import static io.gossip.it.NodeMirror.members;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gossip.AgentMode;
import io.gossip.ClusterDomainState;
import io.gossip.GossipEvent;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.QuorumMembership;
import io.gossip.QuorumProvider;
import io.gossip.QuorumStatus;
import io.gossip.StoreKey;
import io.gossip.services.Services;
import io.gossip.spi.MemberStateListener;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Single interleavings of starts, declarations and listeners. The test's thread drives the nodes and runs their listeners. */
@Timeout(120)
class ListenerConsistencyTest {
    private static final StoreKey<Long> KEY = NodeMirror.USERS.key("0");
    private static final Map<String, ClusterDomainState> ACTIVE = Map.of("east", ClusterDomainState.ACTIVE);

    private final List<Gossiper> nodes = new ArrayList<>();

    /** Each evaluation of {@link #interferingMajority} runs one of these, as another thread could. */
    private final Queue<Runnable> interferences = new ConcurrentLinkedQueue<>();

    @AfterEach
    void close() {
        nodes.forEach(Gossiper::close);
    }

    private static GossiperBuilder builder(final String id) {
        return Gossiper.builder()
                .nodeId(id)
                .transport("udp")
                .bind("127.0.0.1:0")
                .clusterDomain("east")
                .joinTime(Duration.ZERO)
                .toleratedPause(Duration.ofSeconds(30))
                .agentMode(AgentMode.INVOKER)
                .listenerExecutor(Runnable::run);
    }

    private Gossiper build(final GossiperBuilder builder, final String members) {
        final Gossiper node = builder.build();
        nodes.add(node);
        node.updateCluster(members(members));
        return node;
    }

    private static NodeMirror mirror(final Gossiper node) {
        return new NodeMirror(node, () -> {});
    }

    private void work() {
        for (int i = 0; i < 5; i++) {
            nodes.forEach(Gossiper::doWork);
        }
    }

    private void workUntil(final BooleanSupplier condition) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    nodes.forEach(Gossiper::doWork);
                    return condition.getAsBoolean();
                });
    }

    @Test
    void shouldLeaveNoGarbageWhenSubscribedWhileTheApplicationOverridesTheStatus() {
        final int cycles = 2_000;
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final Gossiper node = build(builder("a"), "a");
        node.start();
        work();
        node.updateSelfStatus(NodeStatus.DOWN);
        work();
        for (int i = 0; i < 20; i++) {
            node.subscribe(event -> {});
        }
        work();

        final long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < cycles; i++) {
            node.doWork();
        }

        // The limit leaves room for timers that load their classes.
        final long perCycle = (threads.getCurrentThreadAllocatedBytes() - before) / cycles;
        assertTrue(perCycle < 1_000, "perCycle=" + perCycle);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a,old"})
    void shouldCorrectASnapshotFromBeforeTheStart(final String first) {
        final Gossiper node = build(builder("a"), first);
        final NodeMirror mirror = mirror(node);

        node.updateCluster(members("a,b,c"));
        node.start();
        work();

        mirror.assertEqualsNode();
    }

    @Test
    void shouldAddNoEventToAnOrdinaryStart() {
        final List<Class<?>> events = new ArrayList<>();
        final Gossiper node = build(builder("a").listener(event -> events.add(event.getClass())), "a");

        node.start();
        work();

        assertEquals(
                List.of(
                        GossipEvent.Snapshot.class,
                        GossipEvent.QuorumChanged.class,
                        GossipEvent.SelfStatusChanged.class),
                events);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a,b,c"})
    void shouldCorrectASnapshotWhenItsMembersAreReplacedBeforeTheNextCycle(final String brief) {
        final Gossiper node = build(builder("a"), "a,b");
        node.start();

        node.updateCluster(members(brief));
        final NodeMirror mirror = mirror(node);
        node.updateCluster(members("a,b"));
        work();

        mirror.assertEqualsNode();
    }

    @Test
    void shouldCorrectASnapshotWhenItsDomainsAreReplacedBeforeTheNextCycle() {
        final Gossiper node = build(builder("a").quorumProvider(QuorumProvider.failureDomains()), "a");
        node.updateClusterDomainsActiveMap(ACTIVE);
        node.start();

        node.updateClusterDomainsActiveMap(Map.of());
        final NodeMirror mirror = mirror(node);
        node.updateClusterDomainsActiveMap(ACTIVE);
        work();

        mirror.assertEqualsNode();
    }

    @Test
    void shouldCorrectAResyncWhenItsMembersAreReplacedBeforeTheNextCycle() {
        final Queue<Runnable> deliveries = new ConcurrentLinkedQueue<>();
        final Runnable deliver = () -> Stream.generate(deliveries::poll)
                .takeWhile(task -> task != null)
                .forEach(Runnable::run);
        final Gossiper node =
                build(builder("a").listenerExecutor(deliveries::add).listenerCapacity(2), "a");
        node.start();
        final NodeMirror mirror = mirror(node);
        deliver.run();
        node.updateCluster(members("a,b,c,d"));
        work();

        node.updateCluster(members("a,b,c"));
        deliver.run();
        node.updateCluster(members("a,b,c,d"));
        work();
        deliver.run();

        mirror.assertEqualsNode();
    }

    @Test
    void shouldReportTheLossOfAQuorumThatAnOfflineNodeHasShown() {
        final QuorumProvider provider = new QuorumProvider() {
            @Override
            public QuorumStatus evaluate(final QuorumMembership membership) {
                return QuorumProvider.majority().evaluate(membership);
            }

            @Override
            public boolean goesByDomains() {
                return true;
            }
        };
        final Gossiper node = build(builder("a").quorumProvider(provider), "a");
        final NodeMirror mirror = mirror(node);
        node.start();
        node.stop(Duration.ZERO);
        node.start();

        node.updateCluster(members("a,b"));
        work();

        mirror.assertEqualsNode();
    }

    private QuorumStatus interferingMajority(final QuorumMembership membership) {
        Optional.ofNullable(interferences.poll()).ifPresent(Runnable::run);
        return QuorumProvider.majority().evaluate(membership);
    }

    @Test
    void shouldReportMembersThatAreDeclaredDuringTheSnapshotOfARestart() {
        for (int earlier = 0; earlier < 3; earlier++) {
            final Gossiper node = build(builder("a").quorumProvider(this::interferingMajority), "a,b");
            node.start();
            final NodeMirror mirror = mirror(node);
            work();
            node.stop(Duration.ZERO);

            interferences.clear();
            interferences.addAll(Collections.nCopies(earlier, () -> {}));
            interferences.add(() -> node.updateCluster(members("a,c")));
            node.start();
            work();

            mirror.assertEqualsNode();
            node.close();
        }
    }

    @Test
    void shouldReportTheQuorumWhenDeclarationsReverseItDuringTheVerdict() {
        final Gossiper node = build(builder("a").quorumProvider(this::interferingMajority), "a,b");
        node.start();
        final NodeMirror mirror = mirror(node);
        work();

        node.updateCluster(members("a"));
        interferences.add(() -> node.updateCluster(members("a,b")));
        interferences.add(() -> node.updateCluster(members("a")));
        work();

        mirror.assertEqualsNode();
    }

    /** Starts a, b and c, and returns a mirror of a that has a value of c. */
    private NodeMirror startThree() {
        for (final String id : List.of("a", "b", "c")) {
            build(builder(id), "a,b,c").updateSelf(KEY, 1L);
        }
        nodes.get(1).start();
        nodes.get(0).start(nodes.get(1).address());
        nodes.get(2).start(nodes.get(1).address());
        workUntil(() -> nodes.stream().allMatch(node -> node.values(KEY).size() == 3));
        return mirror(nodes.get(0));
    }

    @Test
    void shouldReportTheValuesThatARestartedNodeDrops() {
        final NodeMirror mirror = startThree();
        final Gossiper a = nodes.get(0);
        nodes.forEach(node -> node.stop(Duration.ZERO));

        a.start();
        nodes.get(1).start(a.address());
        workUntil(() -> a.value(NodeId.of("c"), KEY).isEmpty());

        mirror.assertEqualsNode();
    }

    @Test
    @Tag("long")
    void shouldReportTheValuesThatARestartedNodeHides() {
        final NodeMirror mirror = startThree();
        final Gossiper a = nodes.get(0);
        final Gossiper b = nodes.get(1);
        final Gossiper c = nodes.get(2);
        a.stop(Duration.ZERO);
        c.stop(Duration.ofMillis(1));
        // The new record is too large to arrive together with the member table.
        c.updateSelf(StoreKey.bytes("large"), new byte[3_000]);
        c.start(b.address());
        workUntil(() -> b.values(StoreKey.bytes("large")).containsKey(c.nodeId()));
        c.stop(Duration.ofMillis(1));
        workUntil(() -> b.moduleSupport().hasLeft(c.nodeId()));

        a.start(b.address());
        workUntil(() -> a.moduleSupport().hasLeft(c.nodeId()));

        mirror.assertEqualsNode();
    }

    @Test
    void shouldRemoveAnInstanceThatWasOfferedOnlyWhileItsWatchReadIt() {
        final Gossiper node = build(builder("a"), "a");
        final Services services = Services.of(node);
        final List<Integer> sizes = new ArrayList<>();
        node.start();
        work();
        node.subscribe(new MemberStateListener() {
            @Override
            public void onEvent(final GossipEvent event) {}

            @Override
            public void onMemberStateChanged() {
                services.offer("billing", 80);
            }
        });
        services.watch("billing", instances -> {
            sizes.add(instances.size());
            services.withdraw("billing");
        });

        node.updateCluster(members("a,b"));
        work();

        assertEquals(List.of(0, 1, 0), sizes);
    }

    @Test
    void shouldRemoveAnInstanceThatAStoppedNodeWithdraws() {
        final Gossiper node = build(builder("a"), "a");
        final Services services = Services.of(node);
        final List<Integer> sizes = new ArrayList<>();
        services.offer("billing", 80);
        services.watch("billing", instances -> sizes.add(instances.size()));
        node.start();
        node.stop(Duration.ZERO);

        services.withdraw("billing");

        assertEquals(List.of(1, 0), sizes);
    }
}
