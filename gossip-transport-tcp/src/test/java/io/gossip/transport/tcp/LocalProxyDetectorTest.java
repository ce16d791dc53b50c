package io.gossip.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.spi.address.IpLiteral;
import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No connection is made here. {@code KilledNodeTest} has real nodes that share a machine, and {@code LocalProxyIT} real proxies. */
class LocalProxyDetectorTest {
    private static final NodeAddress SELF = new NodeAddress("self", 7946);
    private static final NodeAddress REMOTE = new NodeAddress("remote", 7946);
    private static final NodeAddress VISITOR = new NodeAddress("visitor", 7946);
    private static final NodeAddress THIRD = new NodeAddress("third", 7946);
    private static final NodeAddress NEIGHBOR = new NodeAddress("neighbor", 7946);
    private static final NodeAddress UNRESOLVED = new NodeAddress("unresolved", 7946);

    private static final Map<NodeAddress, InetSocketAddress> RESOLVED = Map.of(
            REMOTE, new InetSocketAddress(IpLiteral.parseOrNull("203.0.113.1"), 7946),
            VISITOR, new InetSocketAddress(IpLiteral.parseOrNull("203.0.113.2"), 7946),
            THIRD, new InetSocketAddress(IpLiteral.parseOrNull("203.0.113.3"), 7946),
            NEIGHBOR, new InetSocketAddress(IpLiteral.parseOrNull("127.0.0.1"), 7946));

    private final LocalProxyDetector detector = new LocalProxyDetector(2, new InetSocketAddress(7946), RESOLVED::get);

    @Test
    void shouldFindAProxyOnlyForTheMemberWhoseFramesComeThroughIt() {
        detector.onFrame(REMOTE, false);
        detector.onFrame(VISITOR, true);

        assertTrue(detector.isProxied(VISITOR, SELF));
        assertFalse(detector.isProxied(REMOTE, SELF));
        assertFalse(detector.isProxied(THIRD, SELF));
    }

    @Test
    void shouldFindNoProxyWhenTheMemberSharesThisMachineOrItsAddressIsUnknown() {
        detector.onFrame(NEIGHBOR, true);
        detector.onFrame(UNRESOLVED, true);

        assertFalse(detector.isProxied(NEIGHBOR, SELF));
        assertFalse(detector.isProxied(UNRESOLVED, SELF));
    }

    @Test
    void shouldFindNoProxyWhenBothNodesAdvertiseOneHostBehindNat() {
        detector.onFrame(REMOTE, true);

        assertFalse(detector.isProxied(REMOTE, new NodeAddress(REMOTE.host(), 7947)));
    }

    @ParameterizedTest(name = "bound to {0}:{1}, advertising {2}")
    @CsvSource({
        "0.0.0.0, 7946, neighbor, true",
        "0.0.0.0, 7947, neighbor, false",
        "0.0.0.0, 7946, third, false",
        "203.0.113.3, 7946, third, true",
        "127.0.0.1, 7946, third, false"
    })
    void shouldFindAProxyOnlyWhenThisNodeListensAtItsAdvertisedAddress(
            final String boundHost, final int boundPort, final String advertisedHost, final boolean isProxied) {
        final LocalProxyDetector bound = new LocalProxyDetector(
                2, new InetSocketAddress(IpLiteral.parseOrNull(boundHost), boundPort), RESOLVED::get);
        bound.onFrame(REMOTE, true);

        assertEquals(isProxied, bound.isProxied(REMOTE, new NodeAddress(advertisedHost, 7946)));
    }

    @Test
    void shouldRevokeItsVerdictWhenAFrameArrivesDirectly() {
        detector.onFrame(REMOTE, true);
        detector.onFrame(REMOTE, false);

        assertFalse(detector.isProxied(REMOTE, SELF));
    }

    @Test
    void shouldForgetTheMemberThatHasBeenSilentForLongestWhenItIsFull() {
        detector.onFrame(REMOTE, true);
        detector.onFrame(VISITOR, true);
        detector.onFrame(REMOTE, true);
        detector.onFrame(THIRD, true);

        assertTrue(detector.isProxied(REMOTE, SELF));
        assertFalse(detector.isProxied(VISITOR, SELF));
        assertTrue(detector.isProxied(THIRD, SELF));
    }
}
