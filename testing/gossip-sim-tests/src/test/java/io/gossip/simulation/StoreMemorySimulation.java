package io.gossip.simulation;

import static io.gossip.simulation.Clusters.settled;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStore;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.store.DirectMemoryFaults;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The JVM refuses direct memory to the store on the protocol thread. Replication resumes when memory is available again. */
@Tag("long")
class StoreMemorySimulation {
    /** A JVM that keeps refusing is asked again after 30 s at the latest. */
    private static final Duration RECOVERY = Duration.ofSeconds(32);

    private static final int KEYS = 60;

    private boolean isShort;
    private int refusals;

    private boolean refuse(final boolean isRefused) {
        refusals += isRefused ? 1 : 0;
        return isRefused;
    }

    /** Records grow, shrink and expire while a member joins, so merges, stages, snapshots and compactions all need memory. */
    @ParameterizedTest
    @ValueSource(doubles = {0.3, 0.9})
    void shouldConvergeWhenAllocationsFailAtRandom(final double probability) {
        for (final long seed : Seeds.dear(4)) {
            final SplittableRandom random = new SplittableRandom(seed);
            final VirtualCluster cluster =
                    settled(VirtualCluster.builder().nodes(3).seed(seed));
            refusals = 0;
            for (int step = 0; step < 300; step++) {
                if (step == 150) {
                    cluster.add("joiner");
                }
                if (step % 150 == 0) {
                    for (final VirtualNode node : cluster.nodes()) {
                        DirectMemoryFaults.inject(node, () -> refuse(isShort && random.nextDouble() < probability));
                    }
                }
                write(cluster.node("n" + random.nextInt(3)).store(), random);
                isShort = true;
                cluster.run(Duration.ofMillis(random.nextInt(40)));
                isShort = false;
            }

            assertTrue(refusals > 0, "seed=" + seed);
            cluster.await("all hold the same", cluster.views()::allHoldTheSame, RECOVERY);
            assertSameValues(cluster);
        }
    }

    private static StoreKey<String> key(final int number) {
        return StoreKey.utf8("k" + number);
    }

    private static void write(final GossipStore store, final SplittableRandom random) {
        final StoreKey<String> key = key(random.nextInt(KEYS));
        final String value = random.nextLong() + "x".repeat(1 << random.nextInt(16));
        switch (random.nextInt(6)) {
            case 0 -> store.removeSelf(key);
            case 1 -> store.updateSelf(key, value, Duration.ofMillis(500));
            default -> store.updateSelf(key, value);
        }
    }

    private static void assertSameValues(final VirtualCluster cluster) {
        for (final VirtualNode owner : cluster.nodes()) {
            for (final VirtualNode reader : cluster.nodes()) {
                for (int i = 0; i < KEYS; i++) {
                    assertEquals(
                            owner.store().value(owner.id(), key(i)),
                            reader.store().value(owner.id(), key(i)));
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 5", "1, 300", "4, 5", "4, 120"})
    void shouldReportAShortageAndCatchUpSoonAfterIt(final int values, final int seconds) {
        final VirtualCluster cluster = settled(VirtualCluster.builder().nodes(3).seed(1));
        DirectMemoryFaults.inject(cluster.node("n1"), () -> refuse(isShort));
        isShort = true;
        for (int i = 0; i < values; i++) {
            cluster.write("n0", key(i), "x".repeat(20_000));
        }
        cluster.run(Duration.ofSeconds(seconds));
        assertFalse(cluster.views().allHoldTheSame());
        assertTrue(Problems.text(cluster, "n1", "values-refused").contains("direct memory"));

        isShort = false;

        cluster.await("all hold the same", cluster.views()::allHoldTheSame, RECOVERY);
        cluster.run(Duration.ofSeconds(1));
        assertEquals(List.of(), Problems.codes(cluster, "n1"));
    }
}
