package io.gossip.core.node;

import io.gossip.Generation;
import io.gossip.GossipStore;
import io.gossip.InvalidValueException;
import io.gossip.LimitExceededException;
import io.gossip.MembershipMode;
import io.gossip.NodeId;
import io.gossip.NodeInfo;
import io.gossip.spi.Arguments;
import io.gossip.store.ChunkSource;
import io.gossip.store.MergeOutcome;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Records that the application brings ({@link GossipStore#update}): merged as chunks, by the rules for what peers send. Of a
 * member they are as good as a peer's; of a declared node that is no member they are held aside, since others need not have
 * them; all others are passed over.
 */
public final class Updates {
    private final NodeMemory memory;
    private OwnClaims claims;

    /** Hears what is said about this node itself and is ahead of it. */
    @FunctionalInterface
    interface OwnClaims {
        void onOwnClaim(Generation generation, long version);
    }

    /** @param memory under construction: asked for nothing yet */
    Updates(final NodeMemory memory) {
        this.memory = memory;
    }

    /**
     * A batch of records that was looked at, and may be applied.
     *
     * @param chunks by whose they are, in the order in which they are applied
     */
    public record Batch(Map<NodeId, ChunkSource> chunks) {
        /** @throws InvalidValueException when it is null */
        public Batch {
            chunks = Collections.unmodifiableMap(new LinkedHashMap<>(Arguments.notNull(chunks, "chunks")));
        }
    }

    /**
     * Looks at records; any thread.
     *
     * @param records by id
     * @return them, to be applied
     * @throws InvalidValueException when the map, a key or a record is null, a record is under another's id, or no node can
     *     have published it
     * @throws LimitExceededException when one is more than the store takes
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
            final ChunkSource chunk = RecordChunk.of(record, memory.owners.hash(), memory.config.limits());
            if (chunk != null) {
                chunks.put(id, chunk);
            }
        }
        return new Batch(chunks);
    }

    /**
     * Merges. The protocol thread, or one that knows that there is none.
     *
     * @param batch what was looked at
     * @return whose values are others now
     * @throws LimitExceededException when there is no room for a record; all others are merged
     */
    public Set<NodeId> apply(final Batch batch) {
        final Set<NodeId> changed = new TreeSet<>();
        apply(batch, changed);
        return changed;
    }

    /**
     * The same for who has to know what was merged before an error, too.
     *
     * @param batch what was looked at
     * @param changed takes whose values are others now
     * @throws LimitExceededException when there is no room for a record; all others are merged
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

    /** Forgers send packets. What the application brings it vouches for, as the owner itself would (rule J). */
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
     * Tells the one who listens to keys what was merged while no run was going on; any thread, with nothing held.
     *
     * @param changed whose values are others now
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

    /** In open membership nobody is shown who is no member, declared or not. */
    private boolean isAdmitted(final NodeId owner) {
        return memory.config.membershipMode() == MembershipMode.MANAGED
                && memory.snapshots.declaration().nodes().containsKey(owner);
    }

    /** What is aside goes with its declaration. Protocol thread, or while there is none. */
    void releaseUndeclared() {
        final Predicate<NodeId> isUndeclared =
                id -> !memory.snapshots.declaration().nodes().containsKey(id);
        memory.owners.replica().releaseAside(isUndeclared);
    }

    /** @param next hears of claims from now on, null when nobody can do anything about them */
    void ownClaims(final OwnClaims next) {
        claims = next;
    }
}
