package io.gossip.memberlist.wire;

import java.util.List;
import java.util.zip.CRC32;

/**
 * Packets, from the outside to the inside: the {@link SwimEnvelope}, a checksum, compression, a compound, messages. All but the last
 * are optional, and a compressed message may hold a compound whose parts are like packets again. One thread.
 */
public final class PacketCodec {
    /** Most messages of one packet. */
    public static final int MAX_MESSAGES = 255;

    /** All that one packet may hold once it is decompressed, however its layers are put together. */
    private static final int MAX_CONTENT_LENGTH = 1 << 18;

    private static final int MAX_DEPTH = 4;
    private static final int CHECKSUM_LENGTH = 1 + Integer.BYTES;

    private final SwimEnvelope envelope;
    private final boolean compresses;
    private int contentLeft;

    /** @param compresses whether packets that get shorter by that are sent compressed */
    public PacketCodec(final SwimEnvelope envelope, final boolean compresses) {
        this.envelope = envelope;
        this.compresses = compresses;
    }

    /**
     * @param length most bytes of a packet
     * @return how many are left for messages, each of which costs {@link Short#BYTES} more than its length
     */
    public int room(final int length) {
        return length - envelope.packetOverhead() - CHECKSUM_LENGTH - 2;
    }

    /**
     * @param messages 1 to {@value #MAX_MESSAGES}, as {@link MessageCodec} makes them
     * @param checksum whether the receiver knows checksums
     */
    public byte[] encode(final List<byte[]> messages, final boolean checksum) {
        byte[] content = messages.size() == 1 ? messages.get(0) : compound(messages);
        if (compresses) {
            final byte[] compressed = Compression.compress(content);
            content = compressed.length < content.length ? compressed : content;
        }
        return envelope.sealPacket(checksum ? checksummed(content) : content);
    }

    static byte[] compound(final List<byte[]> messages) {
        final MsgPackWriter out =
                new MsgPackWriter().type(MessageCodec.COMPOUND).type(messages.size());
        for (final byte[] message : messages) {
            out.type(message.length >>> Byte.SIZE).type(message.length);
        }
        messages.forEach(out::append);
        return out.toArray();
    }

    static byte[] checksummed(final byte[] content) {
        final int sum = checksum(content, 0, content.length);
        final MsgPackWriter out = new MsgPackWriter().type(MessageCodec.CHECKSUM);
        for (int shift = Integer.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            out.type(sum >>> shift);
        }
        return out.append(content).toArray();
    }

    private static int checksum(final byte[] bytes, final int from, final int end) {
        final CRC32 sum = new CRC32();
        sum.update(bytes, from, end - from);
        return (int) sum.getValue();
    }

    /**
     * Hands on all messages of a packet that can be read.
     *
     * @param bytes anything
     * @param length how many of them
     * @return what became of it
     */
    public Verdict decode(final byte[] bytes, final int length, final SwimMessageHandler handler) {
        final SwimEnvelope.Content content = envelope.openPacket(bytes, length);
        if (content.verdict() != Verdict.ACCEPTED) {
            return content.verdict();
        }
        int from = content.from();
        if (content.end() - from > CHECKSUM_LENGTH && content.bytes()[from] == MessageCodec.CHECKSUM) {
            from += CHECKSUM_LENGTH;
            final long sum = MsgPackReader.bigEndian(content.bytes(), from - Integer.BYTES, Integer.BYTES);
            if ((int) sum != checksum(content.bytes(), from, content.end())) {
                return Verdict.WRONG_CHECKSUM;
            }
        }
        contentLeft = MAX_CONTENT_LENGTH;
        return handOn(content.bytes(), from, content.end(), 0, handler) ? Verdict.ACCEPTED : Verdict.MALFORMED;
    }

    /** @return whether all of it was understood */
    private boolean handOn(
            final byte[] bytes, final int from, final int end, final int depth, final SwimMessageHandler handler) {
        if (from >= end || depth > MAX_DEPTH) {
            return false;
        }
        if (bytes[from] == MessageCodec.COMPOUND) {
            return handOnParts(bytes, from, end, depth, handler);
        }
        if (bytes[from] == MessageCodec.COMPRESSED) {
            final byte[] content = Compression.decompressOrNull(bytes, from, end, contentLeft);
            if (content == null) {
                return false;
            }
            contentLeft -= content.length;
            return handOn(content, 0, content.length, depth + 1, handler);
        }
        final SwimMessage message = MessageCodec.decodeOrNull(bytes, from, end);
        if (message == null) {
            return false;
        }
        handler.onMessage(message);
        return true;
    }

    private boolean handOnParts(
            final byte[] bytes, final int from, final int end, final int depth, final SwimMessageHandler handler) {
        final int count = end - from < 2 ? 0 : bytes[from + 1] & 0xFF;
        int part = from + 2 + Short.BYTES * count;
        boolean understood = count > 0;
        int read = 0;
        for (; read < count && part < end; read++) {
            final int partEnd = part + (int) MsgPackReader.bigEndian(bytes, from + 2 + Short.BYTES * read, Short.BYTES);
            understood &= partEnd <= end && handOn(bytes, part, partEnd, depth + 1, handler);
            part = partEnd;
        }
        return understood && read == count && part == end;
    }
}
