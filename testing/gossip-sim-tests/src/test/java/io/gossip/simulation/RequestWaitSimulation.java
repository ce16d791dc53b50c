package io.gossip.simulation;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.MessageLimits;
import io.gossip.NodeCounter;
import io.gossip.NodeHealth;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Bandwidth;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A caller keeps requests open. Its counters and its problem say what holds them back. */
@Tag("long")
class RequestWaitSimulation {
    private static final List<NodeCounter> WAITS =
            List.of(NodeCounter.WAITS_FOR_PATH, NodeCounter.WAITS_FOR_PEER, NodeCounter.WAITS_FOR_RATE);

    private static VirtualNode run(
            final MessageLimits limits, final int kilobits, final int length, final int handlerMillis) {
        final VirtualCluster cluster =
                RequestLoad.start(VirtualCluster.builder().nodes(2).messageLimits(limits));
        cluster.bandwidth("n0", Bandwidth.ofKilobits(kilobits));
        new RequestLoad(cluster).serve("n1", 100, handlerMillis).keepOpen("n0", "n1", length, 200);
        cluster.run(ofSeconds(7));
        return cluster.node("n0");
    }

    private static long count(final VirtualNode node, final NodeCounter counter) {
        return node.node().counters().value(counter);
    }

    private static NodeCounter mainObstacle(final VirtualNode node) {
        return WAITS.stream()
                .filter(counter -> count(node, counter) > 0)
                .max(Comparator.comparingLong(counter -> count(node, counter)))
                .orElseThrow();
    }

    @Test
    void shouldNameThePeerAndAdviseARateThatHelps() {
        final VirtualNode caller = run(MessageLimits.defaults(), 10_000_000, 10_000, 50);
        final NodeHealth.Problem problem = caller.gossiper().health().problems().get(0);
        assertEquals(NodeCounter.WAITS_FOR_PEER, mainObstacle(caller));
        assertTrue(problem.fact().matches(".*many requests open.*nodeId=n1"), problem::fact);

        final long advised = Long.parseLong(problem.remedy().replaceAll("\\D", ""));
        final VirtualNode tuned = run(MessageLimits.defaults().withBytesPerSecond(advised), 10_000_000, 10_000, 50);

        assertTrue(count(tuned, NodeCounter.QUESTIONS_ASKED) > 2 * count(caller, NodeCounter.QUESTIONS_ASKED));
    }

    @Test
    void shouldCountWaitsForAnExplicitRate() {
        assertEquals(
                NodeCounter.WAITS_FOR_RATE,
                mainObstacle(run(MessageLimits.defaults().withBytesPerSecond(200_000), 10_000_000, 1_000, 0)));
    }

    @Test
    void shouldCountWaitsForANarrowPath() {
        assertEquals(NodeCounter.WAITS_FOR_PATH, mainObstacle(run(MessageLimits.defaults(), 2_000, 1_000, 0)));
    }
}
