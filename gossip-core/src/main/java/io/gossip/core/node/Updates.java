package io.gossip.core.node;

import io.gossip.Generation;
import io.gossip.GossipStore;
import io.gossip.InvalidValueException;
import io.gossip.LimitExceededException;
import io.gossip.MembershipMode;
import io.gossip.NodeId;
import io.gossip.NodeInfo;
import io.gossip.StoreLimits;
import io.gossip.spi.Arguments;
import io.gossip.store.ChunkBuffer;
import io.gossip.store.ChunkFlags;
import io.gossip.store.ChunkSource;
import io.gossip.store.KeyedHash;
import io.gossip.store.MergeOutcome;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Imports the records that the application passes to {@link GossipStore#update}. They are merged as chunks, by the same rules as those
 * from peers. The record of a declared node that is not a member is held aside, outside replication, because other nodes need not have
 * it. Records of all other unknown nodes are ignored.
 */
public final class Updates {
    private final NodeMemory memory;
    private OwnClaims claims;

    /** Receives an imported version of this node's record that is newer than the local one. */
    @FunctionalInterface
    interface OwnClaims {
        void onOwnClaim(Generation generation, long version);
    }

    Updates(final NodeMemory memory) {
        this.memory = memory;
    }

    /**
     * Validated records, ready to be applied.
     *
     * @param chunks the records by owner, in the order in which they are applied
     */
    public record Batch(Map<NodeId, ChunkSource> chunks) {
        /**
         * Copies the map.
         *
         * @throws InvalidValueException if it is null
         */
        public Batch {
            chunks = Collections.unmodifiableMap(new LinkedHashMap<>(Arguments.notNull(chunks, "chunks")));
        }
    }

    /**
     * Validates records. Any thread may call this.
     *
     * @param records the records by owner
     * @return a batch for {@link #apply(Batch)}
     * @throws InvalidValueException if the map, a key or a record is null, a record is under another node's id, or a record is
     *     inconsistent
     * @throws LimitExceededException if a record exceeds the limits of the store
     */
    public Batch check(final Map<NodeId, NodeInfo> records) {
        final Map<NodeId, ChunkSource> chunks = new LinkedHashMap<>();
        for (final Map.Entry<NodeId, NodeInfo> entry :
                Arguments.notNull(records, "records").entrySet()) {
            final NodeId id = entry.getKey();
            final NodeInfo record = entry.getValue();
            if (id == null || record == null) {
                throw new InvalidValueException("record must not be null, nodeId=" + id + " record=" + record);
            }
            if (!record.id().equals(id)) {
                throw new InvalidValueException("record under another id, key='" + id + "' id='" + record.id() + "'");
            }
            final ChunkSource chunk = toChunk(record, memory.owners.hash(), memory.config.limits());
            if (chunk != null) {
                chunks.put(id, chunk);
            }
        }
        return new Batch(chunks);
    }

    /**
     * Merges a batch. Only the protocol thread may call this, or one thread at a time while the node is not running.
     *
     * @param batch the result of {@link #check}
     * @return the owners whose values have changed
     * @throws LimitExceededException if there is no room for a record; all others are merged
     */
    public Set<NodeId> apply(final Batch batch) {
        final Set<NodeId> changed = new TreeSet<>();
        apply(batch, changed);
        return changed;
    }

    /**
     * Merges a batch as {@link #apply(Batch)} does, and reports the changes even if it throws.
     *
     * @param batch the result of {@link #check}
     * @param changed receives the owners whose values have changed
     * @throws LimitExceededException if there is no room for a record; all others are merged
     */
    public void apply(final Batch batch, final Set<NodeId> changed) {
        Arguments.notNull(batch, "batch");
        Arguments.notNull(changed, "changed");
        NodeId withoutRoom = null;
        releaseUndeclared();
        for (final Map.Entry<NodeId, ChunkSource> entry : batch.chunks().entrySet()) {
            final NodeId owner = entry.getKey();
            final ChunkSource chunk = entry.getValue();
            if (!memory.owners.replica().isHeld(owner)
                    && isAdmitted(owner)
                    && !memory.owners.replica().holdAside(owner)) {
                withoutRoom = owner;
            }
            final MergeOutcome outcome = merge(owner, chunk);
            if (outcome == MergeOutcome.PUBLISHED) {
                changed.add(owner);
            } else if (outcome == MergeOutcome.SELF_OUTBID && claims != null) {
                claims.onOwnClaim(new Generation(chunk.counter(), chunk.nonce()), chunk.targetVersion());
            } else if (outcome == MergeOutcome.REFUSED) {
                withoutRoom = owner;
            }
        }
        if (withoutRoom != null) {
            throw new LimitExceededException("no room for a record, id='" + withoutRoom + "' maxOwners="
                    + memory.config.limits().maxOwners() + " maxMemory="
                    + memory.config.limits().maxMemory() + ": raise these, or the JVM's limit on direct memory");
        }
    }

    /** The application is trusted like the owner itself, so its records need not be confirmed as those from the network do. */
    private MergeOutcome merge(final NodeId owner, final ChunkSource chunk) {
        memory.snapshots.vouch(owner, new Generation(chunk.counter(), chunk.nonce()));
        final MergeOutcome outcome = memory.owners.replica().merge(chunk);
        if (outcome != MergeOutcome.REFUSED || !memory.owners.replica().isDoubted(chunk)) {
            return outcome;
        }
        memory.owners.replica().heard(owner, chunk.counter(), chunk.nonce(), chunk.targetVersion());
        return memory.owners.replica().merge(chunk);
    }

    /**
     * Notifies the key listener of records that were merged while the node was not running. Any thread may call this, but must hold no
     * lock.
     *
     * @param changed the owners whose values have changed
     */
    public void tell(final Set<NodeId> changed) {
        final Set<String> keys = memory.keyListener().keys();

        for (final NodeId owner : Arguments.notNull(changed, "changed")) {
            memory.keyListener().onRecordChanged(owner, 0);
            if (!keys.isEmpty() && memory.status(owner).isValid()) {
                final OwnerValues values = OwnerValues.read(memory.reader(), owner, keys);
                final Generation generation = values.generation();
                if (memory.isCurrentGeneration(owner, generation.counter(), generation.nonce())) {
                    memory.keyListener().onValues(values);
                }
            }
        }
        memory.keyListener().onReported(false, false);
    }

    /** Only managed membership shows a declared node that is not a member. */
    private boolean isAdmitted(final NodeId owner) {
        return memory.config.membershipMode() == MembershipMode.MANAGED
                && memory.snapshots.declaration().nodes().containsKey(owner);
    }

    /** Drops the records held aside whose owners are no longer declared. The thread rules of {@link #apply(Batch)} hold. */
    void releaseUndeclared() {
        final Predicate<NodeId> isUndeclared =
                id -> !memory.snapshots.declaration().nodes().containsKey(id);
        memory.owners.replica().releaseAside(isUndeclared);
    }

    /** Sets the receiver of newer versions of this node's record, or null while the node is not running. */
    void ownClaims(final OwnClaims next) {
        claims = next;
    }

    /**
     * Converts a record into the chunk that a peer would send for all of it, or returns null for a record without a generation. The
     * chunk is a reset, which applies whatever has been purged in the meantime.
     */
    private static ChunkSource toChunk(final NodeInfo record, final KeyedHash hash, final StoreLimits limits) {
        if (record.generation().equals(Generation.NONE)) {
            if (record.version() != 0) {
                throw refusal("the record has a version but no generation", record, "version=" + record.version());
            }
            return null;
        }
        final ChunkBuffer chunk = ChunkBuffer.unlimited()
                .begin(
                        hash.of(record.id()),
                        record.generation().counter(),
                        record.generation().nonce(),
                        0,
                        record.version(),
                        record.purgeFloor(),
                        ChunkFlags.RESET);
        for (final Map.Entry<Long, String> write : writes(record, limits).entrySet()) {
            add(chunk, write.getKey(), write.getValue(), record, limits);
        }
        chunk.end(record.version());
        return chunk;
    }

    /** Returns the keys of a record by version. The empty key stands for its purge. */
    private static Map<Long, String> writes(final NodeInfo record, final StoreLimits limits) {
        final long keys = record.entries().values().stream()
                .filter(entry -> entry.value().isPresent())
                .count();
        if (keys > limits.maxKeysPerOwner()) {
            throw new LimitExceededException("too many keys, id='" + record.id() + "' keys=" + keys
                    + " maxKeysPerOwner=" + limits.maxKeysPerOwner());
        }
        final Map<Long, String> writes = new TreeMap<>();
        if (record.purgeFloor() > 0) {
            if (record.purgeVersion() == 0) {
                throw refusal("the record lacks the version of its purge", record, "purgeFloor=" + record.purgeFloor());
            }
            writes.put(record.purgeVersion(), "");
        }
        record.entries().forEach((key, entry) -> {
            final String other = writes.put(entry.version(), key);
            if (other != null) {
                throw refusal(
                        "two entries have the same version", record, "key='" + key + "' version=" + entry.version());
            }
        });
        return writes;
    }

    private static void add(
            final ChunkBuffer chunk,
            final long version,
            final String key,
            final NodeInfo record,
            final StoreLimits limits) {
        if (key.isEmpty()) {
            chunk.purge(version, record.purgeFloor());
            return;
        }
        checkLength(key.getBytes(StandardCharsets.UTF_8).length, limits.maxKeyLength(), "maxKeyLength", key, record);
        final byte[] value = record.entries().get(key).value().orElse(null);
        if (value == null) {
            chunk.tombstone(version, key);
        } else {
            checkLength(value.length, limits.maxValueLength(), "maxValueLength", key, record);
            chunk.set(version, key, value);
        }
    }

    private static void checkLength(
            final int length, final int max, final String limit, final String key, final NodeInfo record) {
        if (length > max) {
            throw new LimitExceededException(
                    "too long, id='" + record.id() + "' key='" + key + "' length=" + length + " " + limit + "=" + max);
        }
    }

    private static InvalidValueException refusal(final String fact, final NodeInfo record, final String values) {
        return new InvalidValueException(fact + ", id='" + record.id() + "' " + values);
    }
}
