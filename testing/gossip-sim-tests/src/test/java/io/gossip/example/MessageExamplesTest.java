package io.gossip.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NoAnswer;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.Topic;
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
                .failOnListenerError()
                .nodes(6)
                .seed(7)
                .link(LinkModel.lan().withLoss(loss))
                .start();
        cluster.await("all see all", cluster.views()::allSeeTheLive, Duration.ofMinutes(1));
        cluster.run(Duration.ofSeconds(5));
        return cluster;
    }

    @Test
    void shouldFindTheNewValueWhenTheEventComes() {
        final VirtualCluster cluster = cluster(0.2);
        final StoreKey<Long> limit = StoreKey.int64("limit");
        final Topic<String> reload = Topic.utf8("reload");
        final Map<NodeId, List<Long>> applied = new HashMap<>();
        for (final VirtualNode node : cluster.nodes()) {
            final List<Long> seen = applied.computeIfAbsent(node.id(), id -> new ArrayList<>());
            node.messenger()
                    .subscribe(
                            reload,
                            message -> seen.add(
                                    node.store().value(message.from(), limit).orElseThrow() - message.number()));
        }
        for (long value = 1; value <= 20; value++) {
            final long next = value;
            cluster.node("n3")
                    .store()
                    .updateSelf(batch -> batch.put(limit, next).publish(reload, "limit"));
            cluster.run(Duration.ofMillis(200));
        }
        cluster.run(Duration.ofSeconds(5));
        applied.forEach((node, seen) -> {
            assertEquals(20, seen.size(), node::toString);
            assertTrue(seen.stream().allMatch(ahead -> ahead >= 0), () -> node + " was told too early: " + seen);
        });
        assertEquals(
                Set.of(20L),
                Set.copyOf(cluster.nodes().stream()
                        .map(node -> node.store().value(NodeId.of("n3"), limit).orElseThrow())
                        .toList()));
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

    @Test
    void shouldDeployToTheMembersThatAreUpAtTheCall() {
        final VirtualCluster cluster = cluster(0.05);
        cluster.nodes().forEach(MessageExamplesTest::acceptInstalls);
        cluster.partition("n5");
        assertDeploysTo(cluster, 4);
        cluster.heal();
        acceptInstalls(cluster.add("late"));
        assertDeploysTo(cluster, 6);
        for (final VirtualNode node : cluster.nodes()) {
            node.gossiper().stop();
            cluster.restart(node.id().value());
            acceptInstalls(node);
            assertDeploysTo(cluster, 6);
        }
    }

    private static void acceptInstalls(final VirtualNode node) {
        node.messenger().answer(Deployment.INSTALL, asked -> asked.answer(asked.value()));
    }

    /** Two members start 50 deployments each at once. */
    private static void assertDeploysTo(final VirtualCluster cluster, final int members) {
        cluster.run(Duration.ofSeconds(30));
        final List<NodeId> installed = new ArrayList<>();
        final List<CompletableFuture<Map<NodeId, NoAnswer>>> results = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            results.add(Deployment.deploy(
                    cluster.node("n" + i % 2).messenger(), "v" + i, (member, version) -> installed.add(member)));
        }
        cluster.run(Duration.ofSeconds(30));
        results.forEach(missing -> assertEquals(Map.of(), missing.getNow(null)));
        assertEquals(100 * members, installed.size());
    }
}
