package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gossip.Batch;
import io.gossip.Generation;
import io.gossip.InvalidValueException;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.ValueCodec;
import io.gossip.spi.NioBuffer;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import net.openhft.chronicle.bytes.BytesIn;
import net.openhft.chronicle.bytes.BytesMarshallable;
import net.openhft.chronicle.bytes.BytesOut;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Small values of every type are overwritten without the lock and without garbage, and small batches without garbage. */
final class WriteAllocationTest {
    private static final NodeId SELF = NodeId.of("self");
    private static final StoreKey<Long> BID = StoreKey.int64("bid");
    private static final StoreKey<Long> ASK = StoreKey.int64("ask");
    private static final StoreKey<Double> LOAD = StoreKey.of("load", ValueCodec.float64());
    private static final int WRITES = 3_000;
    private static final int MAX_ROUNDS = 15;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final OwnerStore store = OwnerStore.create(
            SELF,
            new Generation(1, 1),
            KeyedHash.of("garbage", "1"),
            StoreLimits.defaults().withMaxKeysPerOwner(20_000),
            7);
    private final SelfWriter self = store.self();

    private static final class Quote implements BytesMarshallable {
        private long bid;
        private long ask;

        @Override
        public void writeMarshallable(final BytesOut<?> out) {
            out.writeLong(bid).writeLong(ask);
        }

        @Override
        public void readMarshallable(final BytesIn<?> in) {
            bid = in.readLong();
            ask = in.readLong();
        }
    }

    private long allocatedBy(final int times, final IntConsumer write) {
        final long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < times; i++) {
            write.accept(i);
        }
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    /** The compiler allocates now and then, whereas garbage of the code would show in every round. */
    private void assertNoGarbage(final IntConsumer write) {
        long allocated = Long.MAX_VALUE;
        for (int round = 0; allocated != 0 && round < MAX_ROUNDS; round++) {
            allocated = allocatedBy(WRITES, write);
        }
        assertEquals(0, allocated);
    }

    private void assertLockFreeWithoutGarbage(final IntConsumer write) {
        write.accept(0);
        assertNoGarbage(i -> {
            final long folded = self.foldedVersion();
            write.accept(i);
            assertEquals(folded, self.foldedVersion(), "the write has gone to the log");
            if (i % 7 == 0) {
                self.tryFold();
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "ä", "€", "\uD83D\uDE00"})
    void shouldOverwriteTextOfAnyLength(final String character) {
        final StoreKey<String> key = StoreKey.utf8("status");
        final List<String> texts = IntStream.rangeClosed(0, 64 / key.codec().encodedLength(character))
                .mapToObj(character::repeat)
                .toList();
        assertLockFreeWithoutGarbage(i -> self.put(key, texts.get(i % texts.size())));
    }

    @Test
    void shouldOverwriteArraysBuffersAndLongsUnderOneKey() {
        final StoreKey<byte[]> key = StoreKey.bytes("book");
        final byte[] array = new byte[64];
        final NioBuffer buffer = NioBuffer.allocateDirect(64);
        assertLockFreeWithoutGarbage(i -> {
            self.put(key, array);
            self.putLong(key, i);
            self.putBytes(key, buffer, 0, i % 65);
        });
    }

    @Test
    void shouldOverwriteMarshallables() {
        final StoreKey<Quote> key = StoreKey.of("quote", MarshallableCodec.of(Quote::new));
        final Quote quote = new Quote();
        self.put(key, quote);
        assertLockFreeWithoutGarbage(i -> self.put(key, quote));
    }

    @Test
    void shouldAllocateOnlyForTheFirstOverwriteOfAKey() {
        final List<StoreKey<byte[]>> keys = IntStream.range(0, 10_000)
                .mapToObj(i -> StoreKey.bytes("k" + i))
                .toList();
        final byte[] value = new byte[64];
        final IntConsumer write = i -> self.put(keys.get(i), value);
        self.putLong(BID, 0); // a large record without such a value gets its table only at the first overwrite
        final long creation = allocatedBy(keys.size(), write);
        assertTrue(creation < 150L * keys.size(), "keys that are written once have no cells, bytes=" + creation);
        final long first = allocatedBy(keys.size(), write);
        assertEquals(keys.size() + 1, self.foldedVersion(), "first overwrites are lock-free");
        assertTrue(first < 220L * keys.size(), "bytes=" + first);
        self.tryFold();
        final long second = allocatedBy(keys.size(), write);
        assertTrue(second < keys.size(), "the other bank needs no more memory, bytes=" + second);
    }

    @Test
    void shouldReuseTheCellWhenAKeyIsRemovedAndWrittenAgain() {
        assertNoGarbage(i -> {
            self.putLong(BID, 1);
            self.putLong(BID, 2);
            self.remove(BID);
        });
    }

    @Test
    void shouldAllocateNothingWhenTheCallbackOfABatchCapturesNothing() {
        assertNoGarbage(i -> {
            self.batch(batch -> batch.putLong(BID, 9_999).putLong(ASK, 10_001).putDouble(LOAD, 0.75));
            self.batch(batch -> batch.put(BID, 1L).remove(ASK).put(BID, 2L));
        });
        final ValueCursor load = store.reader().cursor(SELF, LOAD);
        assertTrue(load.refresh());
        assertEquals(0.75, Double.longBitsToDouble(load.bits()));
    }

    @Test
    void shouldRefuseALeakedBatchWhileALaterOneRuns() {
        final AtomicReference<Batch> leaked = new AtomicReference<>();
        self.batch(leaked::set);
        self.batch(batch -> {
            assertThrows(InvalidValueException.class, () -> leaked.get().put(BID, 1L));
            batch.put(ASK, 2L);
        });
        assertEquals(1, self.version());
    }

    @ParameterizedTest
    @ValueSource(ints = {31, 32, 33, 320})
    void shouldKeepTheLastWriteOfEachKeyInOrderWhateverTheSizeOfTheBatch(final int keys) {
        for (int round = 0; round < 2; round++) {
            self.batch(batch -> {
                for (int i = 0; i < 2 * keys; i++) {
                    batch.put(StoreKey.int64("k" + (i < keys ? i : 2 * keys - 1 - i)), (long) i);
                }
            });
        }
        assertEquals(2L * keys, self.version());
        store.reader()
                .forEachEntry(
                        SELF,
                        (version, kind, buffer, key, keyLength, value, length) ->
                                assertEquals(version - 1, BID.codec().decode(buffer, value, length)));
    }
}
