package io.gossip.core.messenger.unicast;

import java.util.Arrays;

/**
 * Detects repeated sequence numbers of one sender. It stores the latest numbers, and rejects all up to the highest evicted one, so a
 * duplicate is detected however late it arrives. Protocol thread only.
 */
final class DeduplicationWindow {
    private static final int INITIAL_CAPACITY = 4;

    private final int capacity;
    private long[] seen = new long[INITIAL_CAPACITY];
    private int count;
    private int next;
    /** The highest evicted number. */
    long forgottenUpTo = -1;

    /** Creates a window in which a number counts as a duplicate if more than {@code capacity} others have overtaken it. */
    DeduplicationWindow(final int capacity) {
        this.capacity = capacity;
    }

    /** Records a number, and returns whether it is certainly new. */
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
