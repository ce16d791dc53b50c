package io.gossip.core.seal;

/**
 * Which numbers of packets have come: the highest, and which of the {@value #SPAN} up to it. What is further below counts as seen. As in
 * RFC 6479, for packets that overtake each other, and for none that comes again.
 */
final class ReplayWindow {
    /** Numbers that are remembered one by one. */
    static final int SPAN = 2 * Long.SIZE;

    private long highest;
    /** Bit n: the number n below the highest. */
    private long near;

    private long far;

    /** @return whether the number is a new one; from now on it is none */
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
