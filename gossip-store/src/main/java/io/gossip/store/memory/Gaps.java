package io.gossip.store.memory;

import static io.gossip.store.memory.BlockDescriptor.FREE;
import static io.gossip.store.memory.BlockDescriptor.LAST;
import static io.gossip.store.memory.BlockDescriptor.PREVIOUS_SIZE_OFFSET;
import static io.gossip.store.memory.BlockDescriptor.SIZE_MASK;
import static io.gossip.store.memory.BlockDescriptor.SIZE_OFFSET;

import java.util.Arrays;

/**
 * The memory that would be available if some blocks were freed. A gap is a run of such blocks and their free neighbours in a shared segment.
 *
 * @param length bytes in the gaps that are long enough
 * @param usedLength the part of {@code length} that the blocks occupy now
 * @param dedicatedLength bytes of the blocks that have their own segment
 */
record Gaps(long length, long usedLength, long dedicatedLength) {
    /**
     * Measures the gaps without freeing anything. For the allocating thread.
     *
     * @param addresses of blocks in direct memory, in ascending order
     * @param size of the block that a gap must hold
     */
    static Gaps measure(final Segments segments, final long[] addresses, final int size) {
        long length = 0;
        long usedLength = 0;
        long dedicatedLength = 0;
        boolean isLongEnough = false;
        long end = Memory.NONE;
        for (final long address : addresses) {
            final Segment segment = segments.find(address);
            if (segment.isDedicated()) {
                dedicatedLength += segment.capacity();
                continue;
            }
            final long block = Segments.block(address);
            if (block >= end) {
                end = end(segments, block, addresses);
                final int gap = (int) (end - start(segments, block));
                isLongEnough = FreeBlocks.serves(gap, size);
                length += isLongEnough ? gap : 0;
            }
            usedLength += isLongEnough ? header(segments, block) & SIZE_MASK : 0;
        }
        return new Gaps(length, usedLength, dedicatedLength);
    }

    /** Returns the free block directly before a block, or else that block. */
    private static long start(final Segments segments, final long block) {
        final long previous = block - segments.of(block).getInt(Segments.offset(block) + PREVIOUS_SIZE_OFFSET);
        return (header(segments, previous) & FREE) != 0 ? previous : block;
    }

    /** Returns the end of the consecutive blocks that are free or have one of the addresses. */
    private static long end(final Segments segments, final long first, final long[] addresses) {
        long block = first;
        int header;
        do {
            header = header(segments, block);
            if ((header & FREE) == 0 && Arrays.binarySearch(addresses, Segments.address(block)) < 0) {
                break;
            }
            block += header & SIZE_MASK;
        } while ((header & LAST) == 0);
        return block;
    }

    private static int header(final Segments segments, final long block) {
        return segments.of(block).getInt(Segments.offset(block) + SIZE_OFFSET);
    }
}
