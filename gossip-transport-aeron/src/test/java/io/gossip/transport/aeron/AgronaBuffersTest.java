package io.gossip.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStore;
import io.gossip.StoreKey;
import io.gossip.ValueCodec;
import io.gossip.spi.NioBuffer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;
import org.junit.jupiter.api.Test;

/** Agrona's own buffers accept those of the store. The tests of this module run with the JVM flag that Agrona needs. */
class AgronaBuffersTest {
    private static final String TEXT = "a value of some thirty-two bytes";
    private static final byte[] BYTES = TEXT.getBytes(StandardCharsets.US_ASCII);

    private final GossipStore store = GossipStore.builder().nodeId("a").build();

    private static void assertAgronaReads(final DirectBuffer buffer, final int offset, final int length) {
        assertEquals(TEXT, new UnsafeBuffer(buffer, offset, length).getStringWithoutLengthAscii(0, length));
        for (final MutableDirectBuffer copy :
                List.of(new UnsafeBuffer(new byte[length]), new ExpandableArrayBuffer(length))) {
            copy.putBytes(0, buffer, offset, length);
            assertArrayEquals(BYTES, copy.byteArray());
        }
        final RingBuffer ring = new OneToOneRingBuffer(
                new UnsafeBuffer(ByteBuffer.allocateDirect(1024 + RingBufferDescriptor.TRAILER_LENGTH)));
        assertTrue(ring.write(1, buffer, offset, length));
        assertEquals(
                1,
                ring.read((type, message, index, count) ->
                        assertEquals(TEXT, message.getStringWithoutLengthAscii(index, count))));
    }

    @Test
    void shouldGiveVisitorsABufferThatAgronaReads() {
        final StoreKey<String> key = StoreKey.utf8("book");
        store.updateSelf(key, TEXT);
        assertTrue(store.read(
                store.nodeId(),
                key,
                (counter, nonce, version, buffer, offset, length) -> assertAgronaReads(buffer, offset, length)));
    }

    @Test
    void shouldGiveCodecsBuffersThatAgronaWraps() {
        final StoreKey<String> key = StoreKey.of("book", new ValueCodec<>() {
            @Override
            public int encodedLength(final String value) {
                return value.length();
            }

            @Override
            public void encode(final String value, final MutableDirectBuffer buffer, final int offset) {
                new UnsafeBuffer(buffer).putStringWithoutLengthAscii(offset, value);
            }

            @Override
            public String decode(final DirectBuffer buffer, final int offset, final int length) {
                return new UnsafeBuffer(buffer).getStringWithoutLengthAscii(offset, length);
            }
        });
        store.updateSelf(key, TEXT);
        assertEquals(Map.of(store.nodeId(), TEXT), store.values(key));
        assertEquals(TEXT, store.value(store.nodeId(), key).orElseThrow());
        assertEquals(TEXT, store.localNodeInfo(store.nodeId()).value(key).orElseThrow());
    }

    @Test
    void shouldAddressSlicesOnAndOffTheHeap() {
        for (final ByteBuffer memory : List.of(ByteBuffer.allocate(100), ByteBuffer.allocateDirect(100))) {
            final NioBuffer buffer = NioBuffer.allocate(0);
            buffer.wrap(memory.slice(3, 90), 5, 80);
            buffer.putBytes(7, BYTES);
            assertAgronaReads(buffer, 7, BYTES.length);
        }
    }
}
