package io.gossip.testkit.laws;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.StoreLimits;
import io.gossip.store.EditCounter;
import io.gossip.store.KeyedHash;
import io.gossip.store.OwnerStore;
import io.gossip.testkit.ChunkStreams;
import io.gossip.testkit.OwnerHistories;
import io.gossip.testkit.model.ChunkStream;
import io.gossip.testkit.model.Forgery;
import io.gossip.testkit.model.Life;
import io.gossip.testkit.model.OwnerHistory;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;

/** The store of this library keeps its own laws. */
class OwnStoreProperties implements MergeLaws {
    private static final int KEYS = 5;

    private final EditCounter edits = new EditCounter();

    @Override
    public OwnerStore store(
            final NodeId self, final Generation generation, final KeyedHash hash, final StoreLimits limits) {
        return edits.open(self, generation, hash, limits);
    }

    /** The usual histories delete so often that few of their deltas are edited in place. */
    @Property(tries = 40)
    void shouldKeepTheLawsWhenValuesAreEditedInPlace(
            @ForAll("overwrites") final ChunkStream stream,
            @ForAll final Forgery forgery,
            @ForAll final int a,
            @ForAll final int b) {
        check("views", () -> visibleStateIsAlwaysAView(stream));
        check("duplicates", () -> chunkTwiceChangesNothing(stream));
        check("listener", () -> listenerHearsEveryStepOnce(stream));
        check("forgeries", () -> spoiledChunkIsRefused(stream, forgery));
        check("hashes", () -> equalStatesHaveEqualHashes(stream.history(), a, b));
        check("commutativity", () -> joinIsCommutative(stream.history(), a, b));
        check("idempotence", () -> joinIsIdempotent(stream.history(), a, b));
        check("associativity", () -> joinIsAssociative(stream.history(), a, b, b + 1));
    }

    private void check(final String label, final Runnable law) {
        final int before = edits.count();
        law.run();
        Statistics.label(label)
                .collect(edits.count() > before)
                .coverage(hasEdited -> hasEdited.check(true).count(count -> count > 0));
    }

    @Provide
    Arbitrary<ChunkStream> overwrites() {
        return Arbitraries.integers()
                .between(0, KEYS - 1)
                .list()
                .ofSize(12)
                .map(OwnStoreProperties::historyOf)
                .flatMap(ChunkStreams::of)
                .withoutEdgeCases();
    }

    private static OwnerHistory historyOf(final List<Integer> overwrittenKeys) {
        final Life.Builder life = Life.builder(new Generation(1, 1));
        for (int key = 0; key < KEYS; key++) {
            life.set("key" + key, new byte[1]);
        }
        life.publish();
        overwrittenKeys.forEach(key ->
                life.set("key" + key, new byte[] {(byte) life.version()}).publish());
        return new OwnerHistory(OwnerHistories.owner(), List.of(life.build()));
    }
}
