package io.gossip.core.messenger.unicast.channel;

import java.util.Arrays;

/**
 * Detects repeated sequence numbers of one sender. It keeps a sparse bitmap of the highest numbers in at most 8 KiB, and rejects all below
 * it, so a duplicate is detected however late it arrives. Protocol thread only.
 */
public final class DeduplicationWindow {
    private static final int MAX_WORDS = 512;
    private static final long[] EMPTY = new long[0];

    // The words that have a bit set, in rising order. Bit b of words[i] stands for the number 64 * indexes[i] + b.
    private long[] indexes = EMPTY;
    private long[] words = EMPTY;
    private int count;

    /** The highest evicted number. */
    public long forgottenUpTo = -1;

    /** Returns whether a new number is certain to be accepted after so many higher ones, which exceed it by at most the distance. */
    public static boolean remembers(final long overtakers, final long distance) {
        return overtakers < MAX_WORDS || distance < (MAX_WORDS - 1L) * Long.SIZE;
    }

    /** Records a number that is not negative, and returns whether it is certainly new. */
    public boolean tryAdd(final long number) {
        if (number <= forgottenUpTo) {
            return false;
        }
        final long index = number / Long.SIZE;
        int position = Arrays.binarySearch(indexes, 0, count, index);
        if (position == -1 && count == MAX_WORDS) {
            forgottenUpTo = number;
            return true;
        }
        if (position < 0) {
            position = makeRoom(-position - 1);
            indexes[position] = index;
            words[position] = 0;
        }
        final long bit = 1L << (number % Long.SIZE);
        final boolean isNew = (words[position] & bit) == 0;
        words[position] |= bit;
        return isNew;
    }

    /** Frees a place before the word at a position, and returns it. A full window evicts its lowest word. */
    private int makeRoom(final int position) {
        if (count == MAX_WORDS) {
            forgottenUpTo = indexes[0] * Long.SIZE + Long.SIZE - 1;
            System.arraycopy(indexes, 1, indexes, 0, position - 1);
            System.arraycopy(words, 1, words, 0, position - 1);
            return position - 1;
        }
        if (count == words.length) {
            indexes = Arrays.copyOf(indexes, Math.max(2, 2 * count));
            words = Arrays.copyOf(words, indexes.length);
        }
        System.arraycopy(indexes, position, indexes, position + 1, count - position);
        System.arraycopy(words, position, words, position + 1, count - position);
        count++;
        return position;
    }
}
