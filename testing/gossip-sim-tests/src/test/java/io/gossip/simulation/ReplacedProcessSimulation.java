package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.NodeValue;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A process is killed and replaced again and again. Whoever reads its value beside the status UP reads the word of the process that is up. */
@Tag("long")
class ReplacedProcessSimulation {
    private static final int RESTARTS = 1_000;
    private static final StoreKey<String> LIFE = StoreKey.utf8("life");
    private static final NodeId REPLACED = NodeId.of("n1");

    private final VirtualCluster cluster =
            Clusters.settled(VirtualCluster.builder().nodes(4).seed(11).keepsEvents(false));
    private final SplittableRandom random = new SplittableRandom(11);
    /** Lives whose value somebody has read. */
    private final Set<String> read = new HashSet<>();

    private void run(final int ms) {
        for (int i = 0; i < ms; i++) {
            cluster.run(Duration.ofMillis(1));
            look(cluster.node("n0").store());
            look(cluster.node("n3").store());
        }
    }

    private void look(final GossipStore store) {
        final String shown =
                store.view().members().get(REPLACED).incarnation().generation().toString();
        final String value = store.values(LIFE).get(REPLACED);
        if (value != null) {
            assertEquals(shown, value);
            read.add(value);
        }
        final NodeValue<String> whole = store.storeKeyValue(LIFE).get(REPLACED);
        if (whole != null && whole.status().countsAsUp()) {
            assertEquals(shown, whole.value().orElse(shown));
        }
    }

    @Test
    void shouldNeverReadWhatAReplacedProcessHasWritten() {
        for (int restart = 0; restart < RESTARTS; restart++) {
            cluster.crash(REPLACED.value());
            run(random.nextInt(40));
            cluster.restart(REPLACED.value());
            run(random.nextInt(20));
            cluster.write(
                    REPLACED.value(),
                    LIFE,
                    cluster.node(REPLACED.value()).node().generation().toString());
            run(random.nextInt(60));
        }
        assertTrue(read.size() > RESTARTS / 2, "read=" + read.size());
    }
}
