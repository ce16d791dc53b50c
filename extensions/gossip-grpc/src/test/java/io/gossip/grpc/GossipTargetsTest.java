package io.gossip.grpc;

import static io.gossip.grpc.BillingServer.ask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.services.Services;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Real servers, and a channel that keeps its connections. */
@Timeout(60)
class GossipTargetsTest {
    private static void awaitAnswers(final ManagedChannel channel, final Set<String> from) {
        final Set<String> answered = new HashSet<>();
        while (!answered.containsAll(from)) {
            answered.add(ask(channel));
        }
    }

    @Test
    @Tag("long")
    void shouldLoseNoCallWhenAllAreRestartedInTurn() throws Exception {
        try (Gossiper node = Gossiper.node("orders").bind("127.0.0.1:0").build()) {
            node.start();
            final Services services = Services.of(node);
            try (GossipTargets targets = GossipTargets.register(services)) {
                assertEquals("gossip", targets.getDefaultScheme());
                final ManagedChannel channel = ManagedChannelBuilder.forTarget("gossip:///billing")
                        .defaultLoadBalancingPolicy("round_robin")
                        .usePlaintext()
                        .build();
                final StatusRuntimeException nobody = assertThrows(StatusRuntimeException.class, () -> ask(channel));
                assertEquals(Status.Code.UNAVAILABLE, nobody.getStatus().getCode());
                BillingServer first = BillingServer.start("a", node);
                BillingServer second = BillingServer.start("b", node);
                assertTrue(node.await(all -> services.instances("billing").size() == 2, Duration.ofSeconds(20)));
                // The channel hears of them a moment later.
                ask(channel, CallOptions.DEFAULT.withWaitForReady());
                awaitAnswers(channel, Set.of("a", "b"));
                for (final String id : Set.of("c", "d")) {
                    final BillingServer next = BillingServer.start(id, node);
                    awaitAnswers(channel, Set.of(id));
                    final Thread end = new Thread(first::close);
                    end.start();
                    while (end.isAlive()) {
                        ask(channel);
                    }
                    first = second;
                    second = next;
                }
                channel.shutdownNow();
                first.close();
                second.close();
            }
        }
    }

    @Test
    void shouldSayWhatATargetLooksLike() {
        try (Gossiper node = Gossiper.node("a").build();
                GossipTargets targets = GossipTargets.register(Services.of(node))) {
            assertTrue(targets.isAvailable());
            assertTrue(refusal("gossip:///").contains("gossip:///billing"));
            assertTrue(refusal("gossip:///a%20b").contains("service='a b'"));
        }
    }

    private static String refusal(final String target) {
        final String message = assertThrows(
                        RuntimeException.class,
                        () -> ManagedChannelBuilder.forTarget(target).build())
                .toString();
        assertTrue(message.contains(InvalidValueException.class.getSimpleName()), message);
        return message;
    }

    @Test
    void shouldSayThatItsNodeIsClosed() {
        final Gossiper node = Gossiper.node("a").build();
        try (GossipTargets targets = GossipTargets.register(Services.of(node))) {
            assertTrue(targets.isAvailable());
            final ManagedChannel channel = ManagedChannelBuilder.forTarget("gossip:///billing")
                    .usePlaintext()
                    .build();
            node.close();
            final Status status = assertThrows(StatusRuntimeException.class, () -> ask(channel))
                    .getStatus();
            assertEquals(Status.Code.UNAVAILABLE, status.getCode());
            assertTrue(status.toString().contains("the node is closed"), status::toString);
            channel.shutdownNow();
        }
    }

    /** The name goes into the header {@code :authority} of each call. */
    @Test
    void shouldRefuseNamesThatAreNoPartOfAHeaderWhereTheChannelIsMade() {
        try (Gossiper node = Gossiper.node("a").build();
                GossipTargets targets = GossipTargets.register(Services.of(node))) {
            assertTrue(targets.isAvailable());
            for (final String name : List.of("a%0D%0Ab:%20c", "a%E2%80%AEb", "x".repeat(10_000))) {
                assertTrue(refusal("gossip:///" + name).contains("at most 100 characters"));
            }
        }
    }

    @Test
    void shouldCallAServiceWhoseNameLooksLikeMarkup() throws Exception {
        try (Gossiper node = Gossiper.node("orders").bind("127.0.0.1:0").build()) {
            node.start();
            final Services services = Services.of(node);
            try (BillingServer billing = BillingServer.start("a", node);
                    GossipTargets targets = GossipTargets.register(services)) {
                assertTrue(targets.isAvailable());
                billing.services().offer("<b>&amp;", billing.server().getPort());
                assertTrue(node.await(all -> !services.instances("<b>&amp;").isEmpty(), Duration.ofSeconds(20)));
                final ManagedChannel channel = ManagedChannelBuilder.forTarget("gossip:///%3Cb%3E&amp;")
                        .usePlaintext()
                        .build();
                assertEquals("a", ask(channel, CallOptions.DEFAULT.withWaitForReady()));
                channel.shutdownNow();
            }
        }
    }
}
