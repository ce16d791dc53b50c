package io.gossip.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * The memory of the banks and nodes of an {@link OverwriteTable}. It is allocated on first use, for 64 cells at a time, and
 * never moves. All methods are lock-free.
 *
 * <p>A <em>position</em> is twice a cell plus a bank. Each position contributes two nodes to the table: a <em>narrow</em>
 * one for a value of one word, and a <em>wide</em> one for up to eight. The number of a node is twice its position, plus 1 if
 * it is wide. The two kinds lie in different pages, so a record of primitives allocates no wide nodes.
 *
 * <pre>
 *  node:         | length (upper half) and target position (lower half) | value, little endian ... |
 *  narrow page:  | 128 nodes of 2 words | 128 banks |
 *  wide page:    | 128 nodes of 9 words |
 * </pre>
 */
final class CellPages {
    static final int MAX_NARROW_LENGTH = Long.BYTES;
    static final int MAX_WIDE_LENGTH = 8 * Long.BYTES;

    private static final VarHandle WORDS = MethodHandles.arrayElementVarHandle(long[].class);
    private static final VarHandle BYTES = MethodHandles.byteArrayViewVarHandle(long[].class, EntryDescriptor.ORDER);

    private static final int POSITION_BITS = 7;
    private static final int POSITIONS = 1 << POSITION_BITS;
    private static final int NARROW_WORDS = 1 + MAX_NARROW_LENGTH / Long.BYTES;
    private static final int WIDE_WORDS = 1 + MAX_WIDE_LENGTH / Long.BYTES;
    private static final int FIRST_BANK = POSITIONS * NARROW_WORDS;

    // Even elements are narrow pages.
    private final AtomicReferenceArray<long[]> pages;

    CellPages(final int cellCount) {
        pages = new AtomicReferenceArray<>(2 * ((2 * cellCount >>> POSITION_BITS) + 1));
    }

    /** Returns one of the two nodes that a position contributes. */
    static int nodeOf(final int position, final boolean isWide) {
        return 2 * position + (isWide ? 1 : 0);
    }

    static boolean isWide(final int node) {
        return (node & 1) != 0;
    }

    private static int pageOf(final int node) {
        return (node >>> POSITION_BITS & -2) | (node & 1);
    }

    private static int startOf(final int node) {
        return (node >>> 1 & (POSITIONS - 1)) * (NARROW_WORDS + (node & 1) * (WIDE_WORDS - NARROW_WORDS));
    }

    /** Makes sure that a node has memory, and if it is narrow, its position's bank too. Returns false if the heap is full. */
    boolean tryAllocate(final int node) {
        if (pages.get(pageOf(node)) == null) {
            try {
                final long[] page = new long[isWide(node) ? POSITIONS * WIDE_WORDS : FIRST_BANK + POSITIONS];
                pages.compareAndSet(pageOf(node), null, page);
            } catch (final OutOfMemoryError e) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a position has memory for its bank. */
    boolean hasBank(final int position) {
        return bankPage(position) != null;
    }

    private long[] bankPage(final int position) {
        return pages.get(2 * (position >>> POSITION_BITS));
    }

    private static int bankIndex(final int position) {
        return FIRST_BANK + (position & (POSITIONS - 1));
    }

    long bank(final int position) {
        return (long) WORDS.getVolatile(bankPage(position), bankIndex(position));
    }

    void compareAndSetBank(final int position, final long expected, final long word) {
        WORDS.compareAndSet(bankPage(position), bankIndex(position), expected, word);
    }

    /**
     * Fills a node that the caller owns.
     *
     * @param bytes holds a value of more than one word at {@code offset}, followed by padding up to a whole word
     */
    void fill(
            final int node,
            final int position,
            final int length,
            final long firstWord,
            final byte[] bytes,
            final int offset) {
        final long[] page = pages.get(pageOf(node));
        int at = startOf(node);
        WORDS.setRelease(page, at++, (long) length << Integer.SIZE | position);
        WORDS.setRelease(page, at++, firstWord);
        for (int i = Long.BYTES; i < length; i += Long.BYTES) {
            WORDS.setRelease(page, at++, wordAt(bytes, offset + i));
        }
    }

    /** Returns 8 bytes of a value as the word that a node holds. */
    static long wordAt(final byte[] bytes, final int index) {
        return (long) BYTES.get(bytes, index);
    }

    /** Returns the position for which a node was filled. */
    int target(final int node) {
        return (int) (long) WORDS.getAcquire(pages.get(pageOf(node)), startOf(node));
    }

    /** Copies the value of a node and returns its length. The copy may be torn if the node is being refilled. */
    int copy(final int node, final long[] into, final int offset) {
        final long[] page = pages.get(pageOf(node));
        final int start = startOf(node);
        final int length = (int) ((long) WORDS.getAcquire(page, start) >>> Integer.SIZE);
        for (int i = 0; i * Long.BYTES < length; i++) {
            into[offset + i] = (long) WORDS.getAcquire(page, start + 1 + i);
        }
        return length;
    }
}
