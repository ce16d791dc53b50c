package io.gossip.transport.tcp;

import static io.gossip.testkit.transport.TransportPeer.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipKeys;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.NodeAddress;
import io.gossip.NodeCounter;
import io.gossip.StoreKey;
import io.gossip.transport.tcp.Greeting.Kind;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Nodes as an application builds them, with their own threads and the real clock. */
class GossiperOverTcpTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final StoreKey<byte[]> LARGE = StoreKey.bytes("large");

    @RegisterExtension
    final Loopback loopback = new Loopback();

    /** It names no transport, because this module is the only one on the class path. */
    private Gossiper node(final String id, final UnaryOperator<GossiperBuilder> settings) {
        final GossiperBuilder builder =
                Gossiper.node(id).bind(Loopback.ANY).toleratedPause(TIMEOUT).leaveAtClose(Duration.ZERO);
        return loopback.own(settings.apply(builder).build());
    }

    private static void assertJoinsAndReplicates(final Gossiper seed, final String seedHost, final Gossiper joiner) {
        seed.start();
        seed.updateSelf(LARGE, bytes(1, 50_000));
        joiner.updateSelf(LARGE, bytes(2, 50_000));
        joiner.start(new NodeAddress(seedHost, seed.address().port()));
        assertTrue(joiner.await(store -> store.value(seed.nodeId(), LARGE).isPresent(), TIMEOUT));
        assertTrue(seed.await(store -> store.value(joiner.nodeId(), LARGE).isPresent(), TIMEOUT));
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, 127.0.0.1", "localhost, 127.0.0.1", "127.0.0.1, localhost", "localhost, localhost"})
    void shouldJoinWithKeysWhateverNameTheSeedAdvertises(final String advertised, final String seedHost) {
        final String key = GossipKeys.newKey();
        final UnaryOperator<GossiperBuilder> settings =
                builder -> builder.keys(key).advertise(advertised + ":0");
        assertJoinsAndReplicates(node("a", settings), seedHost, node("b", settings));
    }

    @Test
    void shouldJoinWithKeysThroughALoadBalancerInFrontOfTheSeed() {
        final String key = GossipKeys.newKey();
        final Gossiper seed = node("a", builder -> builder.keys(key));
        final Gossiper joiner = node("b", builder -> builder.keys(key).joinTime(Duration.ofMillis(1)));
        seed.start();
        seed.updateSelf(LARGE, bytes(1, 50_000));
        final Proxy balancer = new Proxy(loopback, Duration.ZERO);
        balancer.forwardTo(seed.address());
        joiner.start(balancer.address());
        loopback.until(() -> joiner.value(seed.nodeId(), LARGE).isPresent());
    }

    @ParameterizedTest
    @EnumSource(names = {"PACKETS", "MESSAGES"})
    void shouldDropPacketsFromAnotherNetworkWhenTheyStateAnAllowedAddress(final Kind kind) {
        final Gossiper node = node("a", builder -> builder.allowedNetworks("192.0.2.0/24"));
        node.start();
        RawSocket.greet(loopback, node.address(), kind, new NodeAddress("192.0.2.1", 1))
                .write(RawSocket.frame(2, new byte[2]));
        loopback.until(() -> node.counters().get(NodeCounter.PACKETS_FROM_ELSEWHERE.label()) == 1);
    }

    /** A local proxy is the far end of every connection. */
    @Test
    void shouldReadPacketsFromAnAllowedNetworkWhenTheyStateAnAddressOutsideIt() {
        final Gossiper node = node("a", builder -> builder.allowedNetworks("127.0.0.0/8"));
        node.start();
        RawSocket.greet(loopback, node.address(), Kind.PACKETS, new NodeAddress("192.0.2.1", 1))
                .write(RawSocket.frame(2, new byte[2]));
        loopback.until(() -> node.counters().get(NodeCounter.PACKETS_TOO_SHORT.label()) == 1);
        assertEquals(0, node.counters().get(NodeCounter.PACKETS_FROM_ELSEWHERE.label()));
    }

    @Test
    void shouldShowALimitThatWasReachedInTheHealth() {
        final Gossiper node = node("a", builder -> builder.transportOption("maxConnections", "2"));
        node.start();
        for (int i = 0; i < 3; i++) {
            RawSocket.greet(loopback, node.address(), Kind.PACKETS, new NodeAddress("192.0.2.1", 1));
        }
        loopback.until(() -> node.health().problems().stream()
                .anyMatch(problem -> problem.code().equals("transport-limit")));
    }

    @Test
    void shouldAcceptPacketsFromAnAllowedNetworkWhenTheyStateAName() {
        final UnaryOperator<GossiperBuilder> settings =
                builder -> builder.allowedNetworks("127.0.0.0/8").advertise("localhost:0");
        assertJoinsAndReplicates(node("a", settings), "localhost", node("b", settings));
    }
}
