package io.gossip.core.shell.seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.NodeAddress;
import io.gossip.core.shell.seeds.NameServer.Service;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ServiceRecordsTest {
    private static final String NAME = "_gossip._udp.shop.example";

    /** Where localhost has an address of IPv6, too. */
    private static Set<NodeAddress> overIpv4(final Set<NodeAddress> seeds) {
        return seeds.stream().filter(seed -> seed.host().indexOf(':') < 0).collect(Collectors.toSet());
    }

    /** Without its last dot a name is looked for in the search domains first. */
    private static InetAddress[] lookUp(final String host) throws UnknownHostException {
        assertEquals("localhost.", host);
        return InetAddress.getAllByName("localhost");
    }

    @Test
    void shouldFindTheAddressesOfAllTargetsAsTheyAreNow() throws IOException {
        try (NameServer server = new NameServer(NAME)) {
            final ServiceRecords records = new ServiceRecords(NAME, server.url(), ServiceRecordsTest::lookUp);
            assertEquals(Set.of(), records.seeds());
            server.services.add(new Service("localhost", 7_946));
            assertEquals(Set.of(NodeAddress.parse("127.0.0.1:7946")), overIpv4(records.seeds()));
            server.services.add(new Service("localhost", 17_946));
            assertEquals(
                    Set.of(NodeAddress.parse("127.0.0.1:7946"), NodeAddress.parse("127.0.0.1:17946")),
                    overIpv4(records.seeds()));
        }
    }

    @Test
    void shouldTakeATargetForAWholeName() throws IOException {
        final NodeAddress target = new NodeAddress("db1.example.com.", 7_946);
        assertEquals(Optional.of(target), ServiceRecords.target("0 5 7946 db1.example.com."));
        assertEquals(Optional.empty(), ServiceRecords.target("0 0 0 ."));
    }

    @Test
    void shouldSayWhichNameHasNoRecords() throws IOException {
        try (NameServer server = new NameServer(NAME)) {
            final ServiceRecords records =
                    new ServiceRecords("_gossip._udp.other.example", server.url(), ServiceRecordsTest::lookUp);
            final IOException error = assertThrows(IOException.class, records::seeds);
            assertEquals(true, error.getMessage().contains("name=_gossip._udp.other.example"), error.getMessage());
        }
    }
}
