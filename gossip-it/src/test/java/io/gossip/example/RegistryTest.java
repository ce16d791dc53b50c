package io.gossip.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeId;
import io.gossip.sim.VirtualCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The code of {@link Registry} in virtual time, through the same type as in production. */
class RegistryTest {
    private static final NodeId ORDERS = NodeId.of("orders");
    private static final NodeId BILLING = NodeId.of("billing");

    private final List<Map<NodeId, String>> lists = new ArrayList<>();

    @Test
    void shouldForgetWhereAKilledProcessWas() {
        final VirtualCluster cluster = VirtualCluster.builder()
                .failOnListenerError()
                .nodes("orders", "billing")
                .seed(1)
                .start();
        Registry.register(cluster.node("orders").gossiper(), "http://10.0.0.5:8080", lists::add);
        Registry.register(cluster.node("billing").gossiper(), "http://10.0.0.6:8080", any -> {});
        cluster.run(Duration.ofSeconds(5));
        assertEquals(Map.of(ORDERS, "http://10.0.0.5:8080", BILLING, "http://10.0.0.6:8080"), last());
        cluster.crash("billing");
        cluster.run(Duration.ofSeconds(1));
        assertEquals(Map.of(ORDERS, "http://10.0.0.5:8080"), last());
    }

    private Map<NodeId, String> last() {
        return lists.get(lists.size() - 1);
    }
}
