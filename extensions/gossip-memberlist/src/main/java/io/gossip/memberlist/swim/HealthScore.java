package io.gossip.memberlist.swim;

/** Lifeguard's local health multiplier, 0 to 7. A member that misses acks may itself be slow, so it lengthens its timeouts. */
final class HealthScore {
    private static final int MAX = 7;

    private int score;

    void add(final int delta) {
        score = Math.max(0, Math.min(MAX, score + delta));
    }

    /** Scales a timeout by the score. */
    long scale(final long ns) {
        return ns * (score + 1);
    }
}
