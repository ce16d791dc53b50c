package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.ValueCodec;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Who read, wrote or merged something holds nothing of it any more; the test's own thread lives on like one of a pool. */
@Tag("long")
@Tag("platform")
final class LetGoTest {
    private static final NodeId SELF = NodeId.of("self");
    private static final NodeId OWNER = NodeId.of("o");
    private static final KeyedHash HASH = KeyedHash.of("let go", "1");
    private static final int LENGTH = 60_000;
    private static final int MAX_COLLECTIONS = 10;

    private final OwnRecordStore store = open(OwnRecordStore.emptyImage(new Generation(1, 1)));
    private final List<WeakReference<?>> used = new ArrayList<>();

    private static OwnRecordStore open(final ChunkSource image) {
        return OwnRecordStore.open(SELF, image, HASH, StoreLimits.defaults(), OwnRecordStore.Rules.PLAIN);
    }

    private void assertLetGo(final int count) {
        assertEquals(count, used.size());
        for (int i = 0; i < MAX_COLLECTIONS; i++) {
            System.gc();
        }
        for (int i = 0; i < count; i++) {
            assertTrue(used.get(i).refersTo(null), "still held, number=" + i);
        }
    }

    /** Notes the memory that the store has it encode into. */
    private final class NotingCodec implements ValueCodec<byte[]> {
        @Override
        public int encodedLength(final byte[] value) {
            return value.length;
        }

        @Override
        public void encode(final byte[] value, final MutableDirectBuffer buffer, final int offset) {
            buffer.putBytes(offset, value);
            used.add(new WeakReference<>(buffer.byteArray()));
        }

        @Override
        public byte[] decode(final DirectBuffer buffer, final int offset, final int length) {
            return new byte[length];
        }
    }

    @Test
    void shouldHoldNoCopyOnTheHeapWhenValuesAreWritten() {
        final StoreKey<byte[]> a = StoreKey.of("a", new NotingCodec());
        final StoreKey<byte[]> b = StoreKey.of("b", new NotingCodec());
        store.self().batch(batch -> batch.put(a, new byte[LENGTH]).put(b, new byte[LENGTH]));
        store.self().put(a, new byte[LENGTH]);
        assertLetGo(3);
    }

    @Test
    void shouldHoldNoCopyOnTheHeapWhenStateIsRestored() {
        final OwnRecordStore restored = open(image());
        assertLetGo(2);
        assertEquals(2, restored.reader().snapshot(SELF).entries().size());
    }

    /** Each entry of it has memory of its own. */
    private ChunkBuffer image() {
        final ChunkBuffer image = ChunkBuffer.unlimited()
                .begin(HASH.of(OWNER), 1, 1, 0, 2, 0, ChunkFlags.RESET)
                .set(1, "a", new byte[LENGTH])
                .set(2, "b", new byte[LENGTH]);
        image.end(2);
        while (image.next()) {
            used.add(new WeakReference<>(image.entryBuffer()));
        }
        return image;
    }

    @Test
    void shouldHoldNoCopyOnTheHeapWhenARecordIsMerged() {
        store.replica().hold(OWNER);
        assertEquals(MergeOutcome.PUBLISHED, store.replica().merge(image()));
        assertLetGo(2);
    }

    @Test
    void shouldHoldNoWholeRecordWhenAThreadIsDoneReading() {
        store.self().put(StoreKey.bytes("a"), new byte[LENGTH]);
        store.reader().forEachEntry(SELF, this::note);
        store.reader().forEachEntry(SELF, (version, kind, buffer, key, keyLength, value, valueLength) -> {
            // A visitor may read, too, with memory of its own.
            store.reader().forEachEntry(SELF, this::note);
        });
        assertLetGo(2);
    }

    private void note(
            final long version,
            final int kind,
            final DirectBuffer buffer,
            final int keyOffset,
            final int keyLength,
            final int valueOffset,
            final int valueLength) {
        used.add(new WeakReference<>(buffer.byteArray()));
    }

    @Test
    void shouldHoldNoMemoryOfAStoreThatIsGone() {
        readOneThatGoes();
        assertLetGo(1);
    }

    private void readOneThatGoes() {
        final OwnRecordStore other = open(OwnRecordStore.emptyImage(new Generation(1, 1)));
        other.self().put(StoreKey.bytes("a"), new byte[LENGTH]);
        other.reader().read(SELF, StoreKey.bytes("absent"), (counter, nonce, version, buffer, offset, length) -> {});
        other.reader().look(SELF, (counter, nonce, version, liveKeys) -> {});
        used.add(new WeakReference<>(segmentOf(other)));
    }

    private static Object segmentOf(final OwnRecordStore store) {
        final OwnerRecord self = store.record(SELF);
        return self.memory().segment(self.address());
    }
}
