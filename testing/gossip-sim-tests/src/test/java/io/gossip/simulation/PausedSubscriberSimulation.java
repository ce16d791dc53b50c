package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Messenger;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A local member has paused, so the last round trip that a publisher has measured to it is long, although the path has no queue. */
@Tag("long")
class PausedSubscriberSimulation {
    private static final Topic<String> TOPIC = Topic.utf8("t");

    @Test
    void shouldRepeatALostRequestForAcknowledgementsSoon() {
        for (final long seed : Seeds.few(3)) {
            final VirtualCluster cluster =
                    RequestLoad.start(VirtualCluster.builder().nodes(3).seed(seed));
            for (int round = 0; round < 4; round++) {
                cluster.pause("n1");
                cluster.run(ofMillis(400));
                cluster.resume("n1");
                cluster.run(ofMillis(100));

                assertTrue(spreadsDespiteACut(cluster), "seed=" + seed + " round=" + round);

                cluster.mend("n0", "n1");
                cluster.run(ofSeconds(1));
            }
        }
    }

    private static boolean spreadsDespiteACut(final VirtualCluster cluster) {
        final Messenger publisher = cluster.node("n0").messenger();
        publisher.publish(TOPIC, "event");
        cluster.run(ofMillis(20));
        cluster.cut("n0", "n1");
        final CompletableFuture<Boolean> reached =
                publisher.spread(ofMillis(200)).reached(1.0);
        cluster.run(ofMillis(250));
        return reached.getNow(false);
    }
}
