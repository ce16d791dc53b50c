package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.StoreLimits;
import io.gossip.ValueVisitor;
import io.gossip.store.MergeModel.Verdict;
import io.gossip.store.memory.Memory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A store and a {@link MergeModel} of each of its records. Every call goes to both, and fails if they differ. */
final class ModelledStore implements ReplicaListener {
    static final NodeId SELF = NodeId.of("self");
    static final KeyedHash HASH = KeyedHash.of("model", "1");

    /** The lowest limit that a store accepts. */
    private static final int MAX_MEMORY = 1 << 20;

    private final OwnRecordStore store;
    private final Replica replica;
    private final Memory memory;
    private final Map<NodeId, MergeModel> models = new LinkedHashMap<>();
    private final Map<NodeId, DeltaTransfer> transfers = new LinkedHashMap<>();
    /** The versions that have been visible, from which a transfer may continue. */
    private final Map<NodeId, List<ModelRecord>> shown = new LinkedHashMap<>();

    private final List<Object> notifications = new ArrayList<>();
    /** The blocks that cause a shortage of memory. */
    private final List<Long> ballast = new ArrayList<>();

    private record Published(NodeId owner, ModelGeneration generation, long from, long to, boolean isRestart) {}

    private record Forgotten(NodeId owner) {}

    ModelledStore(final StoreLimits limits, final List<NodeId> peers) {
        store = OwnRecordStore.open(
                SELF, new Generation(1, 1), HASH, limits.withMaxMemory(MAX_MEMORY), MergeScenario.INDEX_SEED);
        replica = store.replica();
        replica.listener(this);
        models.put(SELF, MergeModel.ofOwnRecord(limits, ModelRecord.empty(new ModelGeneration(1, 1))));
        for (final NodeId peer : peers) {
            replica.hold(peer);
            models.put(peer, MergeModel.ofPeer(limits));
            transfers.put(peer, replica.newTransfer());
            shown.put(peer, new ArrayList<>());
        }
        memory = store.record(peers.get(0)).memory();
    }

    MergeModel model(final NodeId owner) {
        return models.get(owner);
    }

    OwnerRecord record(final NodeId owner) {
        return store.record(owner);
    }

    // Memory

    /** Takes all memory up to the limit, except for one block of the given length. */
    void beginShortage(final int spareLength) {
        final long spare = memory.allocate(spareLength);
        for (int length = MAX_MEMORY; length > 0; length /= 2) {
            for (long block = memory.allocate(length); block != Memory.NONE; block = memory.allocate(length)) {
                ballast.add(block);
            }
        }
        memory.free(spare);
    }

    boolean hasShortage() {
        return !ballast.isEmpty();
    }

    void endShortage() {
        ballast.forEach(memory::free);
        ballast.clear();
    }

    /** Releases all peers, and checks that their memory is free again. */
    void release() {
        endShortage();
        transfers.keySet().forEach(replica::release);
        transfers.values().forEach(DeltaTransfer::reset);
        assertEquals(0, memory.used(), "memory that was never freed");
        assertTrue(memory.peakReserved() <= MAX_MEMORY, "memory beyond the limit");
    }

    // Receiving

    /** Merges a source whose content is the given chunk. The store decides whether there is memory, but only during a shortage. */
    Verdict merge(final NodeId owner, final ModelChunk chunk, final ChunkSource source) {
        final MergeModel model = model(owner);
        final ModelRecord before = model.visible();
        final long refusals = replica.refusedCount();
        assertEquals(model.needsVerification(chunk), replica.isDoubted(source), chunk::toString);

        final MergeOutcome outcome = replica.merge(source);
        final Verdict verdict = new Verdict(
                outcome,
                outcome == MergeOutcome.REFUSED ? replica.exceeded() : null,
                outcome == MergeOutcome.PUBLISHED && replica.isLastPublishDelta());
        final boolean lacksMemory = hasShortage() && verdict.exceeded() == ExceededLimit.MEMORY;
        assertEquals(model.merge(chunk, !lacksMemory), verdict, () -> chunk + " on " + before);
        assertEquals(outcome == MergeOutcome.REFUSED ? 1 : 0, replica.refusedCount() - refusals);

        final ModelRecord after = model.visible();
        if (outcome == MergeOutcome.PUBLISHED) {
            final ModelGeneration generation = after.generation();
            final boolean isRestart =
                    !before.equals(ModelRecord.NONE) && !before.generation().equals(generation);
            shown.get(owner).add(after);
            compareState(List.of(
                    new Published(owner, generation, before.versionIn(generation), after.version(), isRestart)));
        } else {
            compareState(List.of());
        }
        compareEntries(owner);
        return verdict;
    }

    void onReport(final NodeId owner, final ModelGeneration generation, final long version) {
        replica.heard(owner, generation.counter(), generation.nonce(), version);
        model(owner).onReport(generation, version);
    }

    void onRound() {
        final List<Object> forgotten = new ArrayList<>();
        replica.onRound();
        models.forEach((owner, model) -> {
            final ModelRecord before = model.visible();
            model.onRound();
            if (!before.equals(model.visible())) {
                forgotten.add(new Forgotten(owner));
                compareEntries(owner);
            }
        });
        assertEquals(models.values().stream().allMatch(MergeModel::isSettled), replica.isSettled());
        compareState(forgotten);
    }

    @Override
    public void onPublish(
            final NodeId owner,
            final long ownerHash,
            final long counter,
            final long nonce,
            final long from,
            final long to,
            final boolean isRestart) {
        notifications.add(new Published(owner, new ModelGeneration(counter, nonce), from, to, isRestart));
    }

    @Override
    public void onForgotten(final NodeId owner) {
        notifications.add(new Forgotten(owner));
    }

    /** Compares the calls of the listener in any order, the digests of all records, and the root hash. */
    private void compareState(final List<Object> expectedNotifications) {
        assertTrue(
                notifications.size() == expectedNotifications.size()
                        && notifications.containsAll(expectedNotifications),
                () -> "expected " + expectedNotifications + ", but got " + notifications);
        notifications.clear();
        long rootHash = 0;
        for (final Map.Entry<NodeId, MergeModel> each : models.entrySet()) {
            final long hash = HASH.of(each.getKey());
            final OwnerDigest digest = new OwnerDigest();
            replica.digest(hash, digest);
            assertEquals(each.getValue().digest(hash).toString(), digest.toString());
            final ModelRecord record = each.getValue().visible();
            if (!record.equals(ModelRecord.NONE)) {
                rootHash ^= HASH.mix(
                        hash, record.generation().counter(), record.generation().nonce(), record.version());
            }
        }
        assertEquals(rootHash, replica.rootHash());
    }

    // Reading

    private void compareEntries(final NodeId owner) {
        final ModelRecord expected = model(owner).visible();
        final List<ModelEntry> entries = new ArrayList<>();
        store.reader()
                .forEachEntry(
                        owner,
                        (version, kind, buffer, key, keyLength, value, valueLength) -> entries.add(new ModelEntry(
                                version,
                                kind,
                                ModelEntry.text(buffer, key, keyLength),
                                ModelEntry.text(buffer, value, valueLength))));
        assertEquals(expected.entries(), entries);
        final View view = new View();
        assertEquals(!expected.equals(ModelRecord.NONE), store.record(owner).show(view));
        if (!expected.equals(ModelRecord.NONE)) {
            assertEquals(expected.generation(), new ModelGeneration(view.counter(), view.nonce()));
            assertEquals(expected.version(), view.version());
            assertEquals(expected.purgeFloor(), view.purgeFloor());
            assertEquals(ModelEntry.count(EntryKind.SET, entries), view.liveCount());
            checkLayout(view, entries);
        }
    }

    /** Checks the fields of the header that only later merges read. */
    private static void checkLayout(final View view, final List<ModelEntry> entries) {
        assertTrue(ViewDescriptor.isAligned(view.base(), view.length()), "the alignment of the block");
        assertEquals(entries.size(), view.header(ViewDescriptor.ENTRY_COUNT_OFFSET));
        assertEquals(ModelEntry.encodedLength(entries), view.header(ViewDescriptor.ENTRY_BYTES_OFFSET));
        final int slots = view.header(ViewDescriptor.INDEX_SLOTS_OFFSET);
        int usedSlots = 0;
        for (int i = 1; i <= slots; i++) {
            final int offset = view.base() + view.length() - i * ViewDescriptor.INDEX_SLOT_LENGTH;
            usedSlots += view.bytes().getInt(offset) == 0 ? 0 : 1;
        }
        // In a full index, the search for a free slot would never end.
        assertTrue(
                slots == 0 || usedSlots + view.header(ViewDescriptor.INDEX_ROOM_OFFSET) <= slots / 2,
                "the index can become more than half full");
    }

    void read(final NodeId owner, final String key) {
        final ModelRecord visible = model(owner).visible();
        final List<String> found = new ArrayList<>();
        final ValueVisitor visitor = (counter, nonce, version, buffer, offset, length) -> {
            assertEquals(visible.generation(), new ModelGeneration(counter, nonce));
            assertEquals(visible.version(), version);
            found.add(ModelEntry.text(buffer, offset, length));
        };
        store.reader().read(owner, ModelEntry.storeKey(key).orElseThrow(), visitor);
        assertEquals(
                visible.entries().stream()
                        .filter(entry ->
                                entry.kind() == EntryKind.SET && entry.key().equals(key))
                        .map(ModelEntry::value)
                        .toList(),
                found,
                key);
    }

    // Sending

    void answer(final NodeId owner, final OwnerDigest asker, final int room) {
        final ChunkBuffer sink = ChunkBuffer.limited(room, Long.MAX_VALUE);
        replica.cut(asker, sink);
        assertEquals(model(owner).visible().answer(asker, room), content(sink), asker::toString);
    }

    void sendRumor(final NodeId owner, final long from, final int room) {
        final ChunkBuffer sink = ChunkBuffer.limited(room, Long.MAX_VALUE);
        replica.cutRumor(HASH.of(owner), from, sink);
        assertEquals(model(owner).visible().rumor(from, room), content(sink));
    }

    /** Returns the next chunk of a transfer, which may come from any version that has been visible in the current generation. */
    Optional<ModelChunk> transfer(final NodeId owner, final OwnerDigest asker, final int room) {
        final ModelRecord visible = model(owner).visible();
        final ChunkBuffer sink = ChunkBuffer.limited(room, Long.MAX_VALUE);
        transfers.get(owner).cut(asker, sink);
        final Optional<ModelChunk> sent = content(sink);
        final boolean isExpected = sent.equals(visible.answer(asker, room))
                || (sent.isPresent()
                        && shown.get(owner).stream()
                                .filter(old -> old.generation().equals(visible.generation())
                                        && old.version() == sent.get().target())
                                .anyMatch(old -> sent.equals(old.answer(asker, room))));
        assertTrue(isExpected, () -> asker + " gets " + sent + " of " + visible);
        return sent;
    }

    private static Optional<ModelChunk> content(final ChunkBuffer sink) {
        return sink.isWhole() ? Optional.of(ModelChunk.of(sink)) : Optional.empty();
    }
}
