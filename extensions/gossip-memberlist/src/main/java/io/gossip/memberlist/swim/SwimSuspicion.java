package io.gossip.memberlist.swim;

import java.util.HashSet;
import java.util.Set;

/**
 * How long a member stays suspected: the more others say the same, the shorter. From <i>Lifeguard: Local Health Awareness for
 * More Accurate Failure Detection</i> (Dadgar, Phillips, Currey, 2018).
 */
final class SwimSuspicion {
    private final Set<String> accusers = new HashSet<>();
    private final int expected;
    private final long shortestNs;
    private long startNs;

    /**
     * @param accuser who said so first
     * @param expected how many others have to confirm it for the shortest time; 0 for that at once
     * @param shortestNs shortest time
     * @param nowNs since when
     */
    SwimSuspicion(final String accuser, final int expected, final long shortestNs, final long nowNs) {
        this.expected = expected;
        this.shortestNs = shortestNs;
        startNs = nowNs;
        accusers.add(accuser);
    }

    /** @return whether this is news, to be passed on */
    boolean confirm(final String accuser) {
        return accusers.size() <= expected && accusers.add(accuser);
    }

    /** Does not count a time in which this process stood still. */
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
