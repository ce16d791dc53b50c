package io.gossip.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.net.stream.SocketCounter;
import io.gossip.transport.udp.UdpCounter;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** docs/counters.md explains the counters of the TCP transport by the table of the UDP transport. */
class TcpCountersTest {
    @Test
    void shouldHaveOnlyLabelsOfTheUdpTransport() {
        final List<String> ofUdp =
                Stream.of(UdpCounter.values()).map(UdpCounter::label).toList();
        assertEquals(
                List.of(),
                Stream.of(SocketCounter.values())
                        .map(SocketCounter::label)
                        .filter(label -> !ofUdp.contains(label))
                        .toList());
    }
}
