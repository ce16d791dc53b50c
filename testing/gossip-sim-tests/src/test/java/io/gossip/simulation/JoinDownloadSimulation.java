package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipIntervals;
import io.gossip.MembershipMode;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A joiner downloads the records about once, however many seeds answer it. */
@Tag("long")
class JoinDownloadSimulation {
    private static final int MEMBERS = 20;
    private static final int RECORD_LENGTH = 10_000;

    private VirtualCluster cluster;

    private void start(final int seeds, final GossipIntervals intervals) {
        cluster = VirtualCluster.builder()
                .nodes(MEMBERS)
                .membershipMode(MembershipMode.OPEN)
                .seedNodes(seeds)
                .intervals(intervals)
                .seed(1)
                .start();
        cluster.run(ofSeconds(10));
        cluster.nodes().forEach(node -> node.store().updateSelf(StoreKey.bytes("state"), new byte[RECORD_LENGTH]));
        cluster.run(ofSeconds(12));
    }

    private static boolean hasRecords(final VirtualNode node) {
        return node.gossiper().awaitRecords(Duration.ZERO);
    }

    @ParameterizedTest
    @CsvSource({"1, 20", "3, 1", "3, 20", "20, 1", "20, 20"})
    void shouldDownloadTheRecordsAboutOnce(final int seeds, final int latencyMs) {
        start(seeds, GossipIntervals.lan());
        final int joiners = 4;
        long received = 0;
        for (int i = 0; i < joiners; i++) {
            final VirtualNode joiner = cluster.add("joiner" + i);
            cluster.link("joiner" + i, LinkModel.fixed(ofMillis(latencyMs)));
            // The joins cover the phases of a tick. A gossip round that precedes the first table duplicates the seeds'
            // records.
            cluster.run(ofSeconds(2).plus(GossipIntervals.lan().tick().dividedBy(joiners)));
            assertTrue(hasRecords(joiner));
            received += joiner.traffic(Lane.RELIABLE).bytesReceived()
                    + joiner.traffic(Lane.BEST_EFFORT).bytesReceived();
        }
        final double copies = (double) received / (joiners * MEMBERS * RECORD_LENGTH);
        // Headers, tables and probes add up to a fifth. A joiner contacts up to eight seeds at once.
        assertTrue(copies < 1.2 + (double) Math.min(seeds, 8) / MEMBERS, "copies=" + copies);
    }

    @ParameterizedTest
    @CsvSource({"true, 200", "false, 200", "false, 2000"})
    void shouldFinishWithinASecondWhenTheFirstSeedDiesOrStalls(final boolean dies, final int tickMs) {
        start(3, GossipIntervals.lan().withTick(ofMillis(tickMs)));
        final VirtualNode joiner = joinThroughFirstSeed();
        if (dies) {
            cluster.crash("n0");
        } else {
            cluster.pause("n0");
        }
        cluster.await("the records", () -> hasRecords(joiner), ofSeconds(1));
    }

    @Test
    void shouldFinishWithinASecondWhenTheFirstSeedIsSlow() {
        start(3, GossipIntervals.lan());
        cluster.nodes()
                .forEach(node -> node.store()
                        .updateSelf(batch -> IntStream.range(0, 10)
                                .forEach(i -> batch.put(StoreKey.bytes("part" + i), new byte[RECORD_LENGTH]))));
        cluster.run(ofSeconds(5));
        final VirtualNode joiner = joinThroughFirstSeed();
        cluster.bandwidth("n0", Bandwidth.ofKilobits(1_000));
        cluster.await("the records", () -> hasRecords(joiner), ofSeconds(1));
    }

    private VirtualNode joinThroughFirstSeed() {
        final VirtualNode joiner = cluster.add("joiner");
        cluster.link("joiner", LinkModel.fixed(ofMillis(3)));
        cluster.link("n0", "joiner", LinkModel.fixed(ofMillis(1)));
        while (joiner.traffic(Lane.RELIABLE).bytesReceived() == 0) {
            cluster.run(ofMillis(1));
        }
        return joiner;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldNotWaitForAGossipRoundWhenTheSeedsStartTogether(final long seed) {
        final StoreKey<byte[]> key = StoreKey.bytes("state");
        cluster = VirtualCluster.builder()
                .nodes(5)
                .membershipMode(MembershipMode.OPEN)
                .seedNodes(5)
                .seed(seed)
                .start();
        cluster.nodes().forEach(node -> node.store().updateSelf(key, new byte[RECORD_LENGTH]));
        cluster.await(
                "the records",
                () -> cluster.nodes().stream()
                        .allMatch(node -> node.store().values(key).size() == 5),
                GossipIntervals.lan().tick().dividedBy(2));
    }
}
