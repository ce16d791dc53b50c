package io.gossip.transport.aeron.message;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The layout of the control records with which two transports agree on a wide publication and switch to it. Numbers are little endian.
 *
 * <pre>
 *   0      1            5                        13
 *  +------+------------+------------------------+
 *  | kind | session id |        position        |
 *  +------+------------+------------------------+
 * </pre>
 *
 * A barrier is a piece of its own on the reliable stream. The other kinds use the best-effort stream: the record is the payload of a
 * WHOLE piece, which is in turn the payload of a NEXT piece. Releases without wide publications silently ignore such a piece.
 */
public final class ControlDescriptor {
    /** The length of a record. */
    public static final int LENGTH = 13;

    /** The following pieces must wait until the image of the session has been read up to the position. */
    public static final byte BARRIER = 0x54;

    /** Asks for the lease of a wide publication with the session id, or for its renewal. The position is unused. */
    public static final byte REQUEST = 0x55;

    /** Grants or renews a lease. The position is how far the receiver has read, or {@link #NO_IMAGE}. */
    public static final byte GRANT = 0x56;

    /** Reports that the receiver has just read up to the position. The sender measures the link with it. */
    public static final byte PROGRESS = 0x57;

    /** The position of a session of which the receiver has no image. */
    public static final long NO_IMAGE = -1;

    private static final int SESSION_ID_OFFSET = 1;
    private static final int POSITION_OFFSET = 5;

    private ControlDescriptor() {}

    /** Writes a record. */
    public static void put(
            final MutableDirectBuffer buffer,
            final int offset,
            final byte kind,
            final int sessionId,
            final long position) {
        buffer.putByte(offset, kind);
        buffer.putInt(offset + SESSION_ID_OFFSET, sessionId, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(offset + POSITION_OFFSET, position, ByteOrder.LITTLE_ENDIAN);
    }

    /** {@return the kind of the record at the offset} */
    public static byte kind(final DirectBuffer buffer, final int offset) {
        return buffer.getByte(offset);
    }

    /** {@return the session id of the record at the offset} */
    public static int sessionId(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + SESSION_ID_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** {@return the position of the record at the offset} */
    public static long position(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + POSITION_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }
}
