package io.gossip.transport.aeron.driver;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.nio.ByteOrder;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableRingBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Carries reordered frames of the best-effort stream from an embedded driver to their node. On such a stream, Aeron fills a gap with
 * padding at once, and discards the datagram when it arrives after all. Waiting for it would delay all packets behind each real loss, so
 * an overtaken datagram bypasses the image instead.
 *
 * <p>The driver's receiver adds frames, and the node's thread removes them.
 */
public final class OvertakenFrames {
    /** Holds several bursts of fragments. The queue starts empty, and drops frames when it is full. */
    static final int MAX_LENGTH = 256 << 10;

    /** Sessions that share a slot displace each other, and may then lose an overtaken datagram. */
    private static final int SLOTS = 1_024;

    private final int streamId;
    private final int maxFrameLength;
    private final int[] sessionIds = new int[SLOTS];
    /** The term id and the term offset of the latest datagram of each session. */
    private final long[] positions = new long[SLOTS];

    private final ExpandableRingBuffer queue = new ExpandableRingBuffer(0, MAX_LENGTH, false);
    private final ExpandableRingBuffer.MessageConsumer copier = this::copy;
    private final DataHeaderFlyweight removed = new DataHeaderFlyweight();
    private volatile boolean isEmpty = true;

    /**
     * Creates an empty queue.
     *
     * @param streamId the best-effort stream
     * @param maxPayloadLength frames with a longer payload are dropped
     */
    public OvertakenFrames(final int streamId, final int maxPayloadLength) {
        this.streamId = streamId;
        maxFrameLength = DataHeaderFlyweight.HEADER_LENGTH + maxPayloadLength;
        removed.wrap(new byte[maxFrameLength]);
    }

    /** Takes the frames of a datagram if a later one has arrived before it, and returns whether it did. */
    boolean tryDivert(final DataHeaderFlyweight header, final DirectBuffer datagram, final int length) {
        if (header.streamId() != streamId) {
            return false;
        }
        final int slot = header.sessionId() & (SLOTS - 1);
        final long position = ((long) header.termId() << Integer.SIZE) + header.termOffset();
        final long distance = positions[slot] - position;
        // Less than a term is ever in flight, so a greater distance means that the stored position is wrong.
        if (sessionIds[slot] != header.sessionId() || distance <= 0 || distance > 1L << Integer.SIZE) {
            sessionIds[slot] = header.sessionId();
            positions[slot] = position;
            return false;
        }
        addFrames(datagram, length);
        return true;
    }

    private synchronized void addFrames(final DirectBuffer datagram, final int length) {
        int offset = 0;
        while (length - offset >= DataHeaderFlyweight.HEADER_LENGTH) {
            final int frameLength = datagram.getInt(offset, ByteOrder.LITTLE_ENDIAN);
            if (frameLength < DataHeaderFlyweight.HEADER_LENGTH || frameLength > length - offset) {
                break;
            }
            final int type = datagram.getShort(FrameDescriptor.typeOffset(offset), ByteOrder.LITTLE_ENDIAN);
            if (type == HeaderFlyweight.HDR_TYPE_DATA && frameLength <= maxFrameLength) {
                queue.append(datagram, offset, frameLength);
            }
            offset += BitUtil.align(frameLength, FrameDescriptor.FRAME_ALIGNMENT);
        }
        isEmpty = queue.isEmpty();
    }

    /** {@return whether no frame waits} */
    public boolean isEmpty() {
        return isEmpty;
    }

    /** {@return the oldest frame with its header, which is valid until the next call} The queue must not be empty. */
    public synchronized DataHeaderFlyweight remove() {
        queue.consume(copier, 1);
        isEmpty = queue.isEmpty();
        return removed;
    }

    private boolean copy(final MutableDirectBuffer buffer, final int offset, final int length, final int headOffset) {
        removed.putBytes(0, buffer, offset, length);
        return true;
    }
}
