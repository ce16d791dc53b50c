package io.gossip.simulation;

import static io.gossip.simulation.Clusters.LIMIT;
import static io.gossip.simulation.Clusters.inTicks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Clusters whose nodes know no seeds, but are told now and then where others may be, as by a name service. */
class FoundSeedsSimulation {
    private static VirtualCluster strangers(final int count) {
        return VirtualCluster.builder().nodes(count).seedNodes(0).start();
    }

    /** Tells some nodes of the same. */
    private static void tell(final VirtualCluster cluster, final String... ids) {
        final Set<NodeAddress> found = new LinkedHashSet<>();
        Stream.of(ids).forEach(id -> found.add(cluster.node(id).address()));
        for (final String id : ids) {
            final VirtualNode node = cluster.node(id);
            node.node().found(found, node.clock().monotonicNs());
        }
    }

    private static long up(final VirtualCluster cluster, final String id) {
        return cluster.node(id).store().view().quorum().up();
    }

    @Test
    void shouldMakeOneClusterOfIslandsOnceTheyAreToldOfEachOther() {
        final VirtualCluster cluster = strangers(4);
        cluster.runTicks(1);
        tell(cluster, "n0", "n1");
        tell(cluster, "n2", "n3");
        cluster.runTicks(50);
        for (final String id : new String[] {"n0", "n1", "n2", "n3"}) {
            assertEquals(2, up(cluster, id), id);
            assertEquals(false, cluster.node(id).store().view().quorum().inQuorum(), id + " is in one of two halves");
        }
        tell(cluster, "n0", "n1", "n2", "n3");
        final Duration took = cluster.await("all are one", cluster.views()::allSeeTheLive, LIMIT);
        assertTrue(inTicks(took) <= 10, "ticks=" + inTicks(took));
    }

    /** What a name service repeats every few seconds costs nothing once all are there. */
    @Test
    void shouldSendNothingForWhatItIsToldAgain() {
        final VirtualCluster cluster = strangers(3);
        cluster.runTicks(1);
        tell(cluster, "n0", "n1", "n2");
        cluster.await("all are there", cluster.views()::allSeeTheLive, LIMIT);
        cluster.runTicks(100);
        final long before = cluster.totalTraffic(Lane.BEST_EFFORT).packetsSent();
        cluster.runTicks(200);
        final long quiet = cluster.totalTraffic(Lane.BEST_EFFORT).packetsSent() - before;
        for (int i = 0; i < 200; i++) {
            tell(cluster, "n0", "n1", "n2");
            cluster.runTicks(1);
        }
        final long told = cluster.totalTraffic(Lane.BEST_EFFORT).packetsSent() - before - quiet;
        assertTrue(told <= quiet + quiet / 20, "told=" + told + " quiet=" + quiet);
    }
}
