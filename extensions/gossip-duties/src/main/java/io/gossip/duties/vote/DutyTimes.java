package io.gossip.duties.vote;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The lengths that voters and askers agree on. Since clocks differ in speed, an asker trusts a word for less time than a voter keeps it.
 *
 * @param wordNs how long a voter's word lasts, and how long one that has just started gives none
 * @param trustNs how long a word counts for who has got it, from before it asked
 * @param answerNs longest wait for the answers to one question
 */
public record DutyTimes(long wordNs, long trustNs, long answerNs) {
    /** No member goes by a word for longer. */
    public static final Duration LONGEST = Duration.ofMinutes(10);

    /** What the clocks of any two members may differ in speed, and somewhat more: 1 in 20. */
    private static final int MARGIN = 20;

    private static final long MAX_ANSWER_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int ROUNDS = 3;
    private static final int STOP_EARLY = 10;
    private static final long NS_PER_MS = 1_000_000;

    /** @param dutyTime how long a duty stays with a member that is silent */
    public static DutyTimes of(final Duration dutyTime) {
        final long wordNs = dutyTime.toNanos();
        return new DutyTimes(wordNs, wordNs - wordNs / MARGIN, Math.min(MAX_ANSWER_NS, wordNs / 4));
    }

    /** @return how long a voter's word lasts, in milliseconds and no less */
    long wordMs() {
        return (wordNs + NS_PER_MS - 1) / NS_PER_MS;
    }

    /** @return how long before its words are over work is told to stop */
    long stopNs() {
        return wordNs / STOP_EARLY;
    }

    /** @return time between two questions of who has something */
    public long keepNs() {
        return wordNs / ROUNDS;
    }
}
