package io.gossip.testkit.example;

import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import java.util.Map;
import java.util.Optional;

/** Picks the node for the next job: of the nodes that are up, the one that reports the fewest jobs. */
final class LeastLoaded {
    static final StoreKey<Long> JOBS = StoreKey.int64("jobs");

    private final GossipStore store;

    LeastLoaded(final GossipStore store) {
        this.store = store;
    }

    Optional<NodeId> next() {
        return store.values(JOBS).entrySet().stream()
                .min(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }
}
