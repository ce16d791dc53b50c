package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.sim.VirtualCluster;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member that restarts under its id does not draw a member table from every peer that notices. */
@Tag("long")
class RestartTrafficSimulation {
    private static final Duration SETTLE = Duration.ofSeconds(5);

    @Test
    void shouldReceiveAboutAsMuchAsANewMember() {
        final VirtualCluster cluster = start(200, 3);
        cluster.add("new");
        cluster.run(SETTLE);
        final long ofNewMember = cluster.traffic("new", Lane.RELIABLE).bytesReceived();
        for (int i = 0; i < 4; i++) {
            final String id = "n1" + i;
            if (i < 2) {
                cluster.node(id).gossiper().stop();
            } else {
                cluster.crash(id);
            }
            cluster.run(SETTLE.multipliedBy(i % 2));
            final long received = restart(cluster, id);
            assertTrue(
                    received < 3 * ofNewMember, id + " received " + received + " bytes, a new member " + ofNewMember);
        }
    }

    @Test
    void shouldBeFoundWithoutSeeds() {
        final VirtualCluster cluster = start(30, 1);
        for (final Duration downtime : List.of(Duration.ZERO, SETTLE)) {
            cluster.crash("n0");
            cluster.run(downtime);
            assertTrue(restart(cluster, "n0") > 0);
        }
    }

    private static VirtualCluster start(final int size, final int seedNodes) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(size)
                .seedNodes(seedNodes)
                .seed(Seeds.few(1)[0])
                .keepsEvents(false)
                .checkInterval(Duration.ofMillis(100))
                .start();
        cluster.run(Duration.ofSeconds(15));
        return cluster;
    }

    /** Returns the bytes that the member receives on the reliable lane. */
    private static long restart(final VirtualCluster cluster, final String id) {
        final long before = cluster.traffic(id, Lane.RELIABLE).bytesReceived();
        cluster.restart(id);
        cluster.await(id + " is up everywhere", cluster.views()::allSeeTheLive, Duration.ofSeconds(2));
        cluster.run(Duration.ofSeconds(2));
        return cluster.traffic(id, Lane.RELIABLE).bytesReceived() - before;
    }
}
