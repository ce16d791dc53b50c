package io.gossip.core.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gossip.CodecException;
import io.gossip.GossipStore;
import io.gossip.InvalidValueException;
import io.gossip.LimitExceededException;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.ValueCodec;
import io.gossip.ValueHandle;
import io.gossip.spi.NioBuffer;
import io.gossip.spi.StoreLayer;
import io.gossip.store.MarshallableCodec;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.function.LongConsumer;
import net.openhft.chronicle.bytes.BytesIn;
import net.openhft.chronicle.bytes.BytesMarshallable;
import net.openhft.chronicle.bytes.BytesOut;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The garbage-free writes and reads of the public API, on the store itself and through the defaults that a layer inherits. */
final class ValueHandleTest {
    private static final NodeId A = NodeId.of("a");
    private static final NodeId B = NodeId.of("b");
    private static final StoreKey<Long> COUNT = StoreKey.int64("count");
    private static final StoreKey<Double> LOAD = StoreKey.of("load", ValueCodec.float64());
    private static final StoreKey<String> TEXT = StoreKey.utf8("text");
    private static final StoreKey<Quote> QUOTE = StoreKey.of("quote", MarshallableCodec.of(Quote::new));

    private static final class Quote implements BytesMarshallable {
        long price;
        final StringBuilder symbol = new StringBuilder();

        @Override
        public void writeMarshallable(final BytesOut<?> out) {
            out.writeLong(price);
            out.writeUtf8(symbol);
        }

        @Override
        public void readMarshallable(final BytesIn<?> in) {
            price = in.readLong();
            in.readUtf8(symbol);
        }
    }

    private static GossipStore store(final boolean isLayered) {
        final GossipStore store = store(A, 1);
        return isLayered ? new StoreLayer(store) {} : store;
    }

    private static GossipStore store(final NodeId id, final long generation) {
        return GossipStore.builder().nodeId(id).generation(generation).build();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReadWhatWasWrittenLast(final boolean isLayered) {
        final GossipStore store = store(isLayered);
        final ValueHandle<Long> count = store.handle(A, COUNT);
        final ValueHandle<Double> load = store.handle(A, LOAD);
        assertEquals(-1, count.getLong(-1));
        assertEquals(-1, load.getDouble(-1));
        for (long i = 0; i < 1_000; i++) {
            store.updateSelf(COUNT, i);
            assertEquals(i, count.getLong(-1));
            store.updateSelf(LOAD, i / 4.0);
            assertEquals(i / 4.0, load.getDouble(-1));
            assertEquals(i, count.getLong(-1));
        }
        assertEquals(Optional.of(999L), store.value(A, COUNT));
        assertEquals(Optional.of(999 / 4.0), store.value(A, LOAD));
        store.removeSelf(COUNT);
        assertEquals(-1, count.getLong(-1));
        assertNull(count.getUsing(0L));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFollowAPeerWhenItIsDeclaredHiddenAndRestarted(final boolean isLayered) {
        final GossipStore store = store(isLayered);
        final ValueHandle<Long> count = store.handle(B, COUNT);
        assertEquals(-1, count.getLong(-1));
        final GossipStore first = store(B, 1);
        first.updateSelf(COUNT, 1);
        store.addNode(B, NodeStatus.UP, true, "");
        store.update(first.localState());
        assertEquals(1, count.getLong(-1));

        store.removeNode(B);
        assertEquals(-1, count.getLong(-1));
        store.update(first.localState()); // releases the record of the undeclared node

        final GossipStore second = store(B, 2);
        second.updateSelf(COUNT, 2);
        store.addNode(B, NodeStatus.UP, true, "");
        store.update(second.localState());
        assertEquals(2, count.getLong(-1));
        store.update(store(B, 3).localState());
        assertEquals(-1, count.getLong(-1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCopySlicesOfBuffers(final boolean isLayered) {
        final GossipStore store = store(isLayered);
        final ValueHandle<String> text = store.handle(A, TEXT);
        final NioBuffer buffer = NioBuffer.allocateDirect(1 << 17);
        assertEquals(ValueHandle.ABSENT, text.getBytes(buffer, 0));
        for (final String value : new String[] {"hello", "", "x".repeat(5_000), "12345678"}) {
            store.updateSelf(TEXT, buffer, 3, buffer.putStringWithoutLengthAscii(3, value));
            assertEquals(Optional.of(value), store.value(A, TEXT));
            assertEquals(value, buffer.getStringWithoutLengthAscii(9_000, text.getBytes(buffer, 9_000)));
        }
        final String refusal = assertThrows(InvalidValueException.class, () -> text.getBytes(NioBuffer.allocate(8), 1))
                .getMessage();
        assertTrue(refusal.contains("length=8 offset=1 capacity=8"), refusal);
        assertThrows(InvalidValueException.class, () -> store.updateSelf(TEXT, buffer, -1, 1));
        assertThrows(InvalidValueException.class, () -> store.updateSelf(TEXT, buffer, 1, buffer.capacity()));
        assertThrows(InvalidValueException.class, () -> store.updateSelf(TEXT, null, 0, 0));
        assertThrows(LimitExceededException.class, () -> store.updateSelf(TEXT, buffer, 0, buffer.capacity()));
        assertEquals("12345678", text.getUsing(""));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldUseTheCodecOfTheKeyWhenItIsNotTheBuiltInOne(final boolean isLayered) {
        final GossipStore store = store(isLayered);
        final StoreKey<Long> decimal = StoreKey.of("text", ValueCodec.text(Object::toString, Long::valueOf));
        store.updateSelf(decimal, 12_345_678);
        assertEquals(Optional.of("12345678"), store.value(A, TEXT));
        assertEquals(12_345_678, store.handle(A, decimal).getLong(0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefuseWhenTypesDoNotMatch(final boolean isLayered) {
        final GossipStore store = store(isLayered);
        store.updateSelf(COUNT, 1);
        assertThrows(InvalidValueException.class, () -> store.handle(A, COUNT).getDouble(0));
        store.updateSelf(StoreKey.utf8("count"), "one");
        assertThrows(CodecException.class, () -> store.handle(A, COUNT).getLong(0));
        assertThrows(InvalidValueException.class, () -> store.handle(A, COUNT).getUsing(null));
        assertThrows(InvalidValueException.class, () -> store.handle(null, COUNT));
        assertThrows(InvalidValueException.class, () -> store.handle(A, null));
        assertThrows(InvalidValueException.class, () -> store.updateSelf((StoreKey<Long>) null, 1L));
    }

    @Test
    void shouldAllocateNothingWhenPrimitivesAndBuffersAreWrittenAndRead() {
        final GossipStore store = store(false);
        final ValueHandle<Long> count = store.handle(A, COUNT);
        final ValueHandle<Double> load = store.handle(A, LOAD);
        final ValueHandle<String> text = store.handle(A, TEXT);
        final NioBuffer buffer = NioBuffer.allocateDirect(256);
        assertNoGarbage(i -> {
            store.updateSelf(COUNT, i);
            store.updateSelf(LOAD, (double) i);
            store.updateSelf(TEXT, buffer, 0, (int) (i % 200));
            assertTrue(
                    count.getLong(-1) == i && load.getDouble(-1) == (double) i && text.getBytes(buffer, 0) == i % 200);
        });
    }

    @Test
    void shouldAllocateNothingWhenAMarshallableIsWrittenAndReadIntoAReusedObject() {
        final GossipStore store = store(false);
        final ValueHandle<Quote> handle = store.handle(A, QUOTE);
        final Quote written = new Quote();
        final Quote read = new Quote();
        written.symbol.append("EURUSD");
        assertNoGarbage(i -> {
            written.price = i;
            store.updateSelf(QUOTE, written);
            assertSame(read, handle.getUsing(read));
            assertTrue(read.price == i && read.symbol.compareTo(written.symbol) == 0);
        });
    }

    /** The JVM itself allocates now and then when it installs compiled code. What the code allocates recurs in each round. */
    private static void assertNoGarbage(final LongConsumer operation) {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long allocated = Long.MAX_VALUE;
        for (int round = 0; round < 15 && allocated != 0; round++) {
            final long before = threads.getCurrentThreadAllocatedBytes();
            for (long i = 1_000; i < 4_000; i++) {
                operation.accept(i);
            }
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
        }
        assertEquals(0, allocated);
    }
}
