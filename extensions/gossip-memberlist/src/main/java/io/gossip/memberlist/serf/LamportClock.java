package io.gossip.memberlist.serf;

/** A logical clock (Lamport, <i>Time, Clocks, and the Ordering of Events in a Distributed System</i>, 1978). */
final class LamportClock {
    private long time = 1;

    /** Returns the time of the next message. */
    long time() {
        return time;
    }

    /** Returns the current time and advances the clock. */
    long next() {
        final long now = time;
        witness(now);
        return now;
    }

    /** Advances the clock past a received time. */
    void witness(final long received) {
        if (received >= time && received < Long.MAX_VALUE) {
            time = received + 1;
        }
    }
}
