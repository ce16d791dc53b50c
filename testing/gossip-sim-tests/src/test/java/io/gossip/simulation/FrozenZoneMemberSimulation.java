package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.sim.Regions;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LatencyShape;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Broadcasts for a frozen member take detours through the other zone, which must not mistake their timeouts for a congested link. */
class FrozenZoneMemberSimulation {
    private static final StoreKey<Long> ROUND = StoreKey.int64("round");
    private static final LinkModel DISTANT = LinkModel.of(ofMillis(40), ofMillis(44), LatencyShape.UNIFORM);

    /** The longest retransmission timeout at a frozen zone forwarder, which is the probe timeout, and 100 ms for the second attempt. */
    private static final Duration MAX_DELAY = ofMillis(250 + 100);

    @ParameterizedTest
    @ValueSource(ints = {5, 10})
    void shouldNotDelayTheWritesForTheRestOfTheZone(final int size) {
        final String[] ids = Regions.ids(size, 2);
        final List<String> healthy = List.of(ids).subList(1, size);
        for (final long seed : Seeds.few(2)) {
            final VirtualCluster cluster =
                    VirtualCluster.builder().nodes(ids).seed(seed).start();
            Regions.connect(cluster, DISTANT);
            cluster.run(ofSeconds(20));
            for (long round = 0; round < 10; round++) {
                write(cluster, healthy, round);
            }

            cluster.pause(ids[0]);

            for (long round = 10; round < 30; round++) {
                write(cluster, healthy, round);
                for (final String reader : healthy) {
                    for (final String owner : healthy) {
                        assertEquals(
                                Optional.of(round),
                                cluster.node(reader).store().value(NodeId.of(owner), ROUND),
                                "seed=" + seed + " reader=" + reader + " owner=" + owner);
                    }
                }
            }
        }
    }

    private static void write(final VirtualCluster cluster, final List<String> owners, final long round) {
        owners.forEach(id -> cluster.write(id, ROUND, round));
        cluster.run(MAX_DELAY);
    }
}
