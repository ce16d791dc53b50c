package io.gossip.memberlist.wire;

import java.util.List;
import java.util.zip.CRC32;

/**
 * Encodes and decodes UDP packets. Their layers, outermost first, are the {@link SwimEnvelope}, a checksum, compression, a compound
 * and the messages. All but the last are optional, and compression and compounds can be nested. Not thread-safe.
 */
public final class PacketCodec {
    /** Maximum number of messages in a packet. */
    public static final int MAX_MESSAGES = 255;

    /** Maximum decompressed length of a packet, summed over all nested layers. */
    private static final int MAX_CONTENT_LENGTH = 1 << 18;

    private static final int MAX_DEPTH = 4;
    private static final int CHECKSUM_LENGTH = 1 + Integer.BYTES;

    private final SwimEnvelope envelope;
    private final boolean compresses;
    private int contentLeft;

    /** Creates a codec. If {@code compresses} is set, a packet is compressed when that shortens it. */
    public PacketCodec(final SwimEnvelope envelope, final boolean compresses) {
        this.envelope = envelope;
        this.compresses = compresses;
    }

    /** Returns the space for messages in a packet of the given length. Each message needs {@link Short#BYTES} extra bytes. */
    public int room(final int length) {
        return length - envelope.packetOverhead() - CHECKSUM_LENGTH - 2;
    }

    /**
     * Encodes a packet.
     *
     * @param messages 1 to {@value #MAX_MESSAGES} messages from {@link MessageCodec}
     * @param checksum whether the receiver supports checksums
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

    /** Passes every readable message of an untrusted packet to the handler, and returns the verdict on the packet. */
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
        return dispatch(content.bytes(), from, content.end(), 0, handler) ? Verdict.ACCEPTED : Verdict.MALFORMED;
    }

    /** Returns whether the whole range was valid. */
    private boolean dispatch(
            final byte[] bytes, final int from, final int end, final int depth, final SwimMessageHandler handler) {
        if (from >= end || depth > MAX_DEPTH) {
            return false;
        }
        if (bytes[from] == MessageCodec.COMPOUND) {
            return dispatchParts(bytes, from, end, depth, handler);
        }
        if (bytes[from] == MessageCodec.COMPRESSED) {
            final byte[] content = Compression.decompressOrNull(bytes, from, end, contentLeft);
            if (content == null) {
                return false;
            }
            contentLeft -= content.length;
            return dispatch(content, 0, content.length, depth + 1, handler);
        }
        final SwimMessage message = MessageCodec.decodeOrNull(bytes, from, end);
        if (message == null) {
            return false;
        }
        handler.onMessage(message);
        return true;
    }

    private boolean dispatchParts(
            final byte[] bytes, final int from, final int end, final int depth, final SwimMessageHandler handler) {
        final int count = end - from < 2 ? 0 : bytes[from + 1] & 0xFF;
        int part = from + 2 + Short.BYTES * count;
        boolean understood = count > 0;
        int read = 0;
        for (; read < count && part < end; read++) {
            final int partEnd = part + (int) MsgPackReader.bigEndian(bytes, from + 2 + Short.BYTES * read, Short.BYTES);
            understood &= partEnd <= end && dispatch(bytes, part, partEnd, depth + 1, handler);
            part = partEnd;
        }
        return understood && read == count && part == end;
    }
}
