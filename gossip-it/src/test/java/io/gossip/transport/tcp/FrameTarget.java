package io.gossip.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.core.net.frame.FrameReader;
import io.gossip.core.net.frame.FrameVerdict;
import io.gossip.core.net.queue.MemoryBudget;
import io.gossip.fuzz.FuzzTarget;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The bytes of an incoming connection of the TCP transport. The result must not depend on the pieces in which they arrive, a greeting must
 * encode to the bytes that it was read from, and memory must follow the bytes received and not the lengths announced.
 */
public final class FrameTarget implements FuzzTarget {
    private static final int MAX_LENGTH = 64 << 20;
    private static final int MIN_BUFFER_LENGTH = 512;

    @Override
    public void read(final byte[] input) {
        assertEquals(decode(input, Math.max(1, input.length)), decode(input, 1 + input.length % 7));
    }

    /** Returns the greeting, the content of each frame, and the verdict on the rest. */
    private static List<Object> decode(final byte[] input, final int pieceLength) {
        final MemoryBudget memory = new MemoryBudget(Long.MAX_VALUE);
        final FrameReader reader = new FrameReader(memory, MAX_LENGTH, Greeting.PREAMBLE);
        final List<Object> results = new ArrayList<>();
        for (int offset = 0;
                offset < input.length && reader.verdict() == FrameVerdict.INCOMPLETE;
                offset += pieceLength) {
            assertTrue(reader.tryAdd(ByteBuffer.wrap(input, offset, Math.min(pieceLength, input.length - offset))));
            assertTrue(
                    memory.used() <= MIN_BUFFER_LENGTH + 2L * (offset + pieceLength),
                    "memory exceeds the bytes received");
            while (reader.verdict() == FrameVerdict.COMPLETE) {
                results.add(results.isEmpty() ? greeting(reader, input) : content(reader));
                reader.removeFrame();
            }
        }
        results.add(reader.verdict());
        reader.release();
        assertEquals(0, memory.used());
        return results;
    }

    private static String greeting(final FrameReader reader, final byte[] input) {
        final Greeting greeting = Greeting.decodeOrNull(reader.buffer(), reader.offset(), reader.length());
        if (greeting != null) {
            final byte[] encoded = greeting.encode();
            assertArrayEquals(Arrays.copyOf(input, encoded.length), encoded);
        }
        return String.valueOf(greeting);
    }

    private static ByteBuffer content(final FrameReader reader) {
        final byte[] bytes = new byte[reader.length()];
        reader.buffer().getBytes(reader.offset(), bytes);
        return ByteBuffer.wrap(bytes);
    }

    /** Returns a greeting of each kind and form of address, followed by a heartbeat and a packet. */
    public static List<byte[]> samples() {
        final List<byte[]> samples = new ArrayList<>();
        for (final Greeting.Kind kind : Greeting.Kind.values()) {
            for (final String host : List.of("10.0.0.1", "fe80::1%eth0", "db-0.db.example")) {
                final byte[] greeting = new Greeting(kind, new NodeAddress(host, 7_946)).encode();
                final byte[] packet = {0, 1, 2, 3};
                samples.add(ByteBuffer.allocate(greeting.length + 2 * Integer.BYTES + packet.length)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .put(greeting)
                        .putInt(0)
                        .putInt(packet.length)
                        .put(packet)
                        .array());
            }
        }
        return samples;
    }
}
