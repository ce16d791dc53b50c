package io.gossip.core.probe;

/** Remembers the send times of recent pings, so that even a late ack yields a round-trip time. Protocol thread only. */
final class SentPings {
    static final long UNKNOWN = -1;

    private static final int CAPACITY = 512;

    private final int[] numbers = new int[CAPACITY];
    private final long[] targets = new long[CAPACITY];
    private final long[] sentNs = new long[CAPACITY];

    /** Records a datagram ping by its sequence number and the hash of its target. */
    void add(final int number, final long target, final long nowNs) {
        final int slot = number & CAPACITY - 1;
        numbers[slot] = number;
        targets[slot] = target;
        sentNs[slot] = nowNs;
    }

    /** Returns the target of a ping, or {@link Probe#NOBODY} if it is not in the table. */
    long target(final int number) {
        final int slot = number & CAPACITY - 1;
        return numbers[slot] == number ? targets[slot] : Probe.NOBODY;
    }

    /** Removes a ping and returns its target, or {@link Probe#NOBODY} if it is not in the table. */
    long takeTarget(final int number) {
        final long target = target(number);
        takeRoundTripNs(number, target, 0);
        return target;
    }

    /** Removes a ping and returns its round-trip time, or {@link #UNKNOWN} if it is not in the table. */
    long takeRoundTripNs(final int number, final long target, final long nowNs) {
        final int slot = number & CAPACITY - 1;
        if (target == Probe.NOBODY || numbers[slot] != number || targets[slot] != target) {
            return UNKNOWN;
        }
        targets[slot] = Probe.NOBODY;
        return nowNs - sentNs[slot];
    }
}
