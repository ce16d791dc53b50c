package io.gossip.store;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.lang.reflect.Field;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broadcast repeats its owner's recent writes, which must not prevent edits in place. It is in this package to reach the merge rules. */
@Tag("long")
class EditShareSimulation {
    private static final class CountingRules extends MergeRules {
        private int merges;
        private int edits;

        @Override
        void beforePublish() {
            merges++;
        }

        @Override
        void beforeEndOfEdit() {
            edits++;
        }
    }

    @ParameterizedTest(name = "{1} of {0} keys, in bursts of {2} every {3} ms")
    @CsvSource({"8, 2, 1, 1", "8, 8, 1, 1", "8, 8, 1, 50", "100, 3, 3, 1000", "3, 3, 1, 10"})
    void shouldEditInPlaceWhenMembersOverwrite(
            final int keys, final int hotKeys, final int burst, final int pauseMillis)
            throws ReflectiveOperationException {
        final VirtualCluster cluster = VirtualCluster.builder().nodes(5).start();
        IntStream.range(0, keys).forEach(key -> writeOnAll(cluster, key, 0));
        cluster.run(ofSeconds(10));
        final CountingRules rules = new CountingRules();

        for (int i = 0; i < 450; i++) {
            if (i == 150) {
                install(rules, cluster);
            }
            writeOnAll(cluster, i % hotKeys, i);
            cluster.run(ofMillis((i + 1) % burst == 0 ? pauseMillis : 1));
        }

        assertTrue(rules.merges > 0 && rules.edits >= 0.9 * rules.merges, rules.edits + " of " + rules.merges);
    }

    private static void writeOnAll(final VirtualCluster cluster, final int key, final long value) {
        cluster.nodes()
                .forEach(node -> cluster.write(node.id().value(), StoreKey.int64("disk/" + key + "/load"), value));
    }

    private static void install(final MergeRules rules, final VirtualCluster cluster)
            throws ReflectiveOperationException {
        final Field merger = PeerReplica.class.getDeclaredField("merger");
        final Field rulesOfMerger = Merger.class.getDeclaredField("rules");
        merger.setAccessible(true);
        rulesOfMerger.setAccessible(true);
        for (final VirtualNode node : cluster.nodes()) {
            rulesOfMerger.set(merger.get(node.node().replica()), rules);
        }
    }
}
