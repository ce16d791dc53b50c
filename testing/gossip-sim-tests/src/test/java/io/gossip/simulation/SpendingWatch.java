package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeConfig;
import io.gossip.sim.VirtualCluster;
import io.gossip.spi.Lane;

/**
 * Whether each node stays within its byte budget, in any span of time: what it sent stands in a bucket that leaks at the rate of the
 * budget, and must never stand higher than what may be saved up and overdrawn.
 */
final class SpendingWatch {
    private static final int TICKS_PER_SECOND = 5;
    private static final int PACKET = 1_400;

    /** A round that overdraws the bucket: a packet to each of three peers; beside it what asks nobody, probes and acks. */
    private static final long PACKET_OVERDRAFT = 3 * PACKET + 4 * PACKET;

    /** Checks of members have a bucket of their own: half of the rate, four seconds of which are saved up. */
    private static final int CHECKS_SECONDS = 4;

    /** One message with room for the largest value. */
    private static final long BULK_OVERDRAFT = 72 << 10;

    private final VirtualCluster cluster;
    private final Bucket[] packets;
    private final Bucket[] bulk;

    /**
     * @param cluster as it stands: what was sent before does not count
     * @param nodes n0, n1 and so on
     * @param budget bytes a second of each
     */
    SpendingWatch(final VirtualCluster cluster, final int nodes, final long budget) {
        this.cluster = cluster;
        this.packets = new Bucket[nodes];
        this.bulk = new Bucket[nodes];
        final long bulkBudget = budget * NodeConfig.RELIABLE_SHARE;
        for (int n = 0; n < nodes; n++) {
            packets[n] = new Bucket(
                    "n" + n,
                    Lane.BEST_EFFORT,
                    (budget + budget / 2) / TICKS_PER_SECOND,
                    Math.max(budget / TICKS_PER_SECOND, 3 * PACKET) + CHECKS_SECONDS * budget / 2 + PACKET_OVERDRAFT);
            bulk[n] = new Bucket(
                    "n" + n,
                    Lane.RELIABLE,
                    bulkBudget / TICKS_PER_SECOND,
                    Math.max(bulkBudget, BULK_OVERDRAFT) + BULK_OVERDRAFT);
        }
    }

    /** Lets time pass, and looks after each tick. */
    void runTicks(final long count) {
        for (long tick = 0; tick < count; tick++) {
            cluster.runTicks(1);
            for (int n = 0; n < packets.length; n++) {
                packets[n].look();
                bulk[n].look();
            }
        }
    }

    /** What one node sends on one lane. */
    private final class Bucket {
        private final String node;
        private final Lane lane;
        private final long leak;
        private final long most;
        private long sent;
        private long level;

        Bucket(final String node, final Lane lane, final long leak, final long most) {
            this.node = node;
            this.lane = lane;
            this.leak = leak;
            this.most = most;
            this.sent = cluster.traffic(node, lane).bytesSent();
        }

        void look() {
            final long now = cluster.traffic(node, lane).bytesSent();
            level = Math.max(0, level + now - sent - leak);
            sent = now;
            assertTrue(
                    level <= most,
                    () -> node + " is " + level + " bytes ahead of its budget, lane=" + lane + " most=" + most + " at="
                            + cluster.elapsed());
        }
    }
}
