package io.gossip.core.shell;

import io.gossip.ClusterView;
import io.gossip.GossipListener;
import io.gossip.Gossiper;
import io.gossip.GossiperConfiguration;
import io.gossip.InvalidValueException;
import io.gossip.JournalException;
import io.gossip.KeyPrefix;
import io.gossip.Messenger;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.NodeUpdate;
import io.gossip.PrefixListener;
import io.gossip.StoreKey;
import io.gossip.Subscription;
import io.gossip.core.node.NodeMemory;
import io.gossip.core.shell.events.EventDispatch;
import io.gossip.core.shell.lifecycle.FirstRecords;
import io.gossip.spi.Arguments;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Implements the gossiper methods that need only the node's in-memory state, and so work in every lifecycle phase. Thread-safe. */
abstract class MemoryGossiper extends DirectStore implements Gossiper {
    final GossiperConfiguration configuration;
    final NodeMemory memory;

    MemoryGossiper(final GossiperConfiguration configuration, final NodeMemory memory) {
        super(memory.store());
        this.configuration = configuration;
        this.memory = memory;
    }

    /** {@return the dispatcher of subscriptions} */
    abstract EventDispatch events();

    @Override
    public boolean awaitStatus(final NodeStatus status, final Duration timeout) {
        Arguments.notNull(status, "status");
        return await(store -> store.selfStatus() == status, timeout);
    }

    @Override
    public boolean awaitRecords(final Duration timeout) {
        return FirstRecords.await(this, memory, () -> FirstRecords.haveArrived(memory), () -> false, timeout);
    }

    @Override
    public Duration gossipInterval() {
        return configuration.node().intervals().tick();
    }

    @Override
    public List<NodeAddress> nodes() {
        final ClusterView view = view();
        return view.members().values().stream()
                .filter(member -> member.id().equals(nodeId()) || member.status() == NodeStatus.UP)
                .flatMap(member -> member.address().stream())
                .sorted()
                .toList();
    }

    @Override
    public void updateCluster(final Map<NodeId, NodeUpdate> nodes) {
        memory.declarations().updateCluster(nodes);
    }

    @Override
    public boolean updateSelfClusterDomain(final String clusterDomain) {
        return memory.declarations().updateSelfClusterDomain(clusterDomain);
    }

    @Override
    public NodeId externalNodeLeave(final NodeId node) {
        return memory.declarations().externalNodeLeave(node);
    }

    @Override
    public Messenger messenger() {
        return memory.messenger();
    }

    @Override
    public Subscription subscribe(final GossipListener listener) {
        return events().subscribe(Arguments.notNull(listener, "listener"), Set.of());
    }

    @Override
    public Subscription subscribe(final GossipListener listener, final Set<String> keys) {
        return events().subscribe(Arguments.notNull(listener, "listener"), validKeys(keys));
    }

    @Override
    public <T> Subscription watch(final StoreKey<T> key, final Consumer<? super Map<NodeId, T>> listener) {
        return events().watch(key, listener);
    }

    @Override
    public <T> Subscription subscribeToPrefix(final KeyPrefix<T> prefix, final PrefixListener<? super T> listener) {
        return events().subscribeToPrefix(prefix, listener);
    }

    private static Set<String> validKeys(final Set<String> keys) {
        final Set<String> names = new HashSet<>();
        for (final String key : Arguments.notNull(keys, "keys")) {
            names.add(StoreKey.bytes(key).name());
        }
        if (names.isEmpty()) {
            throw new InvalidValueException("must not be empty, keys=[]");
        }
        return Set.copyOf(names);
    }

    @Override
    public OptionalInt wireVersion(final NodeId node) {
        return memory.wireVersionOf(Arguments.notNull(node, "node"));
    }

    @Override
    public GossiperConfiguration configuration() {
        return configuration;
    }

    /** {@return the result of {@link #durable} for a node without a durable directory} */
    final CompletableFuture<Void> withoutDirectory() {
        return CompletableFuture.failedFuture(
                new JournalException("no durableDirectory is set, so nothing is written to disk, nodeId=" + nodeId()));
    }

    /** Returns whether no other member is up. */
    final boolean isAlone() {
        return view().members().values().stream()
                .allMatch(member -> member.id().equals(nodeId()) || member.status() != NodeStatus.UP);
    }
}
