package io.gossip.sim.experiment;

import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Traffic;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Writes down what is sent, step by step. */
final class OutgoingsWatch {
    private final VirtualCluster cluster;
    private final Duration step;
    private final Traffic before;
    private final List<Long> bytesByNodeBefore;
    private final List<Long> bytesOverTime = new ArrayList<>();
    private long lastBytes;

    OutgoingsWatch(final VirtualCluster cluster, final Duration step) {
        this.cluster = cluster;
        this.step = step;
        this.before = total();
        this.bytesByNodeBefore = bytesByNode();
        this.lastBytes = before.bytesSent();
    }

    private Traffic total() {
        return cluster.totalTraffic(Lane.BEST_EFFORT).plus(cluster.totalTraffic(Lane.RELIABLE));
    }

    private List<Long> bytesByNode() {
        final List<Long> bytes = new ArrayList<>();
        for (final VirtualNode node : cluster.nodes()) {
            bytes.add(node.traffic(Lane.BEST_EFFORT).bytesSent()
                    + node.traffic(Lane.RELIABLE).bytesSent());
        }
        return bytes;
    }

    /** @return bytes sent by all nodes since the simulation began */
    long bytes() {
        return total().bytesSent();
    }

    /** A step is over. */
    void onStep() {
        final long bytes = bytes();
        bytesOverTime.add(bytes - lastBytes);
        lastBytes = bytes;
    }

    Outgoings outgoings() {
        final Traffic sent = total().minus(before);
        final List<Long> byNode = bytesByNode();
        for (int i = 0; i < byNode.size(); i++) {
            byNode.set(i, byNode.get(i) - bytesByNodeBefore.get(i));
        }
        return new Outgoings(sent.packetsSent(), sent.bytesSent(), byNode, step, bytesOverTime);
    }
}
