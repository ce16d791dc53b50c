package io.gossip.core.probe;

/**
 * Estimates packet loss from answered probes and checks. A sample counts as lost if the first ping was not the one answered. Members
 * that never answer give no sample, so failures are not mistaken for loss. Protocol thread only.
 */
public final class LossEstimator {
    /** The last 32 probes, one bit each. Probes arrive at a steady rate, so this window spans a fixed time. */
    private int probes;
    /** The last 16 probes and checks. Checks come in bursts when members seem to fail, so this window reacts at once. */
    private int recent;

    /** Creates an estimator that has seen no loss. */
    public LossEstimator() {}

    void onProbeAnswered(final boolean isFirstPingLost) {
        probes = probes << 1 | (isFirstPingLost ? 1 : 0);
        onCheckAnswered(isFirstPingLost);
    }

    void onCheckAnswered(final boolean isFirstPingLost) {
        recent = (recent << 1 | (isFirstPingLost ? 1 : 0)) & 0xffff;
    }

    /** Returns whether packets are lost regularly. A single loss may be an accident. */
    boolean isLossy() {
        return Integer.bitCount(probes) >= 2;
    }

    /** Returns whether most packets are lost, in which case silence says nothing about a member. */
    boolean isSevere() {
        return Integer.bitCount(recent) > 8;
    }
}
