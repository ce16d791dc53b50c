package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.hostile.HeldObjects;
import io.gossip.sim.VirtualCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A process that has ended leaves nothing behind in the simulator, so a test may have as many as it likes. */
class EndedProcessesSimulation {
    @Test
    void shouldLetGoOfProcessesThatHaveEnded() {
        final VirtualCluster cluster =
                Clusters.settled(VirtualCluster.builder().nodes(6).seed(1).keepsEvents(false));
        for (int i = 0; i < 3; i++) {
            cluster.crash("n1");
            cluster.partition("n2");
            cluster.crash("n2");
            cluster.heal();
            cluster.leave("n3");
            cluster.run(Duration.ofSeconds(5));
            cluster.restart("n1");
            cluster.restart("n3");
            cluster.restart("n2");
            cluster.run(Duration.ofSeconds(5));
        }
        cluster.crash("n1");
        assertEquals(5, HeldObjects.of(cluster).get("GossipNode"));
    }
}
