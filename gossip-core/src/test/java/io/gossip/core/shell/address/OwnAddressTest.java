package io.gossip.core.shell.address;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.NodeAddress;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnAddressTest {
    private static OwnAddress bound(final String bind) {
        return new OwnAddress(NodeAddress.parse(bind), Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:7946, 127.0.0.1:7946, true",
        "127.0.0.1:7946, 127.0.0.1:7947, false",
        "127.0.0.1:7946, 127.0.0.2:7946, false",
        "0.0.0.0:7946, 127.0.0.2:7946, true",
        "0.0.0.0:7946, 127.0.0.1:7947, false",
        "0.0.0.0:7946, 192.0.2.1:7946, false",
        "[::]:7946, 127.0.0.1:7946, true",
        "[::]:7946, [::1]:7946, true",
        "[::]:7946, '[0:0:0:0:0:0:0:1]:7946', true",
        "'[0:0::1]:7946', '[::1]:7946', true"
    })
    void shouldKnowItsOwnSocketsInAnyForm(final String bind, final String seed, final boolean isOwn) {
        assertEquals(isOwn, bound(bind).isOwn(NodeAddress.parse(seed)));
    }

    @Test
    void shouldKnowWhatItTellsOthers() {
        final NodeAddress told = new NodeAddress("shop-0.example", 80);
        final OwnAddress own = new OwnAddress(NodeAddress.parse("10.0.0.1:7946"), Optional.of(told));
        assertTrue(own.isOwn(told));
        assertTrue(own.isOwn(NodeAddress.parse("10.0.0.1:7946")));
        assertFalse(own.isOwn(new NodeAddress("shop-1.example", 80)));
    }

    /** Listed twice where pods have both, and contacted where it leads to somebody. */
    @ParameterizedTest
    @CsvSource({
        "0.0.0.0:1, 10.0.0.1:1, true",
        "0.0.0.0:1, '[fd00::1]:1', false",
        "10.0.0.9:1, '[fd00::1]:1', false",
        "'[fd00::9]:1', 10.0.0.1:1, false",
        "'[fd00::9]:1', '[fd00::1]:1', true",
        "'[::]:1', 10.0.0.1:1, true",
        "'[::]:1', '[fd00::1]:1', true",
        "host:1, '[fd00::1]:1', true"
    })
    void shouldKnowWhichFamilyItsSocketsReach(final String bind, final String seed, final boolean canReach) {
        assertEquals(canReach, bound(bind).canReach(NodeAddress.parse(seed)));
    }

    @Test
    void shouldTellTheAddressOnTheWayToTheFirstForeignSeedOfItsFamily() throws SocketException {
        final List<NodeAddress> seeds = List.of(
                NodeAddress.parse("[::1]:1"), NodeAddress.parse("127.0.0.1:7946"), NodeAddress.parse("127.0.0.1:1"));
        assertEquals(
                Optional.of(NodeAddress.parse("127.0.0.1:0")),
                bound("0.0.0.0:7946").find(seeds));
        final boolean isIpv6There = NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress())
                .inetAddresses()
                .anyMatch(address -> address.getHostAddress().contains(":"));
        assumeTrue(isIpv6There, "no IPv6 on the loopback interface");
        assertEquals(
                Optional.of(NodeAddress.parse("[::1]:0")), bound("[::]:7946").find(seeds));
    }

    @Test
    void shouldLookNamesUp() {
        assertEquals(
                Optional.of(NodeAddress.parse("127.0.0.1:0")),
                bound("0.0.0.0:7946").find(List.of(new NodeAddress("localhost", 1))));
    }

    @Test
    void shouldLookForAnAddressOnlyWhereNoneIsSaid() {
        assertTrue(bound("10.0.0.1:1").isConfigured());
        assertTrue(bound("host:1").isConfigured());
        assertFalse(bound("0.0.0.0:1").isConfigured());
        assertFalse(bound("[::]:1").isConfigured());
        assertTrue(
                new OwnAddress(NodeAddress.parse("0.0.0.0:1"), Optional.of(NodeAddress.parse("a:1"))).isConfigured());
    }
}
