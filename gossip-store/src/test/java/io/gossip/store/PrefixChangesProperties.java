package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Generation;
import io.gossip.KeyPrefix;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The count of a prefix never stays the same across a visible change of its keys, and other keys do not disturb it. */
final class PrefixChangesProperties {
    private static final NodeId OWNER = NodeId.of("owner");
    private static final KeyedHash HASH = KeyedHash.of("prefix", "1");
    private static final KeyPrefix<Long> COUNTED = KeyPrefix.int64("counted/");
    private static final KeyPrefix<Long> OTHER = KeyPrefix.int64("other/");

    /** An owner and its replica, which is checked after each step and in the middle of each merge. */
    private static final class Pair extends MergeRules {
        final OwnerStore owner = OwnerStore.create(OWNER, new Generation(1, 1), HASH, StoreLimits.defaults(), 1);
        final OwnerStore reader = OwnRecordStore.open(
                NodeId.of("reader"),
                OwnRecordStore.emptyImage(new Generation(1, 1)),
                HASH,
                StoreLimits.defaults(),
                new OwnRecordStore.Rules(this, new CutRules(), new SelfRules()));
        final LongSupplier count = reader.replica().countChanges(COUNTED);

        private Map<String, Long> cached = Map.of();
        private long cachedCount;
        private long countBeforePublish;

        Pair() {
            reader.replica().hold(OWNER);
        }

        @Override
        void beforePublish() {
            countBeforePublish = count.getAsLong();
        }

        void pull(final int maxEntries) {
            final OwnerDigest digest = new OwnerDigest();
            reader.replica().digest(HASH.of(OWNER), digest);
            final ChunkBuffer chunk = ChunkBuffer.limited(maxEntries, Long.MAX_VALUE);
            if (owner.replica().cut(digest, chunk) != CutOutcome.NOTHING) {
                countBeforePublish = -1;
                reader.replica().merge(maxEntries % 2 == 0 ? chunk.encode() : chunk);
                assertTrue(countBeforePublish < 0 || cached.equals(values()), "the count was valid during a change");
            }
            check();
        }

        void check() {
            final long now = count.getAsLong();
            assertTrue(now > cachedCount || (now == cachedCount && cached.equals(values())), "count=" + now);
            cached = values();
            cachedCount = now;
        }

        private Map<String, Long> values() {
            final Map<String, Long> values = new TreeMap<>();
            reader.reader().forEachEntry(OWNER, (version, kind, buffer, key, keyLength, value, valueLength) -> {
                if (kind == EntryKind.SET && COUNTED.matches(buffer, key, keyLength)) {
                    values.put(buffer.getStringWithoutLengthUtf8(key, keyLength), buffer.getLong(value));
                }
            });
            return values;
        }
    }

    @Property(tries = 200)
    void shouldRiseWithEachVisibleChange(@ForAll final Random random) {
        final Pair pair = new Pair();
        final SelfWriter writer = pair.owner.self();
        for (int step = 0; step < 100; step++) {
            final StoreKey<Long> key = (random.nextInt(3) == 0 ? COUNTED : OTHER).key("k" + random.nextInt(3));
            switch (random.nextInt(20)) {
                case 0 -> writer.relive(new Generation(writer.generation().counter() + 1, 1));
                case 1 -> {
                    pair.reader.replica().release(OWNER);
                    pair.check();
                    pair.reader.replica().hold(OWNER);
                }
                case 2, 3 -> {
                    if (writer.version() > 0) {
                        writer.tryPurge(writer.version());
                    }
                }
                case 4, 5, 6 -> writer.remove(key);
                case 7, 8, 9, 10, 11, 12 -> pair.pull(1 + random.nextInt(6));
                default -> writer.put(key, random.nextLong());
            }
        }
    }

    @Example
    void shouldStayTheSameWhenOtherKeysChange() {
        final Pair pair = new Pair();
        pair.owner.self().put(COUNTED.key("k"), 1L);
        pair.pull(10);
        final long before = pair.count.getAsLong();
        for (long i = 0; i < 100; i++) {
            pair.owner.self().put(OTHER.key("k" + i % 7), i);
            pair.pull(10);
        }
        assertEquals(pair.owner.reader().snapshot(OWNER), pair.reader.reader().snapshot(OWNER));
        assertEquals(before, pair.count.getAsLong());
    }

    @Example
    void shouldRiseWhenAForgedRecordIsDiscarded() {
        final Pair pair = new Pair();
        final ChunkBuffer forged = ChunkBuffer.unlimited()
                .begin(HASH.of(OWNER), MergeRules.MAX_COUNTER_STEP + 2, 1, 0, 1, 0, ChunkFlags.RESET)
                .set(1, COUNTED.key("k").name(), new byte[Long.BYTES]);
        forged.end(1);
        pair.reader.replica().heard(OWNER, forged.counter(), 1, 1);
        assertEquals(MergeOutcome.PUBLISHED, pair.reader.replica().merge(forged));
        for (int round = 0; round < 100; round++) {
            pair.check();
            pair.reader.replica().heard(OWNER, 1, 1, 0);
            pair.reader.replica().onRound();
        }
        assertNull(pair.reader.reader().snapshot(OWNER));
    }
}
