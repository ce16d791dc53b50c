package io.gossip.core.net.frame;

import java.nio.ByteBuffer;

/**
 * Layout of a connection of the reliable lane. It carries messages one way, from the side that opened it:
 *
 * <pre>
 *   0                   1                   2                   3
 *   0 1 2 3 4 5 6 7 8 9 0 1 2 3 4 5 6 7 8 9 0 1 2 3 4 5 6 7 8 9 0 1
 *  +---------------------------------------------------------------+
 *  |        'g'    |      'o'      |      's'      |      's'      |  once, when it opens
 *  |        'i'    |      'p'      |       0       |   version 1   |
 *  +---------------------------------------------------------------+
 *  |                 length of the message, u32 little endian      |  for each message
 *  +---------------------------------------------------------------+
 *  |                        the message ...                        |
 * </pre>
 */
public final class FrameDescriptor {
    /** Bytes before the first frame. */
    public static final int PREAMBLE_LENGTH = 8;

    /** Bytes before each message. */
    public static final int HEADER_LENGTH = 4;

    /** The preamble drawn above, which is that of the UDP transport, in little endian. */
    public static final long PREAMBLE = 0x01_00_70_69_73_73_6f_67L;

    private FrameDescriptor() {}

    /** @return the same buffer, with the preamble added: all that a connection has on it which carries no messages */
    public static ByteBuffer putPreamble(final ByteBuffer target) {
        return putPreamble(target, PREAMBLE);
    }

    /** @return the same buffer, with another preamble added */
    public static ByteBuffer putPreamble(final ByteBuffer target, final long preamble) {
        for (int i = 0; i < PREAMBLE_LENGTH; i++) {
            target.put(preambleByte(preamble, i));
        }
        return target;
    }

    /** @return the byte at that place of a preamble */
    public static byte preambleByte(final long preamble, final int index) {
        return (byte) (preamble >>> index * Byte.SIZE);
    }
}
