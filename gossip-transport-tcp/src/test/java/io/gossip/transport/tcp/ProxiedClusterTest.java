package io.gossip.transport.tcp;

import static io.gossip.testkit.transport.TransportPeer.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.core.node.GossipNode;
import io.gossip.spi.Transport;
import io.gossip.testkit.transport.TransportPeer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes behind proxies. The times are those of the test's clock. */
@Tag("long")
class ProxiedClusterTest {
    private static final Duration HEALING = Duration.ofSeconds(15);
    private static final StoreKey<byte[]> LARGE = StoreKey.bytes("large");

    @RegisterExtension
    final Loopback loopback = new Loopback();

    private final Cluster cluster = new Cluster(loopback);

    /** A value of this length needs the reliable lane. */
    private void assertReplicatesWithin(final Duration limit, final int seed) {
        final byte[] value = bytes(seed, 20_000);
        final GossipNode writer = cluster.nodes.get(0);
        writer.store().updateSelf(LARGE, value);
        cluster.runUntil(
                limit,
                () -> cluster.areAllUp()
                        && cluster.nodes.stream()
                                .allMatch(node -> Arrays.equals(
                                        value,
                                        node.store()
                                                .value(writer.config().nodeId(), LARGE)
                                                .orElse(null))));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 150})
    void shouldSuspectNoMemberWhileConnectionsOpen(final int roundTripMs) {
        cluster.addBehindProxies(3, Duration.ofMillis(roundTripMs));
        cluster.run(Duration.ofSeconds(5));
        cluster.addBehindProxies(2, Duration.ofMillis(roundTripMs));
        assertReplicatesWithin(HEALING, 1);
        cluster.run(Duration.ofSeconds(20));
        assertEquals(List.of(), cluster.accusations);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 150})
    void shouldSuspectNoMemberWhenProxiesReload(final int roundTripMs) {
        cluster.addBehindProxies(4, Duration.ofMillis(roundTripMs));
        for (int i = 0; i < 8; i++) {
            cluster.run(Duration.ofMillis(6_130));
            cluster.proxies.subList(0, 1 + i % 4).forEach(Proxy::reload);
        }
        assertReplicatesWithin(HEALING, 1);
        cluster.run(Duration.ofSeconds(5));
        assertEquals(List.of(), cluster.accusations);
    }

    /** The delays differ, so that a ping can arrive long before its ack has a connection. */
    @ParameterizedTest
    @CsvSource({"400, 400", "0, 700", "1000, 4500"})
    void shouldSuspectNoLocalMemberWhenNewConnectionsAreSlowAfterAReload(final int evenMs, final int oddMs) {
        cluster.addBehindProxies(4, Duration.ZERO);
        for (int i = 0; i < 4; i++) {
            cluster.proxies.get(i).delayNewConnections(Duration.ofMillis(i % 2 == 0 ? evenMs : oddMs));
        }
        for (int i = 0; i < 8; i++) {
            cluster.run(Duration.ofMillis(6_130));
            cluster.proxies.subList(0, 1 + i % 4).forEach(Proxy::reload);
        }
        cluster.run(Duration.ofSeconds(5));
        assertEquals(List.of(), cluster.accusations);
    }

    /** A single long value travels in fragments on the best-effort lane, where it competes with the probes. */
    @ParameterizedTest
    @ValueSource(ints = {0, 150})
    void shouldSuspectNoMemberWhenLongValuesAreWrittenDuringAReload(final int roundTripMs) {
        cluster.addBehindProxies(4, Duration.ofMillis(roundTripMs));
        for (int i = 0; i < 4; i++) {
            cluster.run(Duration.ofMillis(6_130));
            cluster.proxies.forEach(Proxy::reload);
            cluster.run(Duration.ofMillis(10L * i));
            for (final GossipNode node : cluster.nodes) {
                node.store().updateSelf(LARGE, bytes(i, 60_000));
            }
        }
        cluster.run(Duration.ofSeconds(5));
        assertEquals(List.of(), cluster.accusations);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 150})
    void shouldSuspectNoMemberWhenProxiesCloseIdleConnections(final int roundTripMs) {
        cluster.addBehindProxies(4, Duration.ofMillis(roundTripMs));
        cluster.proxies.forEach(proxy -> proxy.closeIdleAfter(Duration.ofSeconds(1)));
        cluster.run(Duration.ofSeconds(30));
        assertTrue(cluster.proxies.stream().allMatch(proxy -> proxy.idleCloses() > 0));
        assertEquals(List.of(), cluster.accusations);
    }

    @Test
    void shouldHealAfterAPartitionOfTwoMinutes() {
        cluster.addBehindProxies(4, Duration.ZERO);
        assertReplicatesWithin(HEALING, 1);
        cluster.proxies.forEach(proxy -> proxy.setPartitioned(true));
        cluster.run(Duration.ofMinutes(2));
        assertFalse(cluster.areAllUp());
        cluster.proxies.forEach(proxy -> proxy.setPartitioned(false));
        assertReplicatesWithin(HEALING, 2);
    }

    @Test
    void shouldHealWhenAFirewallHasLostItsState() {
        cluster.addBehindProxies(4, Duration.ZERO);
        assertReplicatesWithin(HEALING, 1);
        cluster.proxies.forEach(Proxy::loseState);
        assertReplicatesWithin(HEALING, 2);
    }

    @Test
    void shouldDetectAKilledNodeByItsSilence() {
        cluster.addBehindProxies(4, Duration.ZERO);
        cluster.run(Duration.ofSeconds(2));
        final GossipNode victim = cluster.nodes.remove(3);
        victim.stop();
        cluster.transports.get(3).close();
        assertDownWithin(Duration.ofSeconds(4), victim);
    }

    /** Its transport still greets, and each reload renews the reason to wait. */
    @Test
    void shouldDetectAStoppedNodeWhenItsConnectionsNeverOpenInBothDirections() {
        cluster.addBehindProxies(4, Duration.ZERO);
        final GossipNode victim = cluster.nodes.remove(3);
        victim.stop();
        final Transport transport = cluster.transports.get(3);
        transport.onMembersChanged(Set::of);
        loopback.addDriver(new TransportPeer(transport)::poll);
        for (int i = 0; i < 8; i++) {
            cluster.proxies.forEach(Proxy::reload);
            cluster.run(Duration.ofSeconds(1));
        }
        assertDownWithin(Duration.ofSeconds(1), victim);
    }

    private void assertDownWithin(final Duration limit, final GossipNode victim) {
        cluster.runUntil(
                limit,
                () -> cluster.nodes.stream()
                        .allMatch(node -> node.status(victim.config().nodeId()) == NodeStatus.DOWN));
    }
}
