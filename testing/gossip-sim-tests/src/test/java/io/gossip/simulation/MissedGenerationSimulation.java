package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.swarm.StoreMirror;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An observer misses a whole generation of a failed member, and learns only that this generation has failed too. */
class MissedGenerationSimulation {
    private static final StoreKey<byte[]> KEY = StoreKey.bytes("key");
    private static final NodeId MEMBER = NodeId.of("n3");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Test
    void shouldReportTheRemovalWhenReadsNoLongerShowTheOldValues() {
        final VirtualCluster cluster = VirtualCluster.builder().nodes(4).seed(1).start();
        cluster.write("n3", KEY, new byte[8]);
        try (StoreMirror mirror =
                new StoreMirror(cluster.node("n2").gossiper(), List.of(KEY.name()), List.of("k"), () -> {})) {
            cluster.run(Duration.ofSeconds(5));
            cluster.crash("n3");
            cluster.await("n3 is down", () -> cluster.views().allSee("n3", NodeStatus.DOWN), TIMEOUT);
            assertTrue(isShown(cluster));

            // The new record is too large to reach any member before the second crash.
            cluster.partition("n2");
            cluster.restart("n3");
            cluster.bandwidth("n3", Bandwidth.ofKilobits(128));
            cluster.write("n3", KEY, new byte[60_000]);
            cluster.await("n3 is back", () -> isUpOnN0(cluster), TIMEOUT);
            cluster.crash("n3");
            cluster.await("n3 is down again", () -> !isUpOnN0(cluster), TIMEOUT);
            cluster.run(Duration.ofSeconds(10));
            cluster.heal();

            cluster.await("the old value is hidden", () -> !isShown(cluster), TIMEOUT);
            cluster.run(Duration.ofSeconds(1));
            assertEquals(Optional.empty(), mirror.difference());
        }
    }

    private static boolean isShown(final VirtualCluster cluster) {
        return cluster.node("n2").store().value(MEMBER, KEY).isPresent();
    }

    private static boolean isUpOnN0(final VirtualCluster cluster) {
        return cluster.node("n0").store().view().members().get(MEMBER).status() == NodeStatus.UP;
    }
}
