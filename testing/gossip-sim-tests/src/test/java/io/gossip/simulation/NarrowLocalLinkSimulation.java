package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.gossip.BackPressureException;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.Bandwidth;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Events overload the narrow link of a member in the same data centre. Its late acks start checks, which must not keep that link full. */
@Tag("long")
class NarrowLocalLinkSimulation {
    private static final Topic<Long> EVENT = Topic.int64("event");
    private static final StoreKey<String> KEY = StoreKey.utf8("key");

    /** Half of the time after which the delay of a full link would be taken for distance, which slows the checks too. */
    private static final Duration LIMIT = ofSeconds(30);

    @Test
    void shouldDeliverAWriteSoonAfterTheOverloadHasEnded() {
        for (final long seed : Seeds.few(6)) {
            final VirtualCluster cluster = VirtualCluster.builder()
                    .nodes(6)
                    .seed(seed)
                    .keepsEvents(false)
                    .start();
            cluster.run(ofSeconds(10));
            cluster.bandwidth("n1", Bandwidth.ofKilobits(128));
            for (long step = 0; step < 2_000; step++) {
                try {
                    cluster.node("n0").messenger().publish(EVENT, step);
                } catch (final BackPressureException _) {
                    // The slowest member sets the rate.
                }
                cluster.run(ofMillis(10));
            }

            cluster.write("n0", KEY, "last");

            cluster.await(
                    "all have the write, seed=" + seed, () -> cluster.views().allHold("n0", KEY, "last"), LIMIT);
        }
    }
}
