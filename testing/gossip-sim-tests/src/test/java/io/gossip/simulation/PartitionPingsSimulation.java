package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipIntervals;
import io.gossip.sim.VirtualCluster;
import io.gossip.spi.Lane;
import org.junit.jupiter.api.Test;

/** The rate of a node's packets during a partition grows neither with a short {@code probeTimeoutFloor} nor with a long suspicion. */
class PartitionPingsSimulation {
    /** A check has steps of 1 ms, so a packet in each step would be a thousand a second. */
    private static final GossipIntervals SHORT_FLOOR = GossipIntervals.lan().withProbeTimeoutFloor(ofMillis(2));

    /** Returns the most packets that n0 sends in any second after the given members are cut off. */
    private static long peakRate(final VirtualCluster cluster, final int seconds, final String... island) {
        cluster.run(ofSeconds(10));
        cluster.partition(island);
        long peak = 0;
        for (int second = 0; second < seconds; second++) {
            final long before = cluster.traffic("n0", Lane.BEST_EFFORT).packetsSent();
            cluster.run(ofSeconds(1));
            peak = Math.max(peak, cluster.traffic("n0", Lane.BEST_EFFORT).packetsSent() - before);
        }
        return peak;
    }

    @Test
    void shouldNotFloodWithControlPingsWhenANodeIsCutOff() {
        final long rate = peakRate(
                VirtualCluster.builder().nodes(4).intervals(SHORT_FLOOR).start(), 5, "n0");

        assertTrue(rate < 500, "rate=" + rate);
    }

    @Test
    void shouldNotFloodWithTheSearchForARelayWhenSeveralMembersAreSilent() {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(7)
                .intervals(SHORT_FLOOR)
                .toleratedPause(ofSeconds(20))
                .start();

        final long rate = peakRate(cluster, 5, "n4", "n5", "n6");

        assertTrue(rate < 500, "rate=" + rate);
    }

    /** A probe, a check and the test for silence each ping about ten times a second. */
    @Test
    void shouldNotAccumulatePingsWithTheSweepsOfALongSuspicion() {
        final VirtualCluster cluster =
                VirtualCluster.builder().nodes(2).toleratedPause(ofSeconds(60)).start();

        final long rate = peakRate(cluster, 70, "n0");

        assertTrue(rate < 60, "rate=" + rate);
    }
}
