package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeCounter;
import io.gossip.core.seal.SealKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualClusterBuilder;
import io.gossip.sim.VirtualNode;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first node has no seeds, so after a restart it depends on the nodes whose seed it is. */
class SeedRestartSimulation {
    private static final String KEY = new SealKey(new byte[32]).text();

    private static VirtualCluster start(final VirtualClusterBuilder builder, final long seed) {
        final VirtualCluster cluster =
                builder.seedNodes(1).expectedMembers(1).seed(seed).start();
        cluster.run(ofSeconds(5 + seed % 30));
        return cluster;
    }

    @ParameterizedTest
    @CsvSource({"2, false", "3, false", "3, true"})
    void shouldBeBackWithinThreeSecondsAfterAGracefulRestart(final int nodes, final boolean hasKeys) {
        for (final long seed : Seeds.dear(3, 20)) {
            final VirtualClusterBuilder builder = VirtualCluster.builder().nodes(nodes);
            final VirtualCluster cluster = start(hasKeys ? builder.keys(KEY) : builder, seed);
            for (final int awaySeconds : new int[] {3, 7}) {
                assertTrue(cluster.node("n0").gossiper().stop());
                cluster.run(ofSeconds(awaySeconds));
                cluster.restart("n0");
                cluster.await("all meet, seed=" + seed, cluster.views()::allSeeTheLive, ofSeconds(3));
                cluster.run(ofSeconds(5));
            }
        }
    }

    @Test
    void shouldContactASeedThatNeverReturnsTwiceAMinute() {
        final VirtualCluster cluster = start(VirtualCluster.builder().nodes(3), Seeds.few(1)[0]);
        cluster.leave("n0");
        cluster.run(ofMinutes(3));
        final long before = joinsOf(cluster.node("n1"));
        cluster.run(ofMinutes(10));

        // Each pause of 30 s varies by a quarter.
        assertEquals(20.0, (double) (joinsOf(cluster.node("n1")) - before), 5.0);
    }

    private static long joinsOf(final VirtualNode node) {
        return node.node().counters().value(NodeCounter.JOINS_SENT);
    }

    /** The member table exceeds a packet, and the two restart before the others have declared them DOWN. */
    @Tag("long")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRejoinAfterACrashBehindABlackHole(final boolean reportsConnections) {
        for (final long seed : Seeds.few(2)) {
            final VirtualCluster cluster =
                    start(VirtualCluster.builder().nodes(24).givesSigns(reportsConnections), seed);
            final List<String> restarted = List.of("n0", "n1");
            for (final String id : restarted) {
                IntStream.range(2, 24).forEach(i -> cluster.narrow("n" + i, id, 1_327));
                cluster.crash(id);
            }
            cluster.run(ofMillis(500));
            restarted.forEach(cluster::restart);

            cluster.await("all meet, seed=" + seed, cluster.views()::allSeeTheLive, ofMinutes(1));
        }
    }
}
