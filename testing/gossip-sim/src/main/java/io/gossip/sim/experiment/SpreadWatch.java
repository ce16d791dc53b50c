package io.gossip.sim.experiment;

import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Looks again and again which nodes have a value of several writers. What a node has it keeps, so each look goes on where the one before
 * ended.
 */
final class SpreadWatch {
    private final VirtualCluster cluster;
    private final List<NodeId> writers;
    private final StoreKey<String> key;
    private final String value;
    private final Duration begin;
    private final Map<VirtualNode, Integer> known = new HashMap<>();
    private final Map<VirtualNode, Duration> arrivals = new HashMap<>();

    /** @param value or a newer one, which is greater */
    SpreadWatch(
            final VirtualCluster cluster, final List<String> writers, final StoreKey<String> key, final String value) {
        this.cluster = cluster;
        this.writers = writers.stream().map(NodeId::of).toList();
        this.key = key;
        this.value = value;
        this.begin = cluster.elapsed();
    }

    /** @return whether all live nodes have all by now */
    boolean isEverywhere() {
        boolean isEverywhere = true;
        for (final VirtualNode node : cluster.nodes()) {
            if (node.isLive() && !arrivals.containsKey(node)) {
                if (hasAll(node)) {
                    arrivals.put(node, cluster.elapsed().minus(begin));
                } else {
                    isEverywhere = false;
                }
            }
        }
        return isEverywhere;
    }

    private boolean hasAll(final VirtualNode node) {
        int next = known.getOrDefault(node, 0);
        while (next < writers.size() && isThere(node.store().value(writers.get(next), key))) {
            next++;
        }
        known.put(node, next);
        return next == writers.size();
    }

    private boolean isThere(final Optional<String> found) {
        return found.isPresent() && found.get().compareTo(value) >= 0;
    }

    /** @return of the nodes that live, when each had all, sorted */
    List<Duration> arrivals() {
        final List<Duration> live = new ArrayList<>();
        arrivals.forEach((node, at) -> {
            if (node.isLive()) {
                live.add(at);
            }
        });
        live.sort(null);
        return live;
    }
}
