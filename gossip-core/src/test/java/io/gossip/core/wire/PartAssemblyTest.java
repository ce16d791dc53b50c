package io.gossip.core.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gossip.core.wire.sbe.MessageHeaderDecoder;
import io.gossip.core.wire.sbe.PartDecoder;
import io.gossip.spi.NioBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class PartAssemblyTest {
    private static final long SENDER = 7;

    private final PartAssembly assembly = new PartAssembly();
    private final PacketEncoder encoder = new PacketEncoder(1, 2, 2_000);
    private final PartDecoder decoder = new PartDecoder();

    /** @return the whole as text, null while it is none */
    private String add(final long sender, final int number, final int index, final int count, final byte[] piece) {
        encoder.begin(2_000).tryPart(number, index, count, NioBuffer.wrapping(piece), 0, piece.length);
        final int body = PacketDescriptor.HEADER_LENGTH
                + PacketDescriptor.FRAME_LENGTH_LENGTH
                + MessageHeaderDecoder.ENCODED_LENGTH;
        decoder.wrap(encoder.buffer(), body, PartDecoder.BLOCK_LENGTH, PartDecoder.SCHEMA_VERSION);
        final NioBuffer whole = assembly.addOrNull(sender, decoder, 0);
        if (whole == null) {
            return null;
        }
        final byte[] bytes = new byte[whole.capacity()];
        whole.getBytes(0, bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private String add(final long sender, final int number, final int index, final int count, final String piece) {
        return add(sender, number, index, count, Samples.utf8(piece));
    }

    @Test
    void shouldGiveTheWholeWhenTheLastPartComesWhateverTheOrder() {
        assertNull(add(SENDER, 1, 2, 3, "c"));
        assertNull(add(SENDER, 1, 0, 3, "a"));
        assertNull(add(SENDER, 1, 0, 3, "twice"));
        assertEquals("abc", add(SENDER, 1, 1, 3, "b"));
        // Nothing is left of it.
        assertNull(add(SENDER, 1, 1, 3, "b"));
        assertEquals("alone", add(SENDER, 2, 0, 1, "alone"));
    }

    @Test
    void shouldStartOverWhenTheSenderDoes() {
        assertNull(add(SENDER, 1, 0, 2, "old"));
        assertNull(add(SENDER, 2, 1, 2, "b"));
        assertEquals("ab", add(SENDER, 2, 0, 2, "a"));
        assertNull(add(SENDER, 3, 0, 2, "a"));
        assertNull(add(SENDER, 3, 1, 3, "another count"));
    }

    @Test
    void shouldCompleteBothPacketsOfASenderWhenTheirFragmentsAreInterleaved() {
        assertNull(add(SENDER, 1, 0, 2, "a"));
        assertNull(add(SENDER, 2, 0, 2, "c"));
        assertEquals("ab", add(SENDER, 1, 1, 2, "b"));
        assertEquals("cd", add(SENDER, 2, 1, 2, "d"));
    }

    @Test
    void shouldKeepTheLatestPacketOfEachOfEightSenders() {
        for (int sender = 1; sender <= 8; sender++) {
            for (int number = 1; number <= sender; number++) {
                assertNull(add(sender, number, 0, 2, "a"));
            }
        }
        for (int sender = 1; sender <= 8; sender++) {
            assertEquals("ab", add(sender, sender, 1, 2, "b"));
        }
    }

    @Test
    void shouldKeepApartWhatSendersSendAndForgetTheFirstOfNine() {
        for (int sender = 1; sender <= 9; sender++) {
            assertNull(add(sender, 1, 0, 2, "from " + sender));
        }
        assertNull(add(1, 1, 1, 2, "!"));
        assertEquals("from 9!", add(9, 1, 1, 2, "!"));
    }

    @Test
    void shouldRefuseMoreAndLongerPartsThanAnybodySends() {
        assertNull(add(SENDER, 1, 0, PartAssembly.MAX_PARTS + 1, "a"));
        assertNull(add(SENDER, 1, 0, 1, new byte[PartAssembly.PART_LENGTH + 1]));
        assertNotNull(add(SENDER, 1, 0, 1, new byte[PartAssembly.PART_LENGTH]));
    }

    @Test
    void shouldShowNothingOfAnEarlierPacketWhenItsMemoryIsReused() {
        assertNull(add(SENDER, 1, 0, 2, "a long first part"));
        assertEquals("another long packet", add(SENDER + 1, 1, 0, 1, "another long packet"));
        assertEquals("b", add(SENDER + 1, 2, 0, 1, "b"));
        assertEquals("a long first part!", add(SENDER, 1, 1, 2, "!"));
    }

    @Test
    void shouldDropWhatWaitsInVain() {
        assertNull(add(SENDER, 1, 0, 2, "a"));
        assembly.dropStale(10_000_000_000L);
        assertNull(add(SENDER + 1, 1, 0, 2, "a"));
        assembly.dropStale(10_000_000_001L);
        assertNull(add(SENDER, 1, 1, 2, "b"));
    }
}
