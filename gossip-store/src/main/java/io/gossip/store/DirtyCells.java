package io.gossip.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * The cells of one bank that were written since its last fold. This is a hierarchical bit set: a smaller set of the same kind
 * lists the words that are not empty, so searching and clearing take time in proportion to the dirty cells, not to all cells.
 * Any thread adds and searches without locking.
 */
final class DirtyCells {
    /** Above every cell. */
    static final int NONE = Integer.MAX_VALUE;

    private static final VarHandle WORDS = MethodHandles.arrayElementVarHandle(long[].class);

    private final long[] words;
    // Null if there is only one word.
    private final DirtyCells summary;

    DirtyCells(final int capacity) {
        words = new long[capacity / Long.SIZE + 1];
        summary = words.length == 1 ? null : new DirtyCells(words.length);
    }

    /** Checks every level each time, because a late addition that races with {@link #clear} may leave only some bits. */
    void add(final int cell) {
        final int at = cell / Long.SIZE;
        if (summary != null) {
            summary.add(at);
        }
        final long bit = 1L << cell;
        if ((word(at) & bit) == 0) {
            WORDS.getAndBitwiseOr(words, at, bit);
        }
    }

    private long word(final int at) {
        return (long) WORDS.getVolatile(words, at);
    }

    /** Returns the first dirty cell from that one on, or {@link #NONE}. The argument is at most the capacity. */
    int next(final int from) {
        int at = from / Long.SIZE;
        long bits = word(at) & (-1L << from);
        while (bits == 0) {
            at = summary == null ? NONE : summary.next(at + 1);
            if (at == NONE) {
                return NONE;
            }
            bits = word(at);
        }
        return at * Long.SIZE + Long.numberOfTrailingZeros(bits);
    }

    /** Empties the set. Its bank must be frozen. */
    void clear() {
        if (summary == null) {
            WORDS.setRelease(words, 0, 0L);
            return;
        }
        for (int at = summary.next(0); at != NONE; at = summary.next(at + 1)) {
            WORDS.setRelease(words, at, 0L);
        }
        summary.clear();
    }
}
