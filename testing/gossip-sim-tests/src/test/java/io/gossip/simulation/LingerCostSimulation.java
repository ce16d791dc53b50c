package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.SharedLink;
import io.gossip.spi.NodeOperations;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code writeLinger}, the periodic writes of many members share their packets. */
@Tag("long")
class LingerCostSimulation {
    private static VirtualCluster start(final int nodes) {
        return start(nodes, ofMillis(50));
    }

    private static VirtualCluster start(final int nodes, final Duration linger) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(nodes)
                .writeLinger(linger)
                .keepsEvents(false)
                .checkInterval(ofMillis(10))
                .start();
        cluster.run(ofSeconds(6));
        return cluster;
    }

    private static RefreshLoad.Cost measure(final VirtualCluster cluster, final int keys, final Duration period) {
        final RefreshLoad load = new RefreshLoad(cluster, keys, Long.BYTES);
        load.run(period, 2);
        final RefreshLoad.Cost cost = load.run(period, 2);
        assertTrue(cost.maxMillis() <= 60, cost::toString);
        cluster.await("all writes arrive", cluster.views()::allHoldTheSame, ofMillis(60));
        return cost;
    }

    @Test
    void shouldSendAFractionOfAPacketForEachWrite() {
        final VirtualCluster cluster = start(160);
        for (final int keys : List.of(1, 3, 8)) {
            final RefreshLoad.Cost cost = measure(cluster, keys, ofSeconds(1));
            assertTrue(cost.packets() <= 0.4 * 160 * keys, cost::toString);
        }
    }

    @Test
    void shouldKeepUpWhenACollectorFillsBeforeTheLingerEnds() {
        final RefreshLoad.Cost cost = measure(start(64), 1, ofMillis(40));

        assertTrue(cost.packets() <= 0.4 * 64 * 25, cost::toString);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 25})
    void shouldSaveOverTheWholeRangeOfTheSetting(final int writesPerSecond) {
        final RefreshLoad.Cost none = costOfSixteen(0, writesPerSecond);
        final RefreshLoad.Cost advised = costOfSixteen(50, writesPerSecond);
        assertTrue(advised.packets() <= 0.4 * none.packets(), advised + " none=" + none);

        for (final int lingerMillis : List.of(1, 10, 100, 200, 500, 1_000)) {
            final RefreshLoad.Cost cost = costOfSixteen(lingerMillis, writesPerSecond);
            final String text = "lingerMillis=" + lingerMillis + " " + cost + " none=" + none + " advised=" + advised;
            if (lingerMillis < 50) {
                // A write that shares no packet takes 16 hops instead of 15.
                assertTrue(cost.packets() <= 1.1 * none.packets() && cost.bytes() <= 1.1 * none.bytes(), text);
            } else {
                assertTrue(cost.packets() <= 1.25 * advised.packets() && cost.bytes() <= none.bytes(), text);
            }
        }
    }

    private static RefreshLoad.Cost costOfSixteen(final int lingerMillis, final int writesPerSecond) {
        final VirtualCluster cluster = start(16, ofMillis(lingerMillis));
        final RefreshLoad load = new RefreshLoad(cluster, 1, Long.BYTES);
        final Duration period = ofSeconds(1).dividedBy(writesPerSecond);
        load.run(period, 2 * writesPerSecond);
        final RefreshLoad.Cost cost = load.run(period, 4 * writesPerSecond);
        cluster.await("all writes arrive", cluster.views()::allHoldTheSame, ofMillis(lingerMillis + 10));
        return cost;
    }

    @Test
    void shouldCrossToAnotherZoneOnce() {
        final VirtualCluster cluster = start(24);
        final SharedLink link = Clusters.splitIntoZones(cluster);
        final long before = link.bytes();
        measure(cluster, 1, ofMillis(100));

        final long bytesPerWrite = (link.bytes() - before) / (4 * 12);
        assertTrue(bytesPerWrite < 2 * 132, "a copy takes 132 bytes, bytesPerWrite=" + bytesPerWrite);
    }

    /** The rotation gives the collector each of the values once. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void shouldKeepToTheOwnersLingerWhenMembersDiffer(final int rotation) {
        final Function<NodeId, Duration> linger =
                id -> ofMillis(List.of(0, 20, 150).get(Math.floorMod(id.value().hashCode() + rotation, 3)));
        final VirtualCluster cluster = Clusters.settled(VirtualCluster.builder()
                .nodes(12)
                .beforeStart((all, node) -> Clusters.memoryOf(node)
                        .configure(NodeOperations.none()
                                .withDefaultByteBudgets()
                                .withWriteLinger(linger.apply(node.config().nodeId())))));
        cluster.nodes().forEach(node -> node.store().updateSelf(Clusters.KEY, "first"));
        cluster.run(ofSeconds(2));

        for (final VirtualNode node : cluster.nodes()) {
            node.store().updateSelf(Clusters.KEY, "second");
            cluster.run(ofMillis(10));
            assertEquals(linger.apply(node.id()).isZero(), cluster.views().allHoldTheSame());
            cluster.run(linger.apply(node.id()));
            assertTrue(cluster.views().allHoldTheSame());
        }
    }
}
