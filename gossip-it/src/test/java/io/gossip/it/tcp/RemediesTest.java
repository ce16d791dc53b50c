package io.gossip.it.tcp;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.NodeHealth.Problem;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class RemediesTest {
    @Test
    void shouldAdviseTheSameTransportAndOnlyItsProtocolsWhenTheSeedHasAnother() {
        try (Gossiper udpSeed = node("udp-seed", "udp");
                Gossiper tcpSeed = node("tcp-seed", "tcp");
                Gossiper overTcp = node("a", "tcp");
                Gossiper overUdp = node("b", "udp")) {
            udpSeed.start();
            tcpSeed.start();
            overTcp.start(udpSeed.address());
            overUdp.start(tcpSeed.address());

            final String ofTcp = awaitRemedy(overTcp);
            assertTrue(ofTcp.contains("port for TCP") && ofTcp.contains("same transport"), ofTcp);
            assertFalse(overTcp.health().toString().contains("UDP"), overTcp.health()::toString);
            assertEquals(ofTcp.replace("TCP", "UDP and TCP"), awaitRemedy(overUdp));
        }
    }

    private static Gossiper node(final String id, final String transport) {
        return Gossiper.node(id)
                .transport(transport)
                .joinTime(Duration.ofMillis(100))
                .leaveAtClose(Duration.ZERO)
                .build();
    }

    private static String awaitRemedy(final Gossiper node) {
        return await().atMost(Duration.ofMinutes(1))
                .until(
                        () -> node.health().problems().stream()
                                .filter(problem -> problem.code().equals("nobody-answers"))
                                .map(Problem::remedy)
                                .findAny(),
                        Optional::isPresent)
                .orElseThrow();
    }
}
