package io.gossip.memberlist.serf;

/** A logical clock (Lamport, <i>Time, Clocks, and the Ordering of Events in a Distributed System</i>, 1978): later than all it has heard of. */
final class LamportClock {
    private long time = 1;

    /** @return the time of the next message */
    long time() {
        return time;
    }

    /** @return the time for a message, which no other of this member has */
    long next() {
        final long now = time;
        witness(now);
        return now;
    }

    /** Goes on from a time that was heard of. */
    void witness(final long heard) {
        if (heard >= time && heard < Long.MAX_VALUE) {
            time = heard + 1;
        }
    }
}
