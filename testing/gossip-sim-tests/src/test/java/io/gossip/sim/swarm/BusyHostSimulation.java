package io.gossip.sim.swarm;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The swarm expects a descheduled member to stay up and to miss no event, so it must not pause that member for longer than is tolerated. */
class BusyHostSimulation {
    @Test
    void shouldPauseForLessThanASecondWhenPacketsArriveFasterThanTheyAreRead() {
        final VirtualCluster cluster = VirtualCluster.builder().nodes(2).start();
        cluster.run(Duration.ofSeconds(5));
        final VirtualNode member = cluster.node("n1");
        final BusyHost host = new BusyHost(cluster, member, Duration.ofMillis(15));
        long pausedMillis = 0;
        long longestMillis = 0;

        for (int step = 0; step < 300; step++) {
            for (int i = 0; i < 3; i++) {
                cluster.node("n0").messenger().tell(member.id(), Topic.utf8("load"), "x".repeat(1_000));
            }
            host.onStep();
            cluster.run(SwarmRun.STEP);
            pausedMillis = member.isDescheduled() ? pausedMillis + SwarmRun.STEP.toMillis() : 0;
            longestMillis = Math.max(longestMillis, pausedMillis);
        }

        assertTrue(longestMillis > 0 && longestMillis < 1_000, "longestMillis=" + longestMillis);
    }
}
