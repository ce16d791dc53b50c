package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Only a pause of the process counts as a stall and extends its timeouts. */
class StallSimulation {
    @Test
    void shouldDetectAFailureOnTimeWhenMembersPublishEvents() {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(5)
                .toleratedPause(Duration.ofSeconds(10))
                .seed(1)
                .start();
        cluster.run(Duration.ofSeconds(10));
        publishFor(cluster, Duration.ofSeconds(2));

        cluster.partition("n4");
        publishFor(cluster, Duration.ofSeconds(12));

        assertFalse(cluster.node("n0").store().view().up().contains(NodeId.of("n4")));
        assertNotEquals(NodeStatus.UP, cluster.node("n4").store().selfStatus());
        for (final VirtualNode node : cluster.nodes()) {
            assertEquals(0, node.gossiper().counters().get("duty cycle stalls"));
        }
    }

    private static void publishFor(final VirtualCluster cluster, final Duration span) {
        final Duration interval = Duration.ofMillis(217);
        for (long left = span.dividedBy(interval); left > 0; left--) {
            cluster.nodes().forEach(node -> node.messenger().publish(Topic.utf8("news"), "something"));
            cluster.run(interval);
        }
    }
}
