package io.gossip.testkit.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeId;
import io.gossip.sim.VirtualCluster;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeastLoadedTest {
    @Test
    void shouldPassOverNodesThatAreDown() {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes("a", "b", "c")
                .failOnListenerError()
                .seed(1)
                .start();
        cluster.await("all see all", cluster.views()::allSeeTheLive, Duration.ofSeconds(30));
        cluster.write("a", LeastLoaded.JOBS, 7L);
        cluster.write("b", LeastLoaded.JOBS, 2L);
        cluster.write("c", LeastLoaded.JOBS, 5L);
        cluster.run(Duration.ofSeconds(1));

        final LeastLoaded balancer = new LeastLoaded(cluster.node("a").store());
        assertEquals(Optional.of(NodeId.of("b")), balancer.next());

        cluster.crash("b");
        cluster.run(Duration.ofSeconds(30));
        assertEquals(Optional.of(NodeId.of("c")), balancer.next());
    }
}
