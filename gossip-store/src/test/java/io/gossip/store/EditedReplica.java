package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** A store with one replica, the deltas of its owner, and hooks before and inside each edit. */
final class EditedReplica extends MergeRules implements ReplicaListener {
    static final NodeId OWNER = NodeId.of("owner");
    static final KeyedHash HASH = KeyedHash.of("c", "1");

    final OwnRecordStore store;
    final PeerRecord record;
    final List<StoreKey<byte[]>> keys;
    Runnable beforePublish = () -> {};
    Runnable inEdit = () -> {};
    int edits;
    long notifiedVersion;
    long purgeFloor;

    EditedReplica(final int keyCount, final int valueLength) {
        this(keyCount, valueLength, 5_000);
    }

    EditedReplica(final int keyCount, final int valueLength, final int maxKeys) {
        final StoreLimits limits = StoreLimits.defaults().withMaxKeysPerOwner(maxKeys);
        store = OwnRecordStore.open(
                NodeId.of("self"),
                OwnRecordStore.emptyImage(new Generation(1, 1)),
                HASH,
                limits,
                new OwnRecordStore.Rules(this, new CutRules(), new SelfRules()));
        store.replica().hold(OWNER);
        store.replica().listener(this);
        record = (PeerRecord) store.record(OWNER);
        // Later keys are short, so that a record can reach the limit of rows before that of bytes.
        keys = IntStream.range(0, keyCount)
                .mapToObj(i -> StoreKey.bytes(i + "k".repeat(i < 1_000 ? i % 4 * 7 : 0)))
                .toList();
        load(valueLength);
    }

    /** Brings the record in two chunks, which gives its block free space, and frees a second block. It can then be edited at once. */
    private void load(final int valueLength) {
        final int count = keys.size();
        store.replica().merge(part(0, count - 1, valueLength));
        merge(part(count - 1, count, valueLength));
        final View view = new View();
        record.show(view);
        record.memory().free(record.memory().allocate(view.length()));
    }

    private ChunkBuffer part(final int from, final int to, final int valueLength) {
        final ChunkBuffer chunk = ChunkBuffer.unlimited().begin(record.hash(), 1, 1, from, keys.size(), 0, 0);
        addValues(chunk, from, to - from, valueLength).end(to);
        return chunk;
    }

    ChunkBuffer emptyDelta(final int count) {
        final long to = record.version() + count;
        final ChunkBuffer chunk =
                ChunkBuffer.unlimited().begin(record.hash(), 1, 1, record.version(), to, purgeFloor, 0);
        chunk.end(to);
        return chunk;
    }

    /** Returns the next delta, which fills the values of consecutive keys with their versions. */
    ChunkBuffer delta(final int firstKey, final int count, final int valueLength) {
        return addValues(emptyDelta(count), firstKey, count, valueLength);
    }

    /** Returns such a delta that begins with versions which the record has. Their entries must be ignored, whatever they say. */
    ChunkBuffer overlappingDelta(final int firstKey, final int known, final int count, final int valueLength) {
        final long to = record.version() + count;
        final ChunkBuffer chunk =
                ChunkBuffer.unlimited().begin(record.hash(), 1, 1, record.version() - known, to, purgeFloor, 0);
        addValues(chunk, firstKey, known + count, valueLength).end(to);
        return chunk;
    }

    private ChunkBuffer addValues(final ChunkBuffer chunk, final int firstKey, final int count, final int valueLength) {
        for (int i = 0; i < count; i++) {
            final long version = chunk.fromVersionExclusive() + 1 + i;
            final byte[] value = new byte[valueLength];
            Arrays.fill(value, (byte) version);
            chunk.set(version, keys.get((firstKey + i) % keys.size()).name(), value);
        }
        return chunk;
    }

    void merge(final ChunkBuffer chunk) {
        assertEquals(MergeOutcome.PUBLISHED, store.replica().merge(chunk));
    }

    /** Merges the next delta as if from a packet, and returns whether it was an edit. */
    boolean write(final int firstKey, final int count, final int valueLength) {
        final int before = edits;
        merge(delta(firstKey, count, valueLength).encode());
        return edits > before;
    }

    @Override
    void beforePublish() {
        beforePublish.run();
    }

    @Override
    void beforeEndOfEdit() {
        edits++;
        inEdit.run();
    }

    @Override
    public void onPublish(
            final NodeId owner,
            final long ownerHash,
            final long counter,
            final long nonce,
            final long from,
            final long to,
            final boolean newLife) {
        if (owner.equals(OWNER)) {
            assertEquals(notifiedVersion, from);
            notifiedVersion = to;
        }
    }

    @Override
    public void onForgotten(final NodeId owner) {
        throw new AssertionError("the record was forgotten");
    }
}
