package io.gossip.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeStatus;
import io.gossip.core.node.GossipNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class KilledNodeTest {
    @RegisterExtension
    final Loopback loopback = new Loopback();

    /** The sockets close without a word of the protocol, as when a process is killed. Silence alone would take at least 1.9 s. */
    @Test
    void shouldDetectAKilledNodeByItsClosedConnections() {
        final Cluster cluster = new Cluster(loopback);
        for (int i = 0; i < 4; i++) {
            cluster.add(loopback.open(Optional.empty(), Map.of()));
        }
        cluster.runUntil(Duration.ofSeconds(10), cluster::areAllUp);
        cluster.run(Duration.ofSeconds(2));
        assertEquals(List.of(), cluster.accusations);

        cluster.transports.get(3).close();
        final GossipNode victim = cluster.nodes.remove(3);
        victim.stop();
        cluster.runUntil(
                Duration.ofMillis(600),
                () -> cluster.nodes.stream()
                        .allMatch(node -> node.status(victim.config().nodeId()) == NodeStatus.DOWN));
    }
}
