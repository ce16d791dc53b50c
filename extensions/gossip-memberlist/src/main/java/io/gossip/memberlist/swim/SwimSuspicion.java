package io.gossip.memberlist.swim;

import java.util.HashSet;
import java.util.Set;

/**
 * A suspicion timer that shortens as other members confirm the suspicion. See <i>Lifeguard: Local Health Awareness for More Accurate
 * Failure Detection</i> (Dadgar, Phillips, Currey, 2018).
 */
final class SwimSuspicion {
    private final Set<String> accusers = new HashSet<>();
    private final int expected;
    private final long shortestNs;
    private long startNs;

    /**
     * Starts the timer.
     *
     * @param accuser the member that raised the suspicion
     * @param expected the number of confirmations that reduce the timeout to {@code shortestNs}
     */
    SwimSuspicion(final String accuser, final int expected, final long shortestNs, final long nowNs) {
        this.expected = expected;
        this.shortestNs = shortestNs;
        startNs = nowNs;
        accusers.add(accuser);
    }

    /** Records a confirmation, and returns whether it is new and should be rebroadcast. */
    boolean confirm(final String accuser) {
        return accusers.size() <= expected && accusers.add(accuser);
    }

    /** Extends the timeout by the length of a pause of this process. */
    void postpone(final long ns) {
        startNs += ns;
    }

    long deadlineNs() {
        return startNs + durationNs(accusers.size() - 1, expected, shortestNs);
    }

    static long durationNs(final int confirmations, final int expected, final long shortestNs) {
        if (confirmations >= expected) {
            return shortestNs;
        }
        final double done = StrictMath.log(confirmations + 1) / StrictMath.log(expected + 1);
        final long longestNs = SwimSettings.MAX_SUSPICION_FACTOR * shortestNs;
        return longestNs - (long) (done * (longestNs - shortestNs));
    }
}
