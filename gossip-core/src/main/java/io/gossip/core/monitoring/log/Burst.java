package io.gossip.core.monitoring.log;

import java.util.concurrent.TimeUnit;

/**
 * Events of one kind that many nodes may cause at once: after {@value #MAX_LINES} in a second the rest of them have one line together,
 * and so have all of each further second until there are fewer. One thread.
 */
final class Burst {
    static final int MAX_LINES = 20;
    static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private long beginNs;
    private int count;
    private int withheld;
    private boolean isOn;

    /** @return whether this one has a line of its own; to be asked after {@link #take} */
    boolean admits(final long nowNs) {
        if (count == 0) {
            beginNs = nowNs;
        }
        count++;
        if (!isOn && count <= MAX_LINES) {
            return true;
        }
        withheld++;
        return false;
    }

    /** @return how many had no line in a second that is over; 0 when there were none, or it is not over */
    int take(final long nowNs) {
        if (count == 0 || nowNs - beginNs < SECOND_NS) {
            return 0;
        }
        final int taken = withheld;
        // After a second without any it is over as well.
        isOn = count > MAX_LINES && nowNs - beginNs < 2 * SECOND_NS;
        count = 0;
        withheld = 0;
        return taken;
    }

    /** @return when {@link #take} is due */
    long dueNs() {
        return withheld == 0 ? Long.MAX_VALUE : beginNs + SECOND_NS;
    }
}
