package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.AgentMode;
import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.MembershipMode;
import io.gossip.NodeCounter;
import io.gossip.NodeStatus;
import io.gossip.core.shell.counters.CountersReading;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The counters file of a node that runs: the protocol thread writes it, and it tells when that thread last did. */
@ExtendWith(UdpByDefault.class)
class CountersFileRunTest {
    @TempDir
    private Path folder;

    @Test
    void shouldFollowTheNodeThroughItsRuns() {
        final Path path = folder.resolve("a.counters");
        try (Gossiper a = Gossiper.builder()
                .nodeId("a")
                .agentMode(AgentMode.INVOKER)
                .countersFile(path)
                .build()) {
            for (int run = 0; run < 2; run++) {
                assertEquals(0, CountersReading.read(path).heartbeatMs());
                a.start(GossipStartConfiguration.alone());
                // Copied by the first cycle of a run, and from then on once a second.
                a.doWork();
                assertTrue(CountersReading.read(path).heartbeatMs() > 0);
                assertEquals(0, valueOf(path, "transport packets sent"));
                a.stop(Duration.ZERO);
                assertEquals(NodeStatus.DOWN.code(), valueOf(path, NodeCounter.OWN_STATUS.label()));
            }
        }
    }

    @Test
    void shouldTellHowFarAPeerIs() {
        final Path path = folder.resolve("a.counters");
        try (Gossiper a = node("a").countersFile(path).jmx(true).build();
                Gossiper b = node("b").build()) {
            a.start(GossipStartConfiguration.alone());
            b.start(GossipStartConfiguration.seeds(a.address()));
            final String label = "round trip to b, ns";
            assertTrue(a.await(store -> a.counters().containsKey(label), Duration.ofSeconds(20)));
            assertTrue(a.await(
                    store -> CountersReading.read(path).counters().stream()
                            .anyMatch(counter -> counter.label().equals(label) && counter.isGauge()),
                    Duration.ofSeconds(20)));
            assertTrue(valueOf(path, label) > 0);
        }
    }

    private static GossiperBuilder node(final String id) {
        return Gossiper.builder()
                .nodeId(id)
                .clusterId("far")
                .bind("127.0.0.1:0")
                .membershipMode(MembershipMode.OPEN);
    }

    private static long valueOf(final Path path, final String label) {
        return CountersReading.read(path).counters().stream()
                .filter(counter -> counter.label().equals(label))
                .findFirst()
                .orElseThrow()
                .value();
    }
}
