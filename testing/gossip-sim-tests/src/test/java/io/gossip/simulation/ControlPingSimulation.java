package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipIntervals;
import io.gossip.sim.VirtualCluster;
import io.gossip.spi.Lane;
import org.junit.jupiter.api.Test;

class ControlPingSimulation {
    /** A control ping in each step of 1 ms would be a thousand packets a second. */
    @Test
    void shouldNotFloodWhenANodeWithAShortProbeTimeoutFloorIsCutOff() {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(4)
                .intervals(GossipIntervals.lan().withProbeTimeoutFloor(ofMillis(2)))
                .start();
        cluster.run(ofSeconds(10));

        cluster.partition("n0");

        for (int second = 0; second < 5; second++) {
            final long before = cluster.traffic("n0", Lane.BEST_EFFORT).packetsSent();
            cluster.run(ofSeconds(1));
            final long packets = cluster.traffic("n0", Lane.BEST_EFFORT).packetsSent() - before;
            assertTrue(packets < 300, "packets=" + packets + " second=" + second);
        }
    }
}
