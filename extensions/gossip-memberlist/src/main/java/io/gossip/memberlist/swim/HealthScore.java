package io.gossip.memberlist.swim;

/** How much this member has reason to doubt itself, 0 to 7: whoever does not hear others gives them more time. From Lifeguard. */
final class HealthScore {
    private static final int MAX = 7;

    private int score;

    void add(final int delta) {
        score = Math.max(0, Math.min(MAX, score + delta));
    }

    /** @return a time that grows with the doubt */
    long scale(final long ns) {
        return ns * (score + 1);
    }
}
