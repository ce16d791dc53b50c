package io.gossip.core.wire;

import io.gossip.spi.NioBuffer;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * CRC-32C (Castagnoli) of all that is behind the checksum in a packet; what is before it is compared with the only bytes that
 * may be there. One thread. Read in place; a duplicate
 * of the ByteBuffer, which keeps its position untouched, is kept for as long as packets come in the same two, so a
 * transport that reuses a buffer for each lane causes no allocation.
 */
final class PacketChecksum {
    private static final int BEHIND = PacketDescriptor.CRC_OFFSET + Integer.BYTES;

    private final CRC32C crc = new CRC32C();
    private ByteBuffer memory;
    private ByteBuffer window;
    private ByteBuffer otherMemory;
    private ByteBuffer otherWindow;

    /** @return checksum of the packet in {@code [offset, offset + length)}; length at least the header's */
    int of(final NioBuffer buffer, final int offset, final int length) {
        crc.reset();
        update(buffer, offset + BEHIND, length - BEHIND);
        return (int) crc.getValue();
    }

    private void update(final NioBuffer buffer, final int offset, final int length) {
        final int start = buffer.wrapAdjustment() + offset;
        if (buffer.byteArray() != null) {
            // Also for a ByteBuffer on the heap: the adjustment is then one into the array.
            crc.update(buffer.byteArray(), start, length);
        } else {
            crc.update(windowOf(buffer.byteBuffer()).limit(start + length).position(start));
        }
    }

    /** Lets go of the memory that the last packet was in. */
    void forget() {
        memory = null;
        window = null;
        otherMemory = null;
        otherWindow = null;
    }

    private ByteBuffer windowOf(final ByteBuffer source) {
        if (memory != source) {
            final ByteBuffer next = otherMemory == source ? otherWindow : source.duplicate();
            otherMemory = memory;
            otherWindow = window;
            memory = source;
            window = next;
        }
        return window.clear();
    }
}
