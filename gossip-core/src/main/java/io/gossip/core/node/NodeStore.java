package io.gossip.core.node;

import io.gossip.Batch;
import io.gossip.ClusterDomainState;
import io.gossip.NodeId;
import io.gossip.NodeInfo;
import io.gossip.NodeStatus;
import io.gossip.core.store.LocalStore;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Connects the store to the rest of a node. These methods cannot be in {@link LocalStore}, because they use public types of this
 * package, which is above that one.
 */
final class NodeStore extends LocalStore {
    private final NodeMemory memory;

    NodeStore(final NodeMemory memory) {
        super(memory.config, memory.owners, memory.snapshots, memory.counters);
        this.memory = memory;
    }

    @Override
    protected void onWrite() {
        memory.durability.onChange();
        memory.writeSignal.raise();
    }

    /** Only a batch can contain events. No other write may deliver them, because that takes a lock which the protocol thread needs. */
    @Override
    public void updateSelf(final Consumer<Batch> writes) {
        final long before = memory.self().events().last();
        super.updateSelf(writes);
        final long last = memory.self().events().last();
        if (last != before) {
            memory.messenger.events().deliverOwn(last);
        }
    }

    @Override
    protected long lastUpdateMs(final NodeId node) {
        return memory.lastUpdateMs(node);
    }

    /** Only the protocol thread may call this, or one thread at a time while the node is not running. */
    @Override
    public void update(final Map<NodeId, NodeInfo> records) {
        memory.updates.apply(memory.updates.check(records));
    }

    @Override
    public void updateNodeStatus(final NodeId node, final NodeStatus status) {
        memory.declarations.updateNodeStatus(node, status);
    }

    @Override
    public void addNode(
            final NodeId node, final NodeStatus status, final boolean quorumMember, final String clusterDomain) {
        memory.declarations.addNode(node, status, quorumMember, clusterDomain);
    }

    @Override
    public void removeNode(final NodeId node) {
        memory.declarations.removeNode(node);
    }

    @Override
    public boolean updateClusterDomainsActiveMap(final Map<String, ClusterDomainState> activeMap) {
        return memory.declarations.updateClusterDomainsActiveMap(activeMap);
    }
}
