package io.gossip.memberlist.golib;

import io.gossip.Generation;
import io.gossip.GossipException;
import io.gossip.GossipStore;
import io.gossip.InvalidValueException;
import io.gossip.NodeId;
import io.gossip.NodeInfo;
import io.gossip.NodeMetaInfo;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.UnknownNodeException;
import io.gossip.memberlist.gob.GoMeta;
import io.gossip.memberlist.gob.GoRecord;
import io.gossip.memberlist.gob.GoValues;
import io.gossip.memberlist.swim.Layer;
import io.gossip.memberlist.swim.SwimMember;
import io.gossip.memberlist.swim.SwimNode;
import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.SwimMemberState;
import io.gossip.memberlist.wire.SwimMessage.PushPull;
import io.gossip.spi.PlainText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Implements the protocol of libopenstorage/gossip on top of memberlist. Each node has one record, which is sent in push/pull
 * exchanges, and the later timestamp wins. The records and statuses of peers are copied into a {@link GossipStore}.
 */
public final class GoLayer implements Layer {
    private static final Logger LOGGER = System.getLogger("io.gossip.memberlist");

    private final GossipStore store;
    private final StoreLimits limits;
    private final GoValueTypes valueTypes;
    private final InstantSource clock;
    private final long quorumTimeoutNs;
    private final Bytes meta;
    private final long generation;
    /** The timestamp of each node's stored record. */
    private final Map<NodeId, Instant> written = new HashMap<>();
    /** The last warning about each node's omitted values. */
    private final Map<NodeId, String> logged = new HashMap<>();

    private SwimNode node;
    private Instant lastWrite;
    private long lostAtNs = Long.MAX_VALUE;
    private boolean isLostForGood;
    private boolean isLeaving;
    private boolean wasUnreadable;

    /**
     * Creates the layer.
     *
     * @param store this node's standalone store
     * @param limits the limits of that store
     * @param valueTypes the Go types of this node's values
     * @param clock supplies the timestamps of this node's record
     * @param quorumTimeoutNs how long a lost quorum is only suspected
     */
    public GoLayer(
            final GossipStore store,
            final StoreLimits limits,
            final GoValueTypes valueTypes,
            final InstantSource clock,
            final long quorumTimeoutNs) {
        this.store = store;
        this.limits = limits;
        this.valueTypes = valueTypes;
        this.clock = clock;
        this.quorumTimeoutNs = quorumTimeoutNs;
        final NodeMetaInfo info = store.metaInfo();
        lastWrite = clock.instant();
        generation = info.generation().counter();
        meta = new GoMeta(info.clusterId(), info.gossipVersion(), info.id().value(), generation, lastWrite).encode();
    }

    @Override
    public void onStart(final SwimNode value) {
        node = value;
    }

    @Override
    public Bytes meta() {
        return meta;
    }

    @Override
    public String refusalOrNull(final Bytes theirs) {
        final GoMeta other = GoMeta.decodeOrNull(theirs);
        final NodeMetaInfo own = store.metaInfo();
        if (other == null || idOrNull(other.id()) == null) {
            return "it is not a node of the Go library";
        }
        if (!other.clusterId().equals(own.clusterId())) {
            return "it belongs to another cluster, clusterId='" + other.clusterId() + "' own='" + own.clusterId() + "'";
        }
        return other.gossipVersion().equals(own.gossipVersion())
                ? null
                : "it has another version, gossipVersion='" + other.gossipVersion() + "' own='" + own.gossipVersion()
                        + "'";
    }

    private static NodeId idOrNull(final String id) {
        return NodeId.fromUtf8OrNull(id.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void onJoin(final SwimMember member) {
        updateStatus(member);
    }

    @Override
    public void onUpdate(final SwimMember member) {
        updateStatus(member);
    }

    @Override
    public void onLeave(final SwimMember member) {
        updateStatus(member);
    }

    private void updateStatus(final SwimMember member) {
        final GoMeta of = GoMeta.decodeOrNull(member.meta());
        final NodeId id = of == null ? null : idOrNull(of.id());
        if (id == null || id.equals(store.nodeId())) {
            return;
        }
        try {
            store.updateNodeStatus(id, member.status().isGone() ? NodeStatus.DOWN : NodeStatus.UP);
        } catch (final UnknownNodeException notDeclared) {
            return; // onDeclared sets the status later
        }
    }

    /** Sets the status of a newly declared node that is already a member. */
    public void onDeclared(final NodeId id) {
        for (final SwimMember member : node.members()) {
            final GoMeta of = GoMeta.decodeOrNull(member.meta());
            if (of != null && of.id().equals(id.value()) && !member.status().isGone()) {
                updateStatus(member);
            }
        }
    }

    @Override
    public long deadlineNs() {
        return lostAtNs == Long.MAX_VALUE || isLostForGood ? Long.MAX_VALUE : lostAtNs + quorumTimeoutNs;
    }

    /** Updates this node's status from the quorum of the declared nodes. */
    @Override
    public void run(final long nowNs) {
        final NodeStatus status;
        if (isLeaving) {
            status = NodeStatus.DOWN;
        } else if (store.view().quorum().inQuorum()) {
            lostAtNs = Long.MAX_VALUE;
            isLostForGood = false;
            status = NodeStatus.UP;
        } else {
            final NodeStatus before = store.selfStatus();
            isLostForGood |= before != NodeStatus.UP && before != NodeStatus.SUSPECT_NOT_IN_QUORUM;
            lostAtNs = Math.min(lostAtNs, nowNs);
            isLostForGood |= nowNs - lostAtNs >= quorumTimeoutNs;
            status = isLostForGood ? NodeStatus.NOT_IN_QUORUM : NodeStatus.SUSPECT_NOT_IN_QUORUM;
        }
        if (store.selfStatus() != status) {
            store.updateSelfStatus(status);
        }
    }

    @Override
    public void onLeaving() {
        isLeaving = true;
        store.updateSelfStatus(NodeStatus.DOWN);
    }

    @Override
    public void onStop() {
        onLeaving();
    }

    @Override
    public Bytes localState(final boolean join) {
        final NodeInfo own = store.localNodeInfo(store.nodeId());
        // Advance the timestamp even without a write, because Go peers stamp their copy when this node's status
        // changes.
        final Instant now = clock.instant();
        lastWrite = now.isAfter(lastWrite) ? now : lastWrite.plusNanos(1);
        final SortedMap<String, Object> values = new TreeMap<>();
        own.entries()
                .forEach((key, entry) ->
                        entry.value().ifPresent(value -> values.put(key, valueTypes.toGo(key, value))));
        return GoRecord.encode(List.of(new GoRecord(
                own.id().value(),
                generation,
                lastWrite,
                store.selfStatus().code(),
                values,
                own.quorumMember(),
                own.clusterDomain(),
                // Go peers ping this address to distinguish the failure of a node from that of its domain.
                node.self().endpoint().toText())));
    }

    @Override
    public void onRemoteState(final PushPull state) {
        final Set<NodeId> declared = store.view().members().keySet();
        written.keySet().retainAll(declared);
        logged.keySet().retainAll(declared);
        final List<GoRecord> records = GoRecord.decode(state.userState());
        if (records.isEmpty() && !wasUnreadable) {
            LOGGER.log(
                    Level.WARNING,
                    "the values that another node has sent cannot be read: they are malformed, or more than 500,000,"
                            + " length="
                            + state.userState().length());
        }
        wasUnreadable = records.isEmpty();
        final Set<String> disputed = disputed(state.members());
        for (final GoRecord record : records) {
            final NodeId id = idOrNull(record.id());
            if (id != null
                    && declared.contains(id)
                    && !id.equals(store.nodeId())
                    && !disputed.contains(record.id())
                    && !isPlaceholder(record)
                    && record.lastUpdate().isAfter(written.getOrDefault(id, Instant.EPOCH))) {
                written.put(id, record.lastUpdate());
                storeRecord(id, record);
            }
        }
    }

    /** Returns the ids for which the sender has a different address than the live member here. Their records may be an impostor's. */
    private Set<String> disputed(final List<SwimMemberState> members) {
        final Set<String> disputed = new HashSet<>();
        for (final SwimMemberState theirs : members) {
            final SwimMember held = node.member(theirs.name());
            final GoMeta of =
                    held == null || held.status().isGone() || held.endpoint().equals(theirs.endpoint())
                            ? null
                            : GoMeta.decodeOrNull(held.meta());
            if (of != null) {
                disputed.add(of.id());
            }
        }
        return disputed;
    }

    /** Returns whether the record is a placeholder for a node that the sender has only declared. */
    private static boolean isPlaceholder(final GoRecord record) {
        return record.generation() == 0 && record.values().isEmpty();
    }

    /** Stores a record. Its timestamp becomes the generation, so that it replaces the previous record entirely. */
    private void storeRecord(final NodeId id, final GoRecord record) {
        final Map<String, NodeInfo.Entry> entries = new TreeMap<>();
        final List<String> refused = new ArrayList<>();
        record.values().forEach((key, value) -> {
            final byte[] bytes = GoValues.toBytes(value);
            if (isKey(key) && bytes.length <= limits.maxValueLength() && entries.size() < limits.maxKeysPerOwner()) {
                entries.put(key, NodeInfo.Entry.of(entries.size() + 1, bytes));
            } else {
                refused.add(key);
            }
        });
        log(
                id,
                refused.isEmpty()
                        ? ""
                        : "values=" + refused.size() + " first='" + refused.get(0) + "' maxValueLength="
                                + limits.maxValueLength() + " maxKeysPerOwner=" + limits.maxKeysPerOwner()
                                + ": raise the limits of its MemberlistConfig");
        final Generation recordGeneration = new Generation(
                record.lastUpdate().toEpochMilli(), record.lastUpdate().get(ChronoField.NANO_OF_SECOND));
        try {
            store.update(Map.of(
                    id,
                    new NodeInfo(
                            id,
                            recordGeneration,
                            entries.size(),
                            0,
                            entries,
                            NodeStatus.UP,
                            false,
                            "",
                            Optional.empty(),
                            record.lastUpdate())));
        } catch (final GossipException e) {
            log(id, e.getMessage());
        }
    }

    /** Logs a warning unless it repeats the previous one for this node. */
    private void log(final NodeId id, final String details) {
        if (!details.equals(logged.put(id, details)) && !details.isEmpty()) {
            LOGGER.log(Level.WARNING, PlainText.of("some values of a node are omitted, node=" + id + ' ' + details));
        }
    }

    private boolean isKey(final String key) {
        try {
            return StoreKey.bytes(key).length() <= limits.maxKeyLength();
        } catch (final InvalidValueException e) {
            return false;
        }
    }
}
