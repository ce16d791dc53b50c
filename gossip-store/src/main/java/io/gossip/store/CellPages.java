package io.gossip.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicInteger;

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

    private static final VarHandle PAGES = MethodHandles.arrayElementVarHandle(long[][].class);
    private static final VarHandle WORDS = MethodHandles.arrayElementVarHandle(long[].class);
    private static final VarHandle BYTES = MethodHandles.byteArrayViewVarHandle(long[].class, EntryDescriptor.ORDER);

    private static final int POSITION_BITS = 7;
    private static final int POSITIONS = 1 << POSITION_BITS;
    static final int CELLS_PER_PAGE = POSITIONS / 2;
    private static final int NARROW_WORDS = 1 + MAX_NARROW_LENGTH / Long.BYTES;
    private static final int WIDE_WORDS = 1 + MAX_WIDE_LENGTH / Long.BYTES;
    private static final int FIRST_BANK = POSITIONS * NARROW_WORDS;

    // Even elements are narrow pages. Plain reads suffice: an element is set once, to a page of zeros, and before
    // any node or cell in that page is published.
    private final long[][] pages;
    // Threads that race for the last page may each get one.
    private final AtomicInteger widePagesLeft;
    private final SharedPageBudget.Account account;

    CellPages(final int cellCount, final int maxWideCells, final SharedPageBudget sharedBudget) {
        account = sharedBudget.open(this);
        widePagesLeft = new AtomicInteger(2 * maxWideCells / POSITIONS + 1);
        pages = new long[2 * (2 * cellCount / POSITIONS + 1)][];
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

    /** Returns the page of a node, which it allocates if necessary, or null if there is no heap for it. */
    long[] allocate(final int node) {
        final long[] page = pages[pageOf(node)];
        return page != null ? page : allocatePage(node);
    }

    private long[] allocatePage(final int node) {
        if (isWide(node) && !mayAddWidePage()) {
            return null;
        }
        try {
            final long[] page = new long[isWide(node) ? POSITIONS * WIDE_WORDS : FIRST_BANK + POSITIONS];
            if (PAGES.compareAndSet(pages, pageOf(node), (long[]) null, page) && isWide(node)) {
                widePagesLeft.decrementAndGet();
                account.chargePage();
            }
            return pages[pageOf(node)];
        } catch (final OutOfMemoryError e) {
            widePagesLeft.set(0); // each further attempt would cost a full collection
            return null;
        }
    }

    SharedPageBudget.Account account() {
        return account;
    }

    private boolean mayAddWidePage() {
        return hasWidePagesLeft() && account.hasPagesLeft();
    }

    /** Returns whether the budget of this store allows another wide page. */
    boolean hasWidePagesLeft() {
        return widePagesLeft.get() > 0;
    }

    /** Returns whether the wide nodes of a cell exist or may be allocated. */
    boolean mayWiden(final int cell) {
        return mayAddWidePage() || pages[pageOf(nodeOf(2 * cell, true))] != null;
    }

    /** Returns the page with the banks of a cell, which is that of its narrow nodes, or null if it is not allocated. */
    long[] banksOf(final int cell) {
        return pages[2 * (cell >>> (POSITION_BITS - 1))];
    }

    private static int bankIndex(final int position) {
        return FIRST_BANK + (position & (POSITIONS - 1));
    }

    static long bank(final long[] banks, final int position) {
        return (long) WORDS.getVolatile(banks, bankIndex(position));
    }

    static void compareAndSetBank(final long[] banks, final int position, final long expected, final long word) {
        WORDS.compareAndSet(banks, bankIndex(position), expected, word);
    }

    /** Stores the position, the length and the first word of a value in a node that the caller owns. */
    static void fill(final long[] page, final int node, final int position, final int length, final long firstWord) {
        final int start = startOf(node);
        WORDS.setRelease(page, start, (long) length << Integer.SIZE | position);
        WORDS.setRelease(page, start + 1, firstWord);
    }

    /** Stores the other words of a value that starts at {@code offset}. */
    static void fillRest(final long[] page, final int node, final byte[] bytes, final int offset, final int length) {
        int at = startOf(node) + 2;
        for (int i = Long.BYTES; i < length; i += Long.BYTES) {
            WORDS.setRelease(page, at++, wordAt(bytes, offset + i));
        }
    }

    /** Returns 8 bytes of a value, or those that are left of the array, as the word that a node holds. */
    static long wordAt(final byte[] bytes, final int index) {
        if (index <= bytes.length - Long.BYTES) {
            return (long) BYTES.get(bytes, index);
        }
        long word = 0;
        for (int i = bytes.length - 1; i >= index; i--) {
            word = word << Byte.SIZE | (bytes[i] & 0xFF);
        }
        return word;
    }

    /** Returns the position for which a node was filled. */
    int target(final int node) {
        return (int) (long) WORDS.getAcquire(pages[pageOf(node)], startOf(node));
    }

    /** Copies the value of a node and returns its length. The copy may be torn if the node is being refilled. */
    int copy(final int node, final long[] into, final int offset) {
        final long[] page = pages[pageOf(node)];
        final int start = startOf(node);
        final int length = (int) ((long) WORDS.getAcquire(page, start) >>> Integer.SIZE);
        for (int i = 0; i * Long.BYTES < length; i++) {
            into[offset + i] = (long) WORDS.getAcquire(page, start + 1 + i);
        }
        return length;
    }
}
