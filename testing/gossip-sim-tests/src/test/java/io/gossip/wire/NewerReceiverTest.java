package io.gossip.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.wire.PacketDescriptor;
import io.gossip.wire.next.MessageHeaderEncoder;
import io.gossip.wire.next.PingDecoder;
import io.gossip.wire.next.RumorIdsEncoder;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node of this release talks to one of a later: the decoder of that build reads our packets, and its own. */
@Tag("long")
class NewerReceiverTest {
    private static final int FIRST_MESSAGE = PacketDescriptor.HEADER_LENGTH + PacketDescriptor.FRAME_LENGTH_LENGTH;
    private static final int VERSION_OFFSET = MessageHeaderEncoder.versionEncodingOffset();
    private static final int BODY_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH;

    @SuppressWarnings("unchecked")
    private final Function<byte[], RenderedMessages> next =
            new NextBuild(PacketReader.class).create(Function.class, PacketReader.class);

    private final byte[] present = new PacketMix(1).ofAllKinds();
    private final RenderedMessages expected = new PacketReader().apply(present);

    @Test
    void shouldReadEachKindAndFindNullInTheAppendedFields() {
        assertEquals(expected, without(PingDecoder.extraNullValue(), next.apply(present)));
    }

    @Test
    void shouldFindWhatANewerSenderHasInThem() {
        final byte[] newer = NextSchemaTranscoder.transcode(present);

        assertEquals(
                expected.messages(),
                without(NextSchemaTranscoder.EXTRA, next.apply(newer)).messages());
    }

    /** Otherwise its codecs would read what is behind the block, and behind the packet. */
    @Test
    void shouldRefuseABlockWithoutTheFieldsOfTheVersionThatItStates() {
        for (int kind = 1; kind <= PacketMix.KINDS; kind++) {
            final byte[] packet = new PacketMix(1).ofKind(kind);
            packet[FIRST_MESSAGE + VERSION_OFFSET] = MessageHeaderEncoder.SCHEMA_VERSION;

            final RenderedMessages seen = next.apply(NextSchemaTranscoder.withChecksum(packet));

            assertEquals("MALFORMED", seen.verdict(), "template " + kind);
        }
    }

    @Test
    void shouldRefuseElementsWithoutTheFieldsOfTheVersionThatTheMessageStates() {
        final byte[] packet = NextSchemaTranscoder.transcode(new PacketMix(1).ofKind(RumorIdsEncoder.TEMPLATE_ID));
        final int group =
                FIRST_MESSAGE + NextSchemaTranscoder.NOVELTY_LENGTH + BODY_OFFSET + RumorIdsEncoder.BLOCK_LENGTH;
        assertEquals(RumorIdsEncoder.IdsEncoder.sbeBlockLength(), packet[group]);
        packet[group] -= Integer.BYTES;

        assertEquals(
                "MALFORMED",
                next.apply(NextSchemaTranscoder.withChecksum(packet)).verdict());
    }

    /** Where the appended fields have that value, they are taken out of the text. */
    private static RenderedMessages without(final long extra, final RenderedMessages seen) {
        return new RenderedMessages(
                seen.verdict(),
                seen.messages().stream()
                        .map(message -> message.replace("|extra=" + extra, "").replace("extra=" + extra + "|", ""))
                        .toList(),
                seen.unknownTemplates());
    }
}
