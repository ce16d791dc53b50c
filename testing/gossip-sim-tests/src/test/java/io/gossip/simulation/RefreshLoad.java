package io.gossip.simulation;

import io.gossip.GossipEvent;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Traffic;
import io.gossip.spi.Lane;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Lets every member overwrite its keys periodically, and measures the cost and the delay. The first few nodes report the delays. */
final class RefreshLoad {
    static final StoreKey<byte[]> KEY = StoreKey.bytes("load");
    private static final int READERS = 4;

    /** The traffic that an average node sends in a second, and the delays of the writes. */
    record Cost(long packets, long bytes, double medianMillis, double maxMillis) {}

    private final VirtualCluster cluster;
    private final int keys;
    private final int valueLength;
    private final List<Long> delaysNs = new ArrayList<>();

    RefreshLoad(final VirtualCluster cluster, final int keys, final int valueLength) {
        this.cluster = cluster;
        this.keys = keys;
        this.valueLength = valueLength;
        cluster.nodes().stream()
                .limit(READERS)
                .forEach(reader -> reader.gossiper().subscribe(event -> onEvent(reader, event), KEY));
    }

    private void onEvent(final VirtualNode reader, final GossipEvent event) {
        if (event instanceof GossipEvent.KeysChanged && !event.node().equals(reader.id())) {
            reader.store()
                    .value(event.node(), KEY)
                    .ifPresent(value -> delaysNs.add(
                            cluster.elapsed().toNanos() - ByteBuffer.wrap(value).getLong()));
        }
    }

    /** Runs some periods. Each member writes at its own random time within a period, with 0.1 ms between its keys. */
    Cost run(final Duration period, final int periods) {
        final Traffic before = traffic();
        delaysNs.clear();
        for (int i = 0; i < periods; i++) {
            final RandomGenerator phases = new SplittableRandom(1);
            for (final VirtualNode node : cluster.nodes()) {
                final long phaseNs = phases.nextLong(period.toNanos());
                for (int k = 1; k <= keys; k++) {
                    final StoreKey<byte[]> key = k == keys ? KEY : StoreKey.bytes("load" + k);
                    node.runAfter(Duration.ofNanos(phaseNs + k * 100_000L), () -> write(node, key));
                }
            }
            cluster.run(period);
        }
        final Traffic used = traffic().minus(before);
        final double nodeSeconds =
                period.toNanos() / 1e9 * periods * cluster.nodes().size();
        Collections.sort(delaysNs);
        return new Cost(
                Math.round(used.packetsSent() / nodeSeconds),
                Math.round(used.bytesSent() / nodeSeconds),
                delaysNs.get(delaysNs.size() / 2) / 1e6,
                delaysNs.get(delaysNs.size() - 1) / 1e6);
    }

    private void write(final VirtualNode node, final StoreKey<byte[]> key) {
        node.store()
                .updateSelf(
                        key,
                        ByteBuffer.allocate(valueLength)
                                .putLong(cluster.elapsed().toNanos())
                                .array());
    }

    private Traffic traffic() {
        return cluster.totalTraffic(Lane.BEST_EFFORT).plus(cluster.totalTraffic(Lane.RELIABLE));
    }
}
