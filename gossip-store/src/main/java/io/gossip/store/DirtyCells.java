package io.gossip.store;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The cells of one bank that were written since its last fold: a bit set with a summary bit for each word, so that a search
 * skips 4,096 clean cells in one step. Any thread adds and searches without locking.
 */
final class DirtyCells {
    static final int NONE = -1;

    private static final int WORD_SHIFT = 6;
    private static final int SUMMARY_SHIFT = 2 * WORD_SHIFT;

    private final AtomicLongArray words;
    private final AtomicLongArray summary;

    DirtyCells(final int capacity) {
        words = new AtomicLongArray((capacity >>> WORD_SHIFT) + 1);
        summary = new AtomicLongArray((capacity >>> SUMMARY_SHIFT) + 1);
    }

    /** Checks both bits each time, because a late addition that races with {@link #clear} may leave only one of them. */
    void add(final int cell) {
        setBit(summary, cell >>> WORD_SHIFT);
        setBit(words, cell);
    }

    private static void setBit(final AtomicLongArray array, final int index) {
        final int at = index >>> WORD_SHIFT;
        final long bit = 1L << index;
        long bits = array.get(at);
        while ((bits & bit) == 0 && !array.compareAndSet(at, bits, bits | bit)) {
            bits = array.get(at);
        }
    }

    /** Returns the first word from that one on that may have a bit, or {@link #NONE}. No cell above the limit is dirty. */
    int nextWord(final int from, final int cellLimit) {
        long mask = -1L << from;
        for (int at = from >>> WORD_SHIFT; at <= cellLimit >>> SUMMARY_SHIFT; at++) {
            final long bits = summary.get(at) & mask;
            if (bits != 0) {
                return firstOf(at, bits);
            }
            mask = -1;
        }
        return NONE;
    }

    long bits(final int word) {
        return words.get(word);
    }

    /** Returns the number of the lowest bit of a word. */
    static int firstOf(final int word, final long bits) {
        return (word << WORD_SHIFT) + Long.numberOfTrailingZeros(bits);
    }

    /** Empties the set. Its bank must be frozen. */
    void clear(final int cellLimit) {
        for (int at = 0; at <= cellLimit >>> SUMMARY_SHIFT; at++) {
            final long marked = summary.get(at);
            if (marked != 0) {
                for (long bits = marked; bits != 0; bits &= bits - 1) {
                    words.setRelease(firstOf(at, bits), 0);
                }
                summary.setRelease(at, 0);
            }
        }
    }
}
