package io.gossip.grpc;

import static io.gossip.grpc.BillingServer.ask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.services.Endpoint;
import io.gossip.services.Services;
import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The life cycle of a service, as a real channel sees it. The build also runs these tests with the oldest supported grpc-java. */
@Timeout(120)
@Tag("long")
class ServiceResolverTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String NO_INSTANCE = "no instance is available, service=billing";
    private static final int CALLS = 50;

    private final Gossiper node = Gossiper.node("orders").bind("127.0.0.1:0").build();
    private final Services services = Services.of(node);
    private final ExecutorService offload = Executors.newCachedThreadPool(task -> new Thread(task, "offload"));
    private final List<ManagedChannel> channels = new ArrayList<>();
    private GossipTargets targets;

    @BeforeEach
    void startNode() {
        node.start();
        targets = GossipTargets.register(services);
    }

    @AfterEach
    void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        offload.shutdownNow();
        targets.close();
        node.close();
    }

    private static ManagedChannelBuilder<?> builder(final String policy) {
        return ManagedChannelBuilder.forTarget("gossip:///billing")
                .defaultLoadBalancingPolicy(policy)
                .usePlaintext();
    }

    private ManagedChannel open(final ManagedChannelBuilder<?> builder) {
        final ManagedChannel channel = builder.build();
        channels.add(channel);
        return channel;
    }

    /** Opens a channel whose host names are resolved by the test. */
    @SuppressWarnings("deprecation") // The only way to give one channel a resolver of its own.
    private ManagedChannel open(final HostAddresses.Lookup names) {
        return open(builder("round_robin").offloadExecutor(offload).nameResolverFactory(new NameResolver.Factory() {
            @Override
            public NameResolver newNameResolver(final URI target, final NameResolver.Args arguments) {
                return new ServiceResolver(services, "billing", arguments, names);
            }

            @Override
            public String getDefaultScheme() {
                return "gossip";
            }
        }));
    }

    private static void await(final String what, final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() - startNs < TIMEOUT.toNanos(), what);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
    }

    /** Returns the answer, or the description of the failure. */
    private static String outcome(final ManagedChannel channel) {
        try {
            return ask(channel);
        } catch (final StatusRuntimeException e) {
            assertEquals(Status.Code.UNAVAILABLE, e.getStatus().getCode(), e::toString);
            return String.valueOf(e.getStatus().getDescription());
        }
    }

    private static void awaitOutcome(final ManagedChannel channel, final String expected) {
        await(expected, () -> outcome(channel).equals(expected));
    }

    private static Set<String> outcomes(final ManagedChannel channel) {
        final Set<String> outcomes = new HashSet<>();
        for (int i = 0; i < CALLS; i++) {
            outcomes.add(outcome(channel));
        }
        return outcomes;
    }

    private void awaitInstances(final int count) {
        await("instances=" + count, () -> services.instances("billing").size() == count);
    }

    @Test
    @EnabledIfSystemProperty(named = "grpc.expected", matches = ".+")
    void shouldRunWithTheVersionThatTheBuildSelects() {
        assertEquals(
                System.getProperty("grpc.expected"),
                NameResolver.class.getPackage().getImplementationVersion());
    }

    @ParameterizedTest
    @ValueSource(strings = {"round_robin", "pick_first"})
    void shouldFollowAServiceThroughItsLife(final String policy) throws Exception {
        final ManagedChannel channel = open(builder(policy));
        assertEquals(NO_INSTANCE, outcome(channel));
        try (BillingServer first = BillingServer.listen("a", node, 0)) {
            assertEquals(Set.of(NO_INSTANCE), outcomes(channel), "it listens, but is not ready");
            first.offer();
            awaitOutcome(channel, "a");

            first.services().drain("billing").join();
            awaitOutcome(channel, NO_INSTANCE);
            assertEquals(Set.of(NO_INSTANCE), outcomes(channel), "it still listens, but is drained");
            first.offer();
            awaitOutcome(channel, "a");

            first.kill();
            awaitInstances(0);
            assertFalse(outcomes(channel).contains("a"));
            try (BillingServer back = BillingServer.listen("a", node, 0);
                    BillingServer second = BillingServer.listen("b", node, 0)) {
                awaitOutcome(channel, NO_INSTANCE);
                back.offer();
                awaitOutcome(channel, "a");
                second.offer();
                awaitInstances(2);
                final Set<String> expected = policy.equals("round_robin") ? Set.of("a", "b") : Set.of("a");
                await("the channel has its own policy", () -> outcomes(channel).equals(expected));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"round_robin", "pick_first"})
    void shouldNotWaitForTheReconnectBackoffWhenAnInstanceReturns(final String policy) throws Exception {
        final ManagedChannel channel = open(builder(policy));
        try (BillingServer first = BillingServer.start("a", node)) {
            awaitOutcome(channel, "a");
            first.kill();
            awaitInstances(0);
            // Another node offers the same address, so nothing but the recovery itself can end the backoff.
            failConnections(channel, first.port(), 3);
            try (BillingServer next = BillingServer.listen("b", node, first.port())) {
                final CompletableFuture<Void> left = new CompletableFuture<>();
                channel.notifyWhenStateChanged(ConnectivityState.TRANSIENT_FAILURE, () -> left.complete(null));
                next.offer();
                awaitInstances(1);
                // After three attempts the backoff is at least 2 s.
                left.get(1, TimeUnit.SECONDS);
                awaitOutcome(channel, "b");
            }
        }
    }

    /** Accepts and closes connections, and returns right after the last one. */
    private static void failConnections(final ManagedChannel channel, final int port, final int count)
            throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            channel.getState(true);
            for (int i = 0; i < count; i++) {
                socket.accept().close();
            }
        }
    }

    @Test
    void shouldKeepCallingAnInstanceThatIsWronglyReportedAsFailed() throws Exception {
        final ManagedChannel channel = open(builder("round_robin"));
        try (BillingServer billing = BillingServer.start("a", node)) {
            awaitOutcome(channel, "a");
            billing.failNode();
            awaitInstances(0);
            assertEquals(Set.of("a"), outcomes(channel));
        }
    }

    @Test
    void shouldKeepTheServiceConfigOfTheChannelDuringAnOutage() throws Exception {
        final ManagedChannel channel = open(builder("round_robin")
                .defaultServiceConfig(
                        Map.of("methodConfig", List.of(Map.of("name", List.of(Map.of()), "waitForReady", true)))));
        try (BillingServer billing = BillingServer.start("a", node)) {
            // grpc-java 1.63 applies the default service config only once a name has been resolved.
            awaitInstances(1);
            assertEquals("a", ask(channel));
            billing.services().drain("billing").join();
            await("the connection is dropped", () -> channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE);
            final CompletableFuture<String> waiting = CompletableFuture.supplyAsync(() -> ask(channel), offload);
            assertThrows(TimeoutException.class, () -> waiting.get(300, TimeUnit.MILLISECONDS));
            billing.offer();
            assertEquals("a", waiting.get());
        }
    }

    @Test
    void shouldApplyADrainWhileAHostNameIsLookedUpOnTheOffloadExecutor() throws Exception {
        final CompletableFuture<String> thread = new CompletableFuture<>();
        final CompletableFuture<InetAddress[]> answer = new CompletableFuture<>();
        final ManagedChannel channel = open(name -> {
            thread.complete(Thread.currentThread().getName());
            return answer.join();
        });
        try (BillingServer plain = BillingServer.start("a", node);
                BillingServer named = BillingServer.listen("b", node, 0)) {
            awaitOutcome(channel, "a");
            named.services().offer("billing", Endpoint.at(named.port()).host("billing.test"));
            assertEquals("offload", thread.get());
            assertEquals(Set.of("a"), outcomes(channel));
            plain.services().drain("billing").join();
            await("the drained instance gets no calls", () -> !outcome(channel).equals("a"));
            answer.complete(InetAddress.getAllByName("127.0.0.1"));
            awaitOutcome(channel, "b");
        } finally {
            answer.cancel(false);
        }
    }

    @Test
    void shouldNameAnUnknownHostAndRetryItsLookup() throws Exception {
        final AtomicBoolean isKnown = new AtomicBoolean();
        final ManagedChannel channel = open(name -> {
            if (!isKnown.get()) {
                throw new UnknownHostException(name);
            }
            return InetAddress.getAllByName("127.0.0.1");
        });
        try (BillingServer named = BillingServer.listen("b", node, 0);
                BillingServer plain = BillingServer.listen("a", node, 0)) {
            named.services().offer("billing", Endpoint.at(named.port()).host("billing.test"));
            awaitOutcome(channel, "cannot resolve the host of any instance, service=billing host=billing.test");
            plain.offer();
            assertEquals("a", ask(channel, CallOptions.DEFAULT.withWaitForReady()));
            isKnown.set(true);
            awaitOutcome(channel, "b");
        }
    }
}
