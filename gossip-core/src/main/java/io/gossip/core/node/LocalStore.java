package io.gossip.core.node;

import io.gossip.Batch;
import io.gossip.ClusterDomainState;
import io.gossip.ClusterView;
import io.gossip.Generation;
import io.gossip.GossipStore;
import io.gossip.KeyPrefix;
import io.gossip.NodeId;
import io.gossip.NodeInfo;
import io.gossip.NodeMetaInfo;
import io.gossip.NodeStatus;
import io.gossip.NodeValue;
import io.gossip.NodeValueVisitor;
import io.gossip.PrefixVisitor;
import io.gossip.StoreKey;
import io.gossip.UnknownNodeException;
import io.gossip.ValueCodec;
import io.gossip.ValueHandle;
import io.gossip.ValueVisitor;
import io.gossip.spi.Arguments;
import io.gossip.spi.NioBuffer;
import io.gossip.store.LifePredicate;
import io.gossip.store.OwnerReader;
import io.gossip.store.OwnerSnapshot;
import io.gossip.store.SelfWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * The store as users see it: records from the owner store, who is shown and with which status from the view. A record of another life than
 * the one that its owner is shown in is not visible: what a dead process wrote would pass for the word of the living.
 */
final class LocalStore implements GossipStore, LifePredicate {
    private final NodeMemory memory;
    private final OwnerReader reader;
    private final SelfWriter self;
    private final LifePredicate isShownLife;

    /** @param memory under construction: asked for nothing but its owners yet */
    LocalStore(final NodeMemory memory) {
        this.memory = memory;
        this.reader = memory.owners.reader();
        this.self = memory.owners.self();
        this.isShownLife = new ShownLife(memory);
    }

    /** Whether a record is of the life that its owner is shown in. */
    private record ShownLife(NodeMemory memory) implements LifePredicate {
        @Override
        public boolean test(final NodeId owner, final long counter, final long nonce) {
            return memory.snapshots.isRecordShown(owner, counter, nonce);
        }
    }

    @Override
    public NodeId nodeId() {
        return memory.config.nodeId();
    }

    @Override
    public <T> void updateSelf(final StoreKey<T> key, final T value) {
        self.put(key, value);
        memory.onOwnWrite();
    }

    @Override
    public void updateSelf(final StoreKey<Long> key, final long value) {
        if (ValueCodec.int64().equals(Arguments.notNull(key, "key").codec())) {
            self.putLong(key, value);
        } else {
            self.put(key, value);
        }
        memory.onOwnWrite();
    }

    @Override
    public void updateSelf(final StoreKey<Double> key, final double value) {
        if (ValueCodec.float64().equals(Arguments.notNull(key, "key").codec())) {
            self.putLong(key, Double.doubleToRawLongBits(value));
        } else {
            self.put(key, value);
        }
        memory.onOwnWrite();
    }

    @Override
    public void updateSelf(final StoreKey<?> key, final DirectBuffer buffer, final int offset, final int length) {
        self.putBytes(key, buffer, offset, length);
        memory.onOwnWrite();
    }

    @Override
    public <T> void updateSelf(final StoreKey<T> key, final T value, final Duration ttl) {
        self.put(key, value, ttl);
        memory.onOwnWrite();
    }

    @Override
    public void updateSelf(final Consumer<Batch> writes) {
        final long before = self.version();
        self.batch(writes);
        if (self.version() != before) {
            memory.onOwnWrite();
        }
    }

    @Override
    public boolean removeSelf(final StoreKey<?> key) {
        final boolean isRemoved = self.remove(key);
        if (isRemoved) {
            memory.onOwnWrite();
        }
        return isRemoved;
    }

    @Override
    public NodeStatus selfStatus() {
        return memory.status(nodeId());
    }

    /** The protocol thread, or one that knows that there is none. */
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

    @Override
    public <T> Map<NodeId, NodeValue<T>> storeKeyValue(final StoreKey<T> key) {
        Arguments.notNull(key, "key");
        final Map<NodeId, NodeValue<T>> values = new TreeMap<>();
        for (final ClusterView.Member member : view().members().values()) {
            if (member.status().isValid()) {
                final EntryCollector collector = new EntryCollector(Set.of(key.name()));
                reader.readAll(member.id(), List.of(key), collector, collector);
                final OwnerValues found = collector.values(member.id());
                if (!memory.snapshots.isShownIn(member, found.generation())) {
                    values.put(member.id(), value(member, key, OwnerValues.none(member.id())));
                } else if (!found.values().isEmpty() || collector.liveKeys() == 0) {
                    values.put(member.id(), value(member, key, found));
                }
            }
        }
        return values;
    }

    private <T> NodeValue<T> value(final ClusterView.Member member, final StoreKey<T> key, final OwnerValues found) {
        final KeyLookup<T> lookup = new KeyLookup<>(key, member.id(), memory.counters);
        Optional.ofNullable(found.values().get(key.name()))
                .flatMap(NodeInfo.Entry::value)
                .ifPresent(bytes -> lookup.decode(NioBuffer.wrapping(bytes), 0, bytes.length));
        return new NodeValue<>(
                member.id(),
                found.generation(),
                found.version(),
                lastUpdate(member.id()),
                member.status(),
                lookup.value(),
                lookup.error());
    }

    @Override
    public <T> Map<NodeId, T> values(final StoreKey<T> key) {
        return memory.liveValues.values(key);
    }

    @Override
    public <T> Map<NodeId, Map<String, T>> entries(final KeyPrefix<T> prefix) {
        return memory.liveValues.entries(prefix);
    }

    @Override
    public int forEachEntry(final KeyPrefix<?> prefix, final PrefixVisitor visitor) {
        return memory.liveValues.forEachEntry(prefix, visitor);
    }

    @Override
    public Set<String> storeKeys() {
        final Set<String> keys = new TreeSet<>();
        for (final ClusterView.Member member : view().members().values()) {
            snapshot(member).entries().forEach((key, entry) -> {
                if (!entry.isTombstone()) {
                    keys.add(key);
                }
            });
        }
        return keys;
    }

    @Override
    public <T> Optional<T> value(final NodeId node, final StoreKey<T> key) {
        Arguments.notNull(node, "nodeId");
        Arguments.notNull(key, "key");
        if (ValueCodec.int64().equals(key.codec())) {
            @SuppressWarnings("unchecked") // the codec is that of Long
            final T number = (T) reader.tryReadLong(node, key, isShownLife);
            if (number != null) {
                return Optional.of(number);
            }
        }
        final KeyLookup<T> found = new KeyLookup<>(key, node, memory.counters);
        reader.read(node, key, isShownLife, found);
        return found.valueOrThrow();
    }

    @Override
    public <T> ValueHandle<T> handle(final NodeId node, final StoreKey<T> key) {
        return new CursorHandle<>(memory, node, key);
    }

    @Override
    public boolean read(final NodeId node, final StoreKey<?> key, final ValueVisitor visitor) {
        Arguments.notNull(node, "nodeId");
        Arguments.notNull(key, "key");
        Arguments.notNull(visitor, "visitor");
        return reader.read(node, key, isShownLife, visitor);
    }

    @Override
    public int forEachValue(final StoreKey<?> key, final NodeValueVisitor visitor) {
        Arguments.notNull(key, "key");
        Arguments.notNull(visitor, "visitor");
        return reader.forEachValue(key, this, visitor);
    }

    /** Whether a record is shown in loops over all; a predicate itself, so that a loop allocates none. */
    @Override
    public boolean test(final NodeId owner, final long counter, final long nonce) {
        return memory.status(owner).isValid() && isShownLife.test(owner, counter, nonce);
    }

    @Override
    public Map<NodeId, NodeInfo> localState() {
        final Map<NodeId, NodeInfo> state = new TreeMap<>();
        view().members().forEach((id, member) -> state.put(id, info(member)));
        return state;
    }

    @Override
    public NodeInfo localNodeInfo(final NodeId node) {
        Arguments.notNull(node, "nodeId");
        final ClusterView.Member member = view().members().get(node);
        if (member == null) {
            throw new UnknownNodeException(node);
        }
        return info(member);
    }

    private NodeInfo info(final ClusterView.Member member) {
        final OwnerSnapshot record = snapshot(member);
        return new NodeInfo(
                member.id(),
                record.generation(),
                record.version(),
                record.purgeFloor(),
                record.purgeVersion(),
                record.entries(),
                member.status(),
                member.quorumMember(),
                member.clusterDomain(),
                member.address(),
                lastUpdate(member.id()));
    }

    private OwnerSnapshot snapshot(final ClusterView.Member member) {
        final OwnerSnapshot record = reader.snapshot(member.id());
        return record != null && memory.snapshots.isShownIn(member, record.generation())
                ? record
                : new OwnerSnapshot(member.id(), Generation.NONE, 0, 0, 0, Map.of(), 0);
    }

    @Override
    public NodeMetaInfo metaInfo() {
        return new NodeMetaInfo(
                memory.config.clusterId(),
                memory.config.gossipVersion(),
                memory.config.nodeId(),
                self.generation(),
                lastUpdate(memory.config.nodeId()));
    }

    private Instant lastUpdate(final NodeId id) {
        return Instant.ofEpochMilli(memory.lastUpdateMs(id));
    }

    @Override
    public ClusterView view() {
        return memory.view();
    }
}
