package io.gossip.core.messenger;

import java.util.Arrays;

/**
 * Which letters have come from one member: the last ones by their numbers, and of the others how far they went, since numbers rise. So none is taken for a new one, however late it comes again. Protocol thread only.
 */
final class DeduplicationWindow {
    private static final int INITIAL_CAPACITY = 4;

    private final int capacity;
    private long[] seen = new long[INITIAL_CAPACITY];
    private int count;
    private int next;
    /** The largest number that is not among them any more. */
    long forgottenUpTo = -1;

    /** @param capacity letters that are remembered one by one: one that is overtaken by more counts as seen */
    DeduplicationWindow(final int capacity) {
        this.capacity = capacity;
    }

    /** @return whether the letter is certain to be new; from now on it is not */
    boolean tryAdd(final long number) {
        if (number <= forgottenUpTo) {
            return false;
        }
        for (int i = 0; i < count; i++) {
            if (seen[i] == number) {
                return false;
            }
        }
        if (count == seen.length && count < capacity) {
            seen = Arrays.copyOf(seen, Math.min(capacity, 2 * count));
        }
        if (count < seen.length) {
            seen[count++] = number;
        } else {
            forgottenUpTo = Math.max(forgottenUpTo, seen[next]);
            seen[next] = number;
            next = (next + 1) % seen.length;
        }
        return true;
    }
}
