package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts all nodes of a cluster at the same moment. */
@Isolated
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class JoinStormIT {
    @ParameterizedTest
    @CsvSource({"UDP, 32", "AERON, 16"})
    void shouldAgreeOnAllMembersAndValuesWhenAllStartAtOnce(final TransportUnderTest transport, final int size)
            throws InterruptedException {
        try (LoopbackCluster cluster = new LoopbackCluster(transport.transportName(), size)) {
            cluster.startAllAtOnce();
            assertTrue(
                    cluster.awaitAgreement(Duration.ofSeconds(100)).isPresent(),
                    () -> cluster.nodes().stream()
                            .map(node -> node.nodes().size())
                            .toList()
                            .toString());
        }
    }
}
