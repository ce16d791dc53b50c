package io.gossip.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * The cells of one bank that were written since its last fold: a bit set with a summary bit for each word, so that a search
 * skips 4,096 clean cells in one step. Any thread adds and searches without locking.
 */
final class DirtyCells {
    static final int NONE = -1;

    private static final VarHandle WORDS = MethodHandles.arrayElementVarHandle(long[].class);

    private static final int WORD_SHIFT = 6;
    private static final int SUMMARY_SHIFT = 2 * WORD_SHIFT;

    private final long[] words;
    private final long[] summary;

    DirtyCells(final int capacity) {
        words = new long[(capacity >>> WORD_SHIFT) + 1];
        summary = new long[(capacity >>> SUMMARY_SHIFT) + 1];
    }

    /** Checks both bits each time, because a late addition that races with {@link #clear} may leave only one of them. */
    void add(final int cell) {
        setBit(summary, cell >>> WORD_SHIFT);
        setBit(words, cell);
    }

    private static void setBit(final long[] array, final int index) {
        final int at = index >>> WORD_SHIFT;
        final long bit = 1L << index;
        long bits = (long) WORDS.getVolatile(array, at);
        while ((bits & bit) == 0 && !WORDS.compareAndSet(array, at, bits, bits | bit)) {
            bits = (long) WORDS.getVolatile(array, at);
        }
    }

    /** Returns the first word from that one on that may have a bit, or {@link #NONE}. No cell above the limit is dirty. */
    int nextWord(final int from, final int cellLimit) {
        long mask = -1L << from;
        for (int at = from >>> WORD_SHIFT; at <= cellLimit >>> SUMMARY_SHIFT; at++) {
            final long bits = (long) WORDS.getVolatile(summary, at) & mask;
            if (bits != 0) {
                return firstOf(at, bits);
            }
            mask = -1;
        }
        return NONE;
    }

    long bits(final int word) {
        return (long) WORDS.getVolatile(words, word);
    }

    /** Returns the number of the lowest bit of a word. */
    static int firstOf(final int word, final long bits) {
        return (word << WORD_SHIFT) + Long.numberOfTrailingZeros(bits);
    }

    /** Empties the set. Its bank must be frozen. */
    void clear(final int cellLimit) {
        for (int at = 0; at <= cellLimit >>> SUMMARY_SHIFT; at++) {
            final long marked = (long) WORDS.getVolatile(summary, at);
            if (marked != 0) {
                for (long bits = marked; bits != 0; bits &= bits - 1) {
                    WORDS.setRelease(words, firstOf(at, bits), 0L);
                }
                WORDS.setRelease(summary, at, 0L);
            }
        }
    }
}
