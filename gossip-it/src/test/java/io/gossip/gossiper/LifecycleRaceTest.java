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
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.QuorumMembership;
import io.gossip.QuorumProvider;
import io.gossip.QuorumStatus;
import io.gossip.StoreKey;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportProvider;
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
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Several threads call the lifecycle of one node, and interrupt each other. A seed fixes the settings and each thread's calls, but not
 * their interleaving. {@code -Dseeds} sets the number of seeds.
 */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LifecycleRaceTest {
    private static final int THREADS = 4;
    private static final int CALLS = 60;
    private static final Duration SHORT = Duration.ofMillis(5);
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final StoreKey<Long> KEY = StoreKey.int64("key");
    private static final Map<String, ClusterDomainState> ACTIVE = Map.of("east", ClusterDomainState.ACTIVE);

    @TempDir
    private Path directory;

    private final RecordingProvider udp = new RecordingProvider();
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

    private static final class RecordingProvider implements TransportProvider {
        final Queue<Transport> opened = new ConcurrentLinkedQueue<>();
        volatile Runnable whileOpening = () -> {};

        @Override
        public String name() {
            return "udp";
        }

        @Override
        public Transport open(final TransportConfiguration configuration) {
            whileOpening.run();
            final Transport transport = new UdpTransportProvider().open(configuration);
            opened.add(transport);
            return transport;
        }
    }

    private GossiperBuilder racer() {
        return Gossiper.node("racer")
                .transportProvider(udp)
                .clusterDomain("east")
                .joinTime(SHORT)
                .leaveAtClose(SHORT)
                .leaveAtShutdown(SHORT);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void shouldNeitherHangNorLeakNorThrowWhatIsNotDocumented(final AgentMode mode) throws InterruptedException {
        final List<WeakReference<Gossiper>> closed = new ArrayList<>();
        try (Gossiper peer = Gossiper.node("peer")
                .transport("udp")
                .leaveAtClose(Duration.ZERO)
                .build()) {
            peer.start();
            for (int seed = 1; seed <= Integer.getInteger("seeds", 12); seed++) {
                closed.add(race(mode, new SplittableRandom(seed), peer));
                assertNothingIsLeft("seed=" + seed);
            }
        }
        await("the closed nodes are unreachable", () -> {
            System.gc();
            return closed.stream().allMatch(node -> node.refersTo(null));
        });
    }

    private WeakReference<Gossiper> race(final AgentMode mode, final SplittableRandom random, final Gossiper peer)
            throws InterruptedException {
        final GossiperBuilder builder = racer().agentMode(mode)
                .quorumProvider(random.nextBoolean() ? QuorumProvider.failureDomains() : QuorumProvider.majority())
                .awaitRecords(random.nextBoolean() ? SHORT : Duration.ZERO);
        if (random.nextBoolean()) {
            builder.durableDirectory(directory);
        }
        if (random.nextBoolean()) {
            builder.expectedMembers(2).seeds(() -> Set.of(peer.address()));
        }
        final Gossiper node = builder.build();
        final List<Call> calls = calls(node, peer);
        final List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < THREADS; i++) {
            final SplittableRandom own = random.split();
            threads.add(new Thread(() -> {
                for (int call = 0; call < CALLS; call++) {
                    if (own.nextInt(8) == 0) {
                        threads.get(own.nextInt(THREADS)).interrupt();
                    }
                    make(calls.get(own.nextInt(calls.size())));
                    LockSupport.parkNanos(own.nextInt(2_000_000));
                }
                make(new Call("close", Allowed.NONE, node::close));
            }));
        }
        threads.forEach(Thread::start);
        for (final Thread thread : threads) {
            thread.join(LIMIT.toMillis());
            assertFalse(thread.isAlive(), () -> "a call hangs at " + Arrays.toString(thread.getStackTrace()));
        }
        return new WeakReference<>(node);
    }

    private List<Call> calls(final Gossiper node, final Gossiper peer) {
        final Allowed phase = Allowed.WRONG_PHASE;
        final Allowed answer = Allowed.WRONG_PHASE_OR_NO_ANSWER;
        return List.of(
                new Call("start", phase, node::start),
                new Call("start with a seed", phase, () -> node.start(peer.address())),
                new Call("stop", phase, () -> node.stop(Duration.ZERO)),
                new Call("leave", phase, () -> node.stop(SHORT)),
                new Call("activate", Allowed.NONE, () -> node.updateClusterDomainsActiveMap(ACTIVE)),
                new Call("deactivate", Allowed.NONE, () -> node.updateClusterDomainsActiveMap(Map.of())),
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
                new Call("forget", answer, () -> node.forget(NodeId.of("unknown"))),
                new Call("update", answer, () -> node.update(Map.of())),
                new Call("joinAsync", Allowed.NONE, () -> follow(node.joinAsync(List.of(peer.address())), phase)),
                new Call(
                        "pingAsync", Allowed.NONE, () -> follow(node.pingAsync(peer.nodeId(), peer.address()), answer)),
                new Call("durable", Allowed.NONE, () -> node.configuration()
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
        await("all threads end, " + context, () -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("gossip-racer")));
        for (Transport transport = udp.opened.poll(); transport != null; transport = udp.opened.poll()) {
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
        udp.whileOpening = node::close;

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
