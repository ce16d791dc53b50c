package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.spi.Lane;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One of 30 members restarts every two seconds, while each writes once a second. */
@Tag("long")
class RollingRestartSimulation {
    private static final StoreKey<Long> BEAT = StoreKey.int64("beat");
    private static final int MEMBERS = 30;
    private static final int RESTARTS = 5;

    private final VirtualCluster cluster =
            VirtualCluster.builder().nodes(MEMBERS).seed(1).start();

    @Test
    void shouldAddLittleTrafficWhenMembersRestartInTurn() {
        cluster.run(Duration.ofSeconds(15));
        final long calm = bytesOfRound("n10");

        long rolling = 0;
        for (int round = 1; round <= RESTARTS; round++) {
            cluster.leave("n1" + round);
            rolling += bytesOfRound("n1" + round) / RESTARTS;
        }

        assertTrue(rolling <= 1.4 * calm, "calm=" + calm + " rolling=" + rolling);
        cluster.await("all hold the same", cluster.views()::allHoldTheSame, Duration.ofSeconds(1));
    }

    /** Restarts the member as soon as it has stopped, while the others write. */
    private long bytesOfRound(final String member) {
        final long before = sentBytes();
        for (int step = 0; step < 2 * MEMBERS; step++) {
            if (!cluster.node(member).isRunning()) {
                cluster.restart(member);
            }
            final String owner = "n" + step % MEMBERS;
            if (!owner.equals(member)) {
                cluster.write(owner, BEAT, cluster.elapsed().toMillis());
            }
            cluster.run(Duration.ofSeconds(1).dividedBy(MEMBERS));
        }
        return sentBytes() - before;
    }

    private long sentBytes() {
        return cluster.totalTraffic(Lane.BEST_EFFORT).bytesSent()
                + cluster.totalTraffic(Lane.RELIABLE).bytesSent();
    }
}
