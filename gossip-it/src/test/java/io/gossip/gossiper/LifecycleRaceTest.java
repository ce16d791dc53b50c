package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.AgentMode;
import io.gossip.ClusterDomainState;
import io.gossip.GossipException;
import io.gossip.GossipTimeoutException;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.LifecycleException;
import io.gossip.MembershipMode;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.QuorumMembership;
import io.gossip.QuorumProvider;
import io.gossip.QuorumStatus;
import io.gossip.StoreKey;
import io.gossip.duties.Duties;
import io.gossip.duties.DutyLock;
import io.gossip.duties.LockAttempt;
import io.gossip.it.CountingDuty;
import io.gossip.it.NodeMirror;
import io.gossip.it.TransportUnderTest;
import io.gossip.jqwik.DriverFolder;
import io.gossip.services.Services;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportProvider;
import io.gossip.transport.aeron.AeronTransportProvider;
import io.gossip.transport.udp.UdpTransportProvider;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Several threads call the lifecycle of one node and its modules, and interrupt each other. A seed fixes the settings and each thread's calls, but not
 * their interleaving. {@code -Dseeds} sets the number of seeds.
 */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LifecycleRaceTest {
    private static final int THREADS = 4;
    private static final int CALLS = 60;
    private static final Duration SHORT = Duration.ofMillis(5);
    private static final Duration DUTY_TIME = Duration.ofSeconds(1);
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final StoreKey<Long> KEY = NodeMirror.USERS.key("0");
    private static final Map<String, ClusterDomainState> ACTIVE = Map.of("east", ClusterDomainState.ACTIVE);

    @TempDir
    private Path directory;

    @DriverFolder
    private Path drivers;

    private final CountingDuty duty = new CountingDuty(() -> LockSupport.parkNanos(SHORT.toNanos()));

    private final RecordingProvider transports = new RecordingProvider();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final Queue<CompletableFuture<?>> futures = new ConcurrentLinkedQueue<>();

    /** The exceptions that the Javadoc of a call allows on a healthy machine. */
    private enum Allowed {
        NONE,
        WRONG_PHASE,
        WRONG_PHASE_OR_NO_ANSWER;

        boolean covers(final Throwable failure) {
            final boolean isUnanswered = failure instanceof GossipTimeoutException
                    || (failure instanceof GossipException
                            && failure.getMessage().startsWith("interrupted"));
            return failure instanceof LifecycleException
                    ? this != NONE
                    : isUnanswered && this == WRONG_PHASE_OR_NO_ANSWER;
        }
    }

    private record Call(String name, Allowed allowed, Runnable action) {}

    private record Racer(Gossiper node, Services services, Duties duties) {}

    private static final class RecordingProvider implements TransportProvider {
        final Queue<Transport> opened = new ConcurrentLinkedQueue<>();
        volatile Runnable whileOpening = () -> {};
        volatile TransportProvider delegate = new UdpTransportProvider();

        @Override
        public String name() {
            return delegate.name();
        }

        @Override
        public Transport open(final TransportConfiguration configuration) {
            whileOpening.run();
            final Transport transport = delegate.open(configuration);
            opened.add(transport);
            return transport;
        }
    }

    private GossiperBuilder racer() {
        return Gossiper.node("racer")
                .transportProvider(transports)
                .clusterDomain("east")
                .joinTime(SHORT)
                .leaveAtClose(SHORT)
                .leaveAtShutdown(SHORT);
    }

    @ParameterizedTest
    @CsvSource({
        "UDP, OWN_THREAD, peer, 12",
        "UDP, INVOKER, peer, 12",
        "UDP, OWN_THREAD, racer, 4",
        "UDP, INVOKER, racer, 4",
        "AERON, OWN_THREAD, racer, 2",
        "AERON, INVOKER, peer, 2"
    })
    @Tag("long")
    void shouldNeitherHangNorLeakNorThrowWhatIsNotDocumented(
            final TransportUnderTest transport, final AgentMode mode, final String voter, final int seeds)
            throws InterruptedException {
        final List<WeakReference<Gossiper>> closed = new ArrayList<>();
        if (transport == TransportUnderTest.AERON) {
            transports.delegate = new AeronTransportProvider();
        }
        try (Gossiper peer = transport
                .select(Gossiper.node("peer"), drivers)
                .leaveAtClose(Duration.ZERO)
                .dutyTime(DUTY_TIME)
                .build()) {
            Duties.of(peer, voter);
            peer.updateSelf(KEY, 1L);
            peer.start();
            final int first = Integer.getInteger("seeds.first", 1);
            for (int seed = first; seed < first + Integer.getInteger("seeds", seeds); seed++) {
                final GossiperBuilder builder = transport
                        .select(racer(), drivers)
                        .transportProvider(transports)
                        .voters(voter)
                        .agentMode(mode);
                closed.add(raceUntilClosed(builder, new SplittableRandom(seed), peer, seed % 2 == 0));
                assertNothingIsLeft("seed=" + seed);
            }
        }
        await("the closed nodes are unreachable", () -> {
            System.gc();
            return closed.stream().allMatch(node -> node.refersTo(null));
        });
    }

    /** Either the closes race with the other calls, or the node first has to work again, and its peer must then see it leave. */
    private WeakReference<Gossiper> raceUntilClosed(
            final GossiperBuilder builder, final SplittableRandom random, final Gossiper peer, final boolean restarts)
            throws InterruptedException {
        final Racer racer = build(builder, random, peer);
        final Gossiper node = racer.node();
        final NodeMirror mirror = new NodeMirror(node, () -> {});
        final boolean closesDuties = random.nextInt(8) != 0;
        final Call close = new Call("close", Allowed.NONE, () -> {
            node.close();
            if (closesDuties) {
                racer.duties().close();
            }
        });
        try (node) {
            race(calls(racer, peer), CALLS, restarts ? List.of() : List.of(close), random);
            if (restarts) {
                assertWorksAfterARestart(racer, mirror, peer);
                race(List.of(close), 1, List.of(), random);
                await("the peer sees a leave", () -> peer.moduleSupport().hasLeft(node.nodeId()));
            }
        }
        return new WeakReference<>(node);
    }

    private Racer build(final GossiperBuilder builder, final SplittableRandom random, final Gossiper peer) {
        builder.dutyTime(DUTY_TIME)
                .quorumProvider(random.nextBoolean() ? QuorumProvider.failureDomains() : QuorumProvider.majority())
                .awaitRecords(random.nextBoolean() ? SHORT : Duration.ZERO);
        if (random.nextBoolean()) {
            builder.durableDirectory(directory);
        }
        if (random.nextBoolean()) {
            builder.expectedMembers(2).seeds(() -> Set.of(peer.address()));
        } else if (random.nextBoolean()) {
            builder.members("racer", "peer");
        }
        final Gossiper node = builder.build();
        final Racer racer = new Racer(node, Services.of(node), Duties.of(node));
        racer.services().offer("lasting", 80);
        racer.duties().offer("duty", 2, duty);
        return racer;
    }

    private void assertWorksAfterARestart(final Racer racer, final NodeMirror mirror, final Gossiper peer) {
        final Gossiper node = racer.node();
        node.updateClusterDomainsActiveMap(ACTIVE);
        node.updateCluster(NodeMirror.members("racer,peer"));
        racer.services().withdraw(NodeMirror.SERVICE);
        make(new Call("leave", Allowed.WRONG_PHASE, () -> node.stop(SHORT)));
        node.start(peer.address());

        final CompletableFuture<LockAttempt> attempt =
                racer.duties().lock("last", LIMIT).acquireAsync(LIMIT);
        assertTrue(node.await(store -> attempt.isDone(), LIMIT));
        attempt.join()
                .lock()
                .orElseThrow(() -> new AssertionError(attempt.join()))
                .close();
        final Services seen = Services.of(peer);
        Awaitility.await().atMost(LIMIT).pollInterval(SHORT).untilAsserted(() -> {
            if (node.configuration().agentMode() == AgentMode.INVOKER) {
                node.doWork();
            }
            assertEquals(2, node.view().up().size());
            assertEquals(
                    node.view().members().get(node.nodeId()).incarnation(),
                    peer.view().members().get(node.nodeId()).incarnation());
            assertEquals(1, seen.liveInstances("lasting").size());
            assertEquals(Set.of("lasting"), seen.names());
            mirror.assertEqualsNode();
        });
    }

    /** Each thread makes a number of random calls, and then the last ones. */
    private void race(final List<Call> calls, final int count, final List<Call> last, final SplittableRandom random)
            throws InterruptedException {
        final List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < THREADS; i++) {
            final SplittableRandom own = random.split();
            threads.add(new Thread(() -> {
                for (int call = 0; call < count; call++) {
                    if (own.nextInt(8) == 0) {
                        threads.get(own.nextInt(THREADS)).interrupt();
                    }
                    make(calls.get(own.nextInt(calls.size())));
                    LockSupport.parkNanos(own.nextInt(2_000_000));
                }
                last.forEach(this::make);
            }));
        }
        threads.forEach(Thread::start);
        for (final Thread thread : threads) {
            thread.join(LIMIT.toMillis());
            assertFalse(thread.isAlive(), () -> "a call hangs at " + Arrays.toString(thread.getStackTrace()));
        }
    }

    private List<Call> calls(final Racer racer, final Gossiper peer) {
        final Gossiper node = racer.node();
        final Services services = racer.services();
        final Allowed phase = Allowed.WRONG_PHASE;
        final Allowed answer = Allowed.WRONG_PHASE_OR_NO_ANSWER;
        return List.of(
                new Call("start", phase, node::start),
                new Call("start with a seed", phase, () -> node.start(peer.address())),
                new Call("stop", phase, () -> node.stop(Duration.ZERO)),
                new Call("leave", phase, () -> node.stop(SHORT)),
                new Call("activate", Allowed.NONE, () -> node.updateClusterDomainsActiveMap(ACTIVE)),
                new Call("deactivate", Allowed.NONE, () -> node.updateClusterDomainsActiveMap(Map.of())),
                new Call("add members", Allowed.NONE, () -> node.updateCluster(NodeMirror.members("racer,peer,x,y"))),
                new Call("remove members", Allowed.NONE, () -> node.updateCluster(NodeMirror.members("racer"))),
                new Call("offer", Allowed.NONE, () -> services.offer(NodeMirror.SERVICE, 80)),
                new Call("withdraw", Allowed.NONE, () -> services.withdraw(NodeMirror.SERVICE)),
                new Call("drain", Allowed.NONE, () -> follow(services.drain(NodeMirror.SERVICE), Allowed.NONE)),
                new Call(
                        "lock",
                        phase,
                        () -> follow(
                                racer.duties()
                                        .takeLater("lock", LIMIT, Duration.ZERO)
                                        .thenAccept(lock -> lock.ifPresent(DutyLock::close)),
                                Allowed.NONE)),
                new Call("updateSelf", Allowed.NONE, () -> node.updateSelf(KEY, System.nanoTime())),
                new Call("awaitRecords", Allowed.NONE, () -> node.awaitRecords(SHORT)),
                new Call("awaitStatus", Allowed.NONE, () -> node.awaitStatus(NodeStatus.UP, SHORT)),
                new Call("health", Allowed.NONE, node::health),
                new Call(
                        "doWork",
                        node.configuration().agentMode() == AgentMode.INVOKER ? Allowed.NONE : phase,
                        node::doWork),
                new Call("watch", phase, () -> node.watch(KEY, values -> {})),
                new Call("ping", answer, () -> node.ping(peer.nodeId(), peer.address())),
                new Call("forget", answer, () -> {
                    if (node.configuration().node().membershipMode() == MembershipMode.OPEN) {
                        node.forget(NodeId.of("unknown"));
                    }
                }),
                new Call("update", answer, () -> node.update(Map.of())),
                new Call("joinAsync", Allowed.NONE, () -> follow(node.joinAsync(List.of(peer.address())), phase)),
                new Call(
                        "pingAsync", Allowed.NONE, () -> follow(node.pingAsync(peer.nodeId(), peer.address()), answer)),
                new Call(
                        "durable",
                        Allowed.NONE,
                        () -> node.configuration()
                                .durableDirectory()
                                .ifPresent(path -> follow(node.durable(), phase))));
    }

    private void make(final Call call) {
        final boolean wasInterrupted = Thread.currentThread().isInterrupted();
        try {
            call.action().run();
        } catch (final Throwable e) {
            check(call.name(), call.allowed(), e);
        }
        if (!Thread.interrupted() && wasInterrupted) {
            failures.add(new AssertionError(call.name() + " has cleared the interrupt"));
        }
    }

    private void follow(final CompletableFuture<?> future, final Allowed allowed) {
        futures.add(future.whenComplete((value, failure) -> check("a future", allowed, failure)));
    }

    private void check(final String name, final Allowed allowed, final Throwable failureOrNull) {
        if (failureOrNull != null && !allowed.covers(failureOrNull)) {
            failures.add(new AssertionError(name + " has failed with " + failureOrNull, failureOrNull));
        }
    }

    private void assertNothingIsLeft(final String context) {
        await("all futures complete, " + context, () -> futures.stream().allMatch(CompletableFuture::isDone));
        futures.clear();
        if (!failures.isEmpty()) {
            throw new AssertionError(context + " " + failures, failures.peek());
        }
        await(
                "all threads end, " + context,
                () -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().startsWith("gossip-racer")));
        await("each begin has one end, " + context, () -> duty.begun() == duty.ended());
        for (Transport transport = transports.opened.poll(); transport != null; transport = transports.opened.poll()) {
            assertEquals(
                    Transport.CLOSED,
                    transport.send(Lane.BEST_EFFORT, transport.localAddress(), NioBuffer.allocate(1), 0, 1),
                    context);
        }
        assertFalse(
                System.getProperties().stringPropertyNames().stream().anyMatch(name -> name.endsWith(".racer")),
                context);
    }

    private static void await(final String what, final BooleanSupplier condition) {
        Awaitility.await(what).atMost(LIMIT).pollDelay(Duration.ZERO).until(condition::getAsBoolean);
    }

    @Test
    void shouldNotBlameTheDiskWhenACloseOvertakesAStart() {
        final Gossiper node = racer().durableDirectory(directory).build();
        node.start();
        node.stop();
        transports.whileOpening = node::close;

        assertThrows(LifecycleException.class, node::start);
        assertNothingIsLeft("after the start");
    }

    /** The start asks the provider whether to open the transport, and the domain becomes active just too late for that. */
    @ParameterizedTest
    @EnumSource
    void shouldStartAndKeepTheInterruptWhenTheDomainIsActivatedMeanwhile(final AgentMode mode) {
        final Queue<Runnable> activation = new ConcurrentLinkedQueue<>();
        final QuorumProvider provider = new QuorumProvider() {
            @Override
            public QuorumStatus evaluate(final QuorumMembership membership) {
                return QuorumProvider.failureDomains().evaluate(membership);
            }

            @Override
            public boolean goesByDomains() {
                Optional.ofNullable(activation.poll()).ifPresent(Runnable::run);
                return true;
            }
        };
        try (Gossiper node = racer().agentMode(mode).quorumProvider(provider).build()) {
            activation.add(() -> node.updateClusterDomainsActiveMap(ACTIVE));
            Thread.currentThread().interrupt();
            node.start();

            assertTrue(Thread.interrupted());
            assertTrue(node.awaitStatus(NodeStatus.UP, LIMIT));
        }
    }
}
