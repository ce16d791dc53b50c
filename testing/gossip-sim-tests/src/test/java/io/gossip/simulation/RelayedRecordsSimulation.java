package io.gossip.simulation;

import static io.gossip.simulation.Clusters.KEY;
import static io.gossip.simulation.Clusters.settled;
import static io.gossip.simulation.Clusters.ticks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.StoreLimits;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records reach a member that cannot send to their owner. */
class RelayedRecordsSimulation {
    private static final Set<String> EU = Set.of("eu/a", "eu/b");
    private static final Set<String> US = Set.of("us/c", "us/d");
    private static final Set<String> AP = Set.of("ap/e", "ap/f");

    @Test
    void shouldFetchTheRecordWhenAnUnreachableOwnerIsBeyondTheVersionJump() {
        final VirtualCluster cluster = settled(VirtualCluster.builder()
                .nodes(5)
                .configure(config -> config.limits(StoreLimits.defaults().withMaxVersionJump(100))));
        for (int i = 1; i <= 200; i++) {
            cluster.write("n4", KEY, "write " + i);
        }
        cluster.run(Duration.ofSeconds(10));

        final Gossiper joiner = cluster.add("new").gossiper();
        cluster.cut("n4", "new");
        cluster.cut("new", "n4");

        assertTrue(joiner.awaitRecords(Duration.ofSeconds(10)));
        assertEquals(Map.of(NodeId.of("n4"), "write 200"), joiner.values(KEY));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldDeliverLargeEventsWithinFiveTicksWhenAZoneCannotSendToThePublisher(final long seed) {
        final VirtualCluster cluster = startZones(seed);
        final Topic<byte[]> topic = Topic.bytes("large");
        final LongSummaryStatistics delaysMs = new LongSummaryStatistics();
        for (final String id : List.of("us/c", "us/d")) {
            cluster.node(id)
                    .messenger()
                    .subscribe(
                            topic,
                            event -> delaysMs.accept(cluster.elapsed().toMillis()
                                    - ByteBuffer.wrap(event.value()).getLong()));
            cluster.cut(id, "eu/a");
            cluster.cut(id, "eu/b");
        }
        cluster.run(Duration.ofSeconds(10));

        final int count = 100;
        for (int i = 0; i < count; i++) {
            final byte[] event = new byte[2_000];
            ByteBuffer.wrap(event).putLong(cluster.elapsed().toMillis());
            cluster.node("eu/a").messenger().publish(topic, event);
            cluster.run(Duration.ofMillis(125));
        }
        cluster.runTicks(15);

        assertEquals(2L * count, delaysMs.getCount());
        assertTrue(delaysMs.getMax() <= ticks(5).toMillis(), delaysMs::toString);
    }

    private static VirtualCluster startZones(final long seed) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes("eu/a", "us/c", "ap/e", "eu/b", "us/d", "ap/f")
                .seed(seed)
                .start();
        for (final Set<String> from : List.of(EU, US, AP)) {
            for (final Set<String> to : List.of(EU, US, AP)) {
                if (!from.equals(to)) {
                    cluster.share(from, to).link(LinkModel.fixed(Duration.ofMillis(35)));
                }
            }
        }
        cluster.run(Duration.ofSeconds(15));
        return cluster;
    }
}
