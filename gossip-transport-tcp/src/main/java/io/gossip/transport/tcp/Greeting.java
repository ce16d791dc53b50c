package io.gossip.transport.tcp;

import io.gossip.NodeAddress;
import io.gossip.core.net.frame.FrameDescriptor;
import io.gossip.core.net.tcp.Handshake;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;

/**
 * The first frame of a connection. It follows the preamble, and the far side answers with the preamble alone. Numbers are little endian.
 *
 * <pre>
 *   'g' 'o' 's' 's' 'i' 'p' 1 1    the preamble: its last bytes name this transport and the version
 *   u32 length                     of the following fields
 *   u8  kind                       0 watch or connect probe, 1 best-effort lane, 2 reliable lane
 *   u16 port                       of the advertised address, from 1
 *   host                           of the advertised address, in UTF-8
 * </pre>
 *
 * @param kind what the connection carries
 * @param sender the address that the sender states as its own, which is not authenticated
 */
record Greeting(Kind kind, NodeAddress sender) {
    static final long PREAMBLE = 0x01_01_70_69_73_73_6f_67L;

    private static final int HOST_OFFSET = Byte.BYTES + Short.BYTES;
    static final int MAX_LENGTH = HOST_OFFSET + NodeAddress.MAX_HOST_LENGTH;

    /** The purpose of a connection. */
    enum Kind {
        WATCH(0),
        PACKETS(1),
        MESSAGES(2);

        private final byte code;

        Kind(final int code) {
            this.code = (byte) code;
        }
    }

    /** Returns the greeting in a frame, or null if the frame is malformed. */
    static Greeting decodeOrNull(final DirectBuffer buffer, final int offset, final int length) {
        if (length <= HOST_OFFSET || length > MAX_LENGTH) {
            return null;
        }
        final int port = Short.toUnsignedInt(buffer.getShort(offset + Byte.BYTES, ByteOrder.LITTLE_ENDIAN));
        final byte[] host = new byte[length - HOST_OFFSET];
        buffer.getBytes(offset + HOST_OFFSET, host);
        final NodeAddress sender = port == 0 ? null : NodeAddress.fromUtf8OrNull(host, port);
        for (final Kind kind : Kind.values()) {
            if (sender != null && kind.code == buffer.getByte(offset)) {
                return new Greeting(kind, sender);
            }
        }
        return null;
    }

    /** Returns the preamble and the frame. */
    byte[] encode() {
        final byte[] host = sender.host().getBytes(StandardCharsets.UTF_8);
        final int length = HOST_OFFSET + host.length;
        return ByteBuffer.allocate(FrameDescriptor.PREAMBLE_LENGTH + FrameDescriptor.HEADER_LENGTH + length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(PREAMBLE)
                .putInt(length)
                .put(kind.code)
                .putShort((short) sender.port())
                .put(host)
                .array();
    }

    Handshake newHandshake() {
        return new Handshake(encode(), PREAMBLE);
    }
}
