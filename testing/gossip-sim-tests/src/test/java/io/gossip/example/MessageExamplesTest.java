package io.gossip.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NoAnswer;
import io.gossip.NodeId;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The examples of docs/messages.md keep their promises. */
class MessageExamplesTest {
    private static VirtualCluster cluster(final double loss) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(6)
                .seed(7)
                .link(LinkModel.lan().withLoss(loss))
                .start();
        cluster.await("all see all", cluster.views()::allSeeTheLive, Duration.ofMinutes(1));
        cluster.run(Duration.ofSeconds(5));
        return cluster;
    }

    /** More changes than anybody remembers, while one cache is cut off. */
    @Test
    void shouldServeNothingStaleAfterAGap() {
        final VirtualCluster cluster = cluster(0);
        final Map<String, String> database = new HashMap<>();
        final List<SharedCache> caches = new ArrayList<>();
        for (int i = 0; i < 150; i++) {
            database.put("customer/" + i, "before");
        }
        for (final VirtualNode node : cluster.nodes()) {
            final SharedCache cache = new SharedCache(node.messenger());
            database.keySet().forEach(key -> cache.get(key, database::get));
            caches.add(cache);
        }
        cluster.partition("n0");
        for (final String key : Set.copyOf(database.keySet())) {
            database.put(key, "after");
            caches.get(5).changed(key);
            cluster.run(Duration.ofMillis(100));
        }
        assertEquals("before", caches.get(0).get("customer/7", database::get));
        cluster.heal();
        cluster.run(Duration.ofSeconds(20));
        for (final SharedCache cache : caches) {
            database.forEach((key, value) -> assertEquals(value, cache.get(key, database::get), key));
        }
    }

    @Test
    void shouldFindTheNewValueWhenTheEventComes() {
        final VirtualCluster cluster = cluster(0.2);
        final List<SharedLimit> limits = new ArrayList<>();
        final Map<NodeId, List<Long>> applied = new HashMap<>();
        for (final VirtualNode node : cluster.nodes()) {
            final SharedLimit limit = new SharedLimit(node.store(), node.messenger());
            limits.add(limit);
            final List<Long> seen = applied.computeIfAbsent(node.id(), id -> new ArrayList<>());
            // Called after the example's own listener.
            node.messenger().subscribe(SharedLimit.RELOAD, message -> seen.add(limit.limit() - message.number()));
        }
        for (long value = 1; value <= 20; value++) {
            limits.get(3).change(value);
            cluster.run(Duration.ofMillis(200));
        }
        cluster.run(Duration.ofSeconds(5));
        applied.forEach((node, seen) -> {
            assertEquals(20, seen.size(), node::toString);
            assertTrue(seen.stream().allMatch(ahead -> ahead >= 0), () -> node + " was told too early: " + seen);
        });
        assertEquals(
                Set.of(20L), Set.copyOf(limits.stream().map(SharedLimit::limit).toList()));
    }

    @Test
    void shouldListWhoHasNotInstalledItAndWhy() {
        final VirtualCluster cluster = cluster(0.05);
        for (final String node : List.of("n1", "n2")) {
            cluster.node(node).messenger().answer(Deployment.INSTALL, asked -> asked.answer(asked.value() + " runs"));
        }
        cluster.node("n3").messenger().answer(Deployment.INSTALL, asked -> asked.refuse("disk full"));
        cluster.node("n5").messenger().answer(Deployment.INSTALL, asked -> {});
        final Map<NodeId, String> progress = new HashMap<>();
        final CompletableFuture<Map<NodeId, NoAnswer>> missing =
                Deployment.deploy(cluster.node("n0").messenger(), "v42", progress::put);
        cluster.run(Duration.ofSeconds(2));
        cluster.crash("n5");
        cluster.run(Duration.ofSeconds(30));
        assertEquals(Map.of(NodeId.of("n1"), "v42 runs", NodeId.of("n2"), "v42 runs"), progress);
        assertEquals(
                Map.of(
                        NodeId.of("n3"), NoAnswer.REFUSED,
                        NodeId.of("n4"), NoAnswer.NO_ANSWERER,
                        NodeId.of("n5"), NoAnswer.FAILED),
                missing.getNow(null));
    }

    private static void handOver(final VirtualCluster cluster, final Lead lead, final String successor) {
        final CompletableFuture<Long> result = lead.handOver(NodeId.of(successor));
        cluster.run(Duration.ofSeconds(6));
        assertTrue(result.isDone());
    }

    @Test
    void shouldNeverLetTwoLeadsWrite() {
        final VirtualCluster cluster = cluster(0.2);
        final Ledger ledger = new Ledger();
        final Lead first = new Lead(cluster.node("n0").messenger(), 1);
        final Lead second = new Lead(cluster.node("n1").messenger(), 0);
        assertTrue(first.write(ledger, "1"));
        handOver(cluster, first, "n4");
        assertTrue(first.write(ledger, "2"), "it leads on: nobody there takes over");

        // What it has sent may arrive after the next lead's first write.
        handOver(cluster, first, "n1");
        assertTrue(second.write(ledger, "3"));
        assertFalse(first.write(ledger, "4"));
        assertFalse(ledger.write(1, "late"));

        cluster.partition("n0");
        handOver(cluster, second, "n0");
        assertFalse(second.write(ledger, "5"), "the other may have taken over");
        assertEquals(List.of("1", "2", "3"), ledger.entries());
    }
}
