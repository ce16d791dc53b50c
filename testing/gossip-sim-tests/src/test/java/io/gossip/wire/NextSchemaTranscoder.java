package io.gossip.wire;

import io.gossip.core.wire.PacketDescriptor;
import io.gossip.core.wire.sbe.ChunkEncoder;
import io.gossip.core.wire.sbe.DigestEncoder;
import io.gossip.core.wire.sbe.RumorIdsEncoder;
import io.gossip.core.wire.sbe.SketchEncoder;
import io.gossip.core.wire.sbe.TakenEncoder;
import io.gossip.spi.NioBuffer;
import io.gossip.wire.next.MessageHeaderEncoder;
import io.gossip.wire.next.NoveltyEncoder;
import java.io.ByteArrayOutputStream;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;

/**
 * Turns packets into what a node with {@code gossip-next.xml} would have sent in their place. Works on the bytes alone, so
 * that it does not share a mistake with the codecs. Stateless; any thread.
 */
public final class NextSchemaTranscoder {
    /** Bytes by which a packet grows with {@link #addNovelty}. */
    public static final int NOVELTY_LENGTH = 25;

    /** What an appended field holds. */
    static final int EXTRA = 0x5A5A_5A5A;

    private static final ByteOrder ORDER = PacketDescriptor.BYTE_ORDER;
    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int DIMENSIONS_LENGTH = 4;

    private NextSchemaTranscoder() {}

    /**
     * @param packet of the present encoder
     * @return the newer packet: each block has its appended field, the schema version is the next one, and a message of an unknown
     *     template stands before the others
     */
    static byte[] transcode(final byte[] packet) {
        final NioBuffer buffer = NioBuffer.wrapping(packet);
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        copy(buffer, 0, PacketDescriptor.HEADER_LENGTH, out);
        int index = PacketDescriptor.HEADER_LENGTH;
        while (index < packet.length) {
            final int start = index + PacketDescriptor.FRAME_LENGTH_LENGTH;
            final int end = start + buffer.getInt(index, ORDER);
            final byte[] message = message(buffer, start, end);
            putInt(out, message.length);
            out.writeBytes(message);
            index = end;
        }
        return addNovelty(NioBuffer.wrapping(out.toByteArray()), 0, out.size());
    }

    /**
     * @param buffer holds a whole packet
     * @param offset where it begins
     * @param length its bytes
     * @return the packet with a message of an unknown template before the others
     */
    public static byte[] addNovelty(final DirectBuffer buffer, final int offset, final int length) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream(length + NOVELTY_LENGTH);
        copy(buffer, offset, PacketDescriptor.HEADER_LENGTH, out);
        out.writeBytes(novelty());
        copy(buffer, offset + PacketDescriptor.HEADER_LENGTH, length - PacketDescriptor.HEADER_LENGTH, out);
        return withChecksum(out.toByteArray());
    }

    private static byte[] message(final DirectBuffer buffer, final int start, final int end) {
        final int blockLength = shortAt(buffer, start);
        final int templateId = shortAt(buffer, start + 2);
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        putShort(out, blockLength + Integer.BYTES);
        putShort(out, templateId);
        putShort(out, shortAt(buffer, start + 4));
        putShort(out, MessageHeaderEncoder.SCHEMA_VERSION);
        copy(buffer, start + HEADER_LENGTH, blockLength, out);
        putInt(out, EXTRA);
        int rest = start + HEADER_LENGTH + blockLength;
        for (int group = 0; group < groupsOf(templateId); group++) {
            rest = group(buffer, rest, templateId == ChunkEncoder.TEMPLATE_ID, out);
        }
        copy(buffer, rest, end - rest, out);
        return out.toByteArray();
    }

    private static int groupsOf(final int templateId) {
        return switch (templateId) {
            case DigestEncoder.TEMPLATE_ID -> 2;
            case ChunkEncoder.TEMPLATE_ID,
                    RumorIdsEncoder.TEMPLATE_ID,
                    SketchEncoder.TEMPLATE_ID,
                    TakenEncoder.TEMPLATE_ID -> 1;
            default -> 0;
        };
    }

    /** @return behind the group */
    private static int group(
            final DirectBuffer buffer, final int index, final boolean hasKeyAndValue, final ByteArrayOutputStream out) {
        final int blockLength = shortAt(buffer, index);
        final int count = shortAt(buffer, index + 2);
        putShort(out, blockLength + Integer.BYTES);
        putShort(out, count);
        int element = index + DIMENSIONS_LENGTH;
        for (int i = 0; i < count; i++) {
            copy(buffer, element, blockLength, out);
            putInt(out, EXTRA);
            element += blockLength;
            if (hasKeyAndValue) {
                final int keyLength = Short.BYTES + shortAt(buffer, element);
                final int length = keyLength + Integer.BYTES + buffer.getInt(element + keyLength, ORDER);
                copy(buffer, element, length, out);
                element += length;
            }
        }
        return element;
    }

    private static byte[] novelty() {
        final NioBuffer buffer = NioBuffer.allocate(NOVELTY_LENGTH);
        final byte[] text = "new".getBytes(StandardCharsets.UTF_8);
        final NoveltyEncoder novelty = new NoveltyEncoder()
                .wrapAndApplyHeader(buffer, PacketDescriptor.FRAME_LENGTH_LENGTH, new MessageHeaderEncoder())
                .number(1)
                .putText(text, 0, text.length);
        buffer.putInt(0, novelty.limit() - PacketDescriptor.FRAME_LENGTH_LENGTH, ORDER);
        final byte[] frame = new byte[novelty.limit()];
        buffer.getBytes(0, frame);
        return frame;
    }

    static byte[] withChecksum(final byte[] packet) {
        final NioBuffer buffer = NioBuffer.wrapping(packet);
        final CRC32C crc = new CRC32C();
        crc.update(packet, PacketDescriptor.CLUSTER_HASH_OFFSET, packet.length - PacketDescriptor.CLUSTER_HASH_OFFSET);
        buffer.putInt(PacketDescriptor.CRC_OFFSET, (int) crc.getValue(), ORDER);
        return packet;
    }

    private static int shortAt(final DirectBuffer buffer, final int index) {
        return buffer.getShort(index, ORDER) & 0xFFFF;
    }

    private static void copy(
            final DirectBuffer buffer, final int index, final int length, final ByteArrayOutputStream out) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(index, bytes);
        out.writeBytes(bytes);
    }

    private static void putShort(final ByteArrayOutputStream out, final int value) {
        out.write(value);
        out.write(value >>> 8);
    }

    private static void putInt(final ByteArrayOutputStream out, final int value) {
        putShort(out, value);
        putShort(out, value >>> 16);
    }
}
