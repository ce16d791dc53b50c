package io.gossip.store.memory;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The page table, which maps addresses to segments. One thread changes it, and any thread looks addresses up.
 *
 * <p>An address has 32 bits: the page, then the offset in units of {@value BlockDescriptor#ALIGNMENT} bytes. Each segment
 * has one page. Only a dedicated segment is longer than a page, and its single block starts at offset 0. Page 0 does not
 * exist, so 0 is no address. Inside this package a block is its page in the upper half of a long and its offset in the lower.
 *
 * <p>A page is mapped before an address in it is published. The page of a dedicated segment is reused, so a reader with an
 * outdated address may find any segment there, but always finds one.
 */
final class Segments {
    private static final int PAGE_BITS = 18;
    static final int PAGE_LENGTH = 1 << PAGE_BITS;

    private static final int MAX_PAGES = 1 << 18;
    private static final int ALIGNMENT_BITS = 4;
    private static final int OFFSET_BITS = PAGE_BITS - ALIGNMENT_BITS;

    /** Zeros, longer than any header that a reader loads before it checks bounds. */
    private static final Segment VACANT = Segment.onHeap(256);

    private volatile Segment[] pages = new Segment[1];
    // No page below this one is vacant.
    private int firstVacant = 1;

    static int offset(final long block) {
        return (int) block;
    }

    static int offsetInPage(final long address) {
        return ((int) address << ALIGNMENT_BITS) & (PAGE_LENGTH - 1);
    }

    static long address(final long block) {
        return ((long) page(block) << OFFSET_BITS) + (offset(block) >>> ALIGNMENT_BITS);
    }

    static long block(final long address) {
        return (address >>> OFFSET_BITS) << Integer.SIZE | offsetInPage(address);
    }

    private static int page(final long block) {
        return (int) (block >>> Integer.SIZE);
    }

    /** Returns the bytes of a block's segment. */
    ByteBuffer of(final long block) {
        return pages[page(block)].bytes();
    }

    /** Returns the segment of an address, or null if its page has never existed. */
    Segment find(final long address) {
        final Segment[] current = pages;
        final long page = address >>> OFFSET_BITS;
        return page >= current.length ? null : current[(int) page];
    }

    /** Returns the first block of the next dedicated or shared segment, or {@link Memory#NONE}. Start with that value too. */
    long next(final long block, final boolean isDedicated) {
        for (int page = page(block) + 1; page < pages.length; page++) {
            if (!isVacant(page) && pages[page].isDedicated() == isDedicated) {
                return (long) page << Integer.SIZE;
            }
        }
        return Memory.NONE;
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean isVacant(final int page) {
        return pages[page] == VACANT;
    }

    /** Prepares a page for {@link #map}, and returns false if all addresses are in use. */
    boolean tryPreparePage() {
        while (firstVacant < pages.length && !isVacant(firstVacant)) {
            firstVacant++;
        }
        if (firstVacant == pages.length && firstVacant < MAX_PAGES) {
            final Segment[] more = Arrays.copyOf(pages, firstVacant + 1);
            more[firstVacant] = VACANT;
            pages = more;
        }
        return firstVacant < MAX_PAGES;
    }

    /** Maps a segment to the prepared page, and returns its first block. Does not allocate. */
    long map(final Segment segment) {
        pages[firstVacant] = segment;
        return (long) firstVacant << Integer.SIZE;
    }

    void unmap(final long block) {
        firstVacant = Math.min(firstVacant, page(block));
        pages[page(block)] = VACANT;
    }
}
