package io.gossip.core.net.frame;

import io.gossip.core.net.queue.ByteQueue;
import io.gossip.core.net.queue.MemoryBudget;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * Cuts the bytes of one incoming connection into messages. Trusts nothing: a stranger is told by the first byte that is
 * wrong, a length is checked before anything is done with it, and memory grows with the bytes that came, never by the
 * length that was announced. One thread.
 */
public final class FrameReader {
    private final ByteQueue queue;
    private final int maxLength;
    private final long preamble;
    private int preambleSeen;

    /**
     * @param budget what its memory is taken from
     * @param maxLength longest message
     */
    public FrameReader(final MemoryBudget budget, final int maxLength) {
        this(budget, maxLength, FrameDescriptor.PREAMBLE);
    }

    /** Creates a reader that expects another preamble, given in little endian. */
    public FrameReader(final MemoryBudget budget, final int maxLength, final long preamble) {
        this.queue = new ByteQueue(budget);
        this.maxLength = maxLength;
        this.preamble = preamble;
    }

    /** Returns a reader for a connection whose preamble has been read. */
    public static FrameReader afterPreamble(final MemoryBudget budget, final int maxLength) {
        final FrameReader reader = new FrameReader(budget, maxLength);
        reader.preambleSeen = FrameDescriptor.PREAMBLE_LENGTH;
        return reader;
    }

    /** @return false when there is no memory for all that remains in the source; then nothing was taken */
    public boolean tryAdd(final ByteBuffer source) {
        if (!queue.tryReserve(source.remaining())) {
            return false;
        }
        queue.add(source);
        return true;
    }

    /** @return what is there; after STRANGER and TOO_LONG nothing further makes sense */
    public FrameVerdict verdict() {
        while (preambleSeen < FrameDescriptor.PREAMBLE_LENGTH && !queue.isEmpty()) {
            if (queue.buffer().getByte(queue.head()) != FrameDescriptor.preambleByte(preamble, preambleSeen)) {
                return FrameVerdict.STRANGER;
            }
            preambleSeen++;
            queue.remove(1);
        }
        if (queue.length() < FrameDescriptor.HEADER_LENGTH) {
            return FrameVerdict.INCOMPLETE;
        }
        final int length = length();
        // Above the largest int it reads as negative.
        if (length < 0 || length > maxLength) {
            return FrameVerdict.TOO_LONG;
        }
        return length <= queue.length() - FrameDescriptor.HEADER_LENGTH
                ? FrameVerdict.COMPLETE
                : FrameVerdict.INCOMPLETE;
    }

    /** @return whether a message has begun, or the first one is still to come */
    public boolean isWithinFrame() {
        return !queue.isEmpty() || preambleSeen < FrameDescriptor.PREAMBLE_LENGTH;
    }

    /** Returns the number of bytes that it holds, including headers. */
    public int bufferedLength() {
        return queue.length();
    }

    /** Returns whether the whole preamble has arrived. */
    public boolean hasPreamble() {
        return preambleSeen == FrameDescriptor.PREAMBLE_LENGTH;
    }

    /** @return holds the complete message */
    public DirectBuffer buffer() {
        return queue.buffer();
    }

    /** @return where the complete message begins */
    public int offset() {
        return queue.head() + FrameDescriptor.HEADER_LENGTH;
    }

    /** @return bytes of the message, once its header has arrived */
    public int length() {
        return queue.buffer().getInt(queue.head(), ByteOrder.LITTLE_ENDIAN);
    }

    /** Drops the complete message. */
    public void removeFrame() {
        queue.remove(FrameDescriptor.HEADER_LENGTH + length());
    }

    /** Gives all memory back. */
    public void release() {
        queue.release();
    }
}
