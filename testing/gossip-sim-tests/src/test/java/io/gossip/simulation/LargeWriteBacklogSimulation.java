package io.gossip.simulation;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeHealth;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.Bandwidth;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An owner behind a link of 1 Mbit/s writes values of 20 kB, which travel in bulk transfers. */
@Tag("long")
class LargeWriteBacklogSimulation {
    private static final Bandwidth LINK = Bandwidth.ofKilobits(1_000);
    private static final byte[] VALUE = new byte[20_000];

    private static Optional<NodeHealth.Problem> backlog(final VirtualCluster cluster) {
        return cluster.node("n0").gossiper().health().problems().stream()
                .filter(problem -> problem.code().equals("falling-behind"))
                .findAny();
    }

    @ParameterizedTest
    @CsvSource({"2, 10, true", "3, 10, true", "3, 1, false"})
    void shouldReportWhileTheWritesExceedTheLink(final int nodes, final int writesPerSecond, final boolean isReported) {
        final VirtualCluster cluster = VirtualCluster.builder().nodes(nodes).start();
        cluster.bandwidth("n0", LINK);
        for (int i = 0; i < 35 * writesPerSecond; i++) {
            cluster.write("n0", StoreKey.bytes("k" + i), VALUE);
            cluster.run(ofSeconds(1).dividedBy(writesPerSecond));
        }
        assertEquals(isReported, backlog(cluster).isPresent());
        backlog(cluster).ifPresent(problem -> assertTrue(problem.fact().contains("network"), problem::fact));

        cluster.bandwidth("n0", Bandwidth.UNLIMITED);
        cluster.await("the report ends", () -> backlog(cluster).isEmpty(), ofMinutes(2));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldNotReportTheLongDownloadsOfJoiners(final int joiners) {
        final VirtualCluster cluster = VirtualCluster.builder().nodes(1).start();
        for (int i = 0; i < 300; i++) {
            cluster.write("n0", StoreKey.bytes("k" + i), VALUE);
        }
        cluster.bandwidth("n0", LINK);
        IntStream.range(0, joiners).forEach(i -> cluster.add("joiner" + i));
        for (long second = 0; second < 40; second++) {
            LongStream.range(0, 50).forEach(load -> cluster.write("n0", StoreKey.int64("load"), load));
            cluster.run(ofSeconds(1));
            assertEquals(Optional.empty(), backlog(cluster));
        }
        assertFalse(
                cluster.node("joiner0")
                        .store()
                        .value(NodeId.of("n0"), StoreKey.int64("load"))
                        .isPresent(),
                "it still downloads");
    }

    /** The transfers begin at different points of the check's window. */
    @ParameterizedTest
    @ValueSource(ints = {17, 18, 19, 20, 21})
    void shouldNotReportAnIdleOwnerWhosePeersCatchUp(final int healSecond) {
        final VirtualCluster cluster = VirtualCluster.builder().nodes(3).start();
        cluster.run(ofSeconds(2));
        cluster.partition("n0");
        IntStream.range(0, 300).forEach(i -> cluster.write("n0", StoreKey.bytes("k" + i), VALUE));
        cluster.bandwidth("n0", LINK);
        cluster.run(ofSeconds(healSecond));
        cluster.heal();
        assertEquals(Optional.empty(), cluster.runUntil(() -> backlog(cluster).isPresent(), ofSeconds(40)));
    }
}
