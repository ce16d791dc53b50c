package io.gossip.services;

import io.gossip.GossipStore;
import io.gossip.StoreKey;
import io.gossip.spi.ModuleNode;
import io.gossip.spi.service.CurrentProcess;
import java.util.Optional;
import java.util.function.Function;

/** Identifies the process that wrote a record. A durable record outlives its process and is stale after a restart. */
final class ProcessId {
    private ProcessId() {}

    /** Returns the id of the node's process. No record outlives a simulated process, and its packets must be the same in every JVM. */
    static String of(final ServiceNode node) {
        return node.support() instanceof ModuleNode ? "simulated" : CurrentProcess.ID;
    }

    /**
     * Removes this member's record if an earlier process wrote it or it cannot be decoded.
     *
     * @param writer returns the process id in a record
     */
    static <T> void removeIfStale(final ServiceNode node, final StoreKey<T> key, final Function<T, String> writer) {
        final GossipStore store = node.store();
        final Optional<T> stored;
        try {
            stored = store.value(store.nodeId(), key);
        } catch (final RuntimeException e) {
            store.removeSelf(key);
            return;
        }
        if (stored.isPresent() && !writer.apply(stored.get()).equals(of(node))) {
            store.removeSelf(key);
        }
    }
}
