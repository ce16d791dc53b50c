package io.gossip.duties.vote;

/**
 * The words that a member has got for one part of a duty. It has the part when a majority of the voters has said yes to one question, for a
 * while from <i>before</i> it asked. Only answers to the question that is open count, and of each voter one. One thread, but for {@link
 * #has}, which any thread may ask.
 */
final class Claim {
    private final int voterCount;
    private final long trustNs;
    private long question;
    private long askedNs;
    /** A bit for each voter. */
    private long yes;

    private volatile Had had = new Had(false, 0);

    /** In one piece: until when, if it has it at all. */
    private record Had(boolean isSo, long untilNs) {}

    Claim(final int voterCount, final long trustNs) {
        this.voterCount = voterCount;
        this.trustNs = trustNs;
    }

    /**
     * Asks all voters. An earlier question is closed by that.
     *
     * @param number of the question, not 0
     * @param nowNs read before the first of them is asked
     */
    void ask(final long number, final long nowNs) {
        question = number;
        askedNs = nowNs;
        yes = 0;
    }

    /**
     * A voter has given its word.
     *
     * @param number of the question that it answers
     * @param voter its place among the voters
     * @return whether that made the majority
     */
    boolean onYes(final long number, final int voter, final long nowNs) {
        if (number != question) {
            return false;
        }
        yes |= 1L << voter;
        final long untilNs = askedNs + trustNs;
        if (Long.bitCount(yes) <= voterCount / 2 || untilNs - nowNs <= 0) {
            return false;
        }
        question = 0;
        final Had before = had;
        had = before.isSo && before.untilNs - untilNs > 0 ? before : new Had(true, untilNs);
        return true;
    }

    /** The member has it no more. The work has stopped by now; the words are given back after this and never before. */
    void end() {
        question = 0;
        had = new Had(false, 0);
    }

    /** @return whether the member has it, by the clock */
    boolean has(final long nowNs) {
        final Had now = had;
        return now.isSo && now.untilNs - nowNs > 0;
    }

    /** @return for how much longer, if nobody is asked; 0 when it has it not */
    long leftNs(final long nowNs) {
        final Had now = had;
        return now.isSo ? Math.max(0, now.untilNs - nowNs) : 0;
    }
}
