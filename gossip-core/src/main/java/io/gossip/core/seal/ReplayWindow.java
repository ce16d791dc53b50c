package io.gossip.core.seal;

/**
 * A sliding window over the latest {@value #SPAN} sequence numbers, as in RFC 6479. It accepts reordered packets, and rejects
 * duplicates and numbers below the window.
 */
final class ReplayWindow {
    /** The size of the window. */
    static final int SPAN = 2 * Long.SIZE;

    private long highest;
    /** Bit n is set if the number {@code highest - n} was received. {@code far} holds the next 64 bits. */
    private long near;

    private long far;

    /** Marks the number as received and returns whether it is new. */
    boolean tryAdd(final long number) {
        if (number > highest) {
            shift(number - highest);
            highest = number;
        }
        final long below = highest - number;
        if (below >= SPAN) {
            return false;
        }
        final long bit = 1L << below;
        final boolean isNear = below < Long.SIZE;
        final boolean isNew = ((isNear ? near : far) & bit) == 0;
        if (isNear) {
            near |= bit;
        } else {
            far |= bit;
        }
        return isNew;
    }

    private void shift(final long by) {
        if (by >= SPAN) {
            near = 0;
            far = 0;
        } else if (by >= Long.SIZE) {
            far = near << (by - Long.SIZE);
            near = 0;
        } else {
            far = far << by | near >>> (Long.SIZE - by);
            near <<= by;
        }
    }
}
