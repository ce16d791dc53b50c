package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Members that keep writing return from their third outage after the documented probation of 2 s. */
@Tag("long")
class RepeatedOutageSimulation {
    private static final StoreKey<Long> LOAD = StoreKey.int64("load");

    static long[] seeds() {
        return Seeds.few(3);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldShowWritersAsUpSoonAfterTheirThirdOutage(final long seed) {
        final VirtualCluster cluster =
                VirtualCluster.builder().nodes(5).seed(seed).start();
        for (int outage = 0; outage < 3; outage++) {
            write(cluster, 30);
            cluster.partition("n3", "n4");
            write(cluster, 8);
            cluster.heal();
        }

        write(cluster, 10);

        assertTrue(cluster.views().allSeeTheLive());
    }

    private static void write(final VirtualCluster cluster, final int seconds) {
        for (int i = 0; i < 5 * seconds; i++) {
            cluster.nodes()
                    .forEach(node ->
                            node.store().updateSelf(LOAD, cluster.elapsed().toMillis()));
            cluster.run(Duration.ofMillis(200));
        }
    }
}
