package io.gossip.duties.vote;

import java.util.concurrent.TimeUnit;

/** Tracks the availability of the voters as one member observes it. That affects when the member asks and waits, and never safety. Not thread-safe. */
final class VoterHealth {
    /** For this many reply limits after its last timeout, a voter is expected to miss the next limit too. */
    private static final int OVERDUE_TIMEOUTS = 3;

    /** A round is prompt if its majority takes at most this much longer than that of the fastest round. */
    private static final long PROMPT_MARGIN_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final DutyTimes times;
    private final long[] repliedNs;
    private final long[] overdueUntilNs;
    /** Since when no majority has replied, or {@link Holder#NEVER}. */
    private long unreachableSinceNs = Holder.NEVER;

    private long missedNs = Long.MIN_VALUE;
    private long startingNs = Long.MIN_VALUE;
    private long fastestNs = Long.MAX_VALUE;
    private long promptSentNs = Long.MIN_VALUE;
    private long promptRounds;
    private long answeredSentNs = Long.MIN_VALUE;

    VoterHealth(final DutyTimes times, final int voterCount) {
        this.times = times;
        this.repliedNs = new long[voterCount];
        this.overdueUntilNs = new long[voterCount];
    }

    void onReply(final int voter, final Reply reply, final long nowNs) {
        repliedNs[voter] = nowNs;
        overdueUntilNs[voter] = nowNs;
        if (reply.verdict() == Reply.Verdict.STARTING) {
            startingNs = nowNs;
        }
    }

    void onMajorityAnswered(final Round round, final long nowNs) {
        final long tookNs = nowNs - round.sentNs;
        answeredSentNs = Math.max(answeredSentNs, round.sentNs);
        fastestNs = Math.min(fastestNs, tookNs);
        if (tookNs - fastestNs <= PROMPT_MARGIN_NS) {
            promptSentNs = Math.max(promptSentNs, round.sentNs);
            promptRounds++;
        }
    }

    /** Returns whether a majority has answered a round that was sent at or after the time. */
    boolean hasAnsweredSince(final long timeNs) {
        return answeredSentNs >= timeNs;
    }

    /** Returns how many rounds have been prompt since the last one that no majority answered. */
    long promptRounds() {
        return promptRounds;
    }

    void onRoundClosed(final Round round, final long nowNs) {
        if (round.hasMajorityAnswered()) {
            unreachableSinceNs = Holder.NEVER;
        } else {
            unreachableSinceNs = Math.min(unreachableSinceNs, round.sentNs);
            missedNs = nowNs;
            // The last round of an outage can time out after a later one has been answered.
            promptRounds = round.sentNs < promptSentNs ? promptRounds : 0;
        }
        // A request to a voter that is down fails at once, which says nothing about its speed when it returns.
        final boolean hasTimedOut = nowNs - round.sentNs >= times.timeoutNs();
        for (int voter = 0; voter < repliedNs.length; voter++) {
            if (hasTimedOut && repliedNs[voter] < round.sentNs) {
                overdueUntilNs[voter] = nowNs + OVERDUE_TIMEOUTS * times.timeoutNs();
            }
        }
    }

    /** Returns whether each voter that the round waits for has just let a whole reply limit pass without answering any request. */
    boolean awaitsOnlyOverdue(final Round round, final long nowNs) {
        for (int voter = 0; voter < overdueUntilNs.length; voter++) {
            if (!round.hasAnswered(voter) && nowNs >= overdueUntilNs[voter]) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the last round got no reply from a majority. */
    boolean isUnreachable() {
        return unreachableSinceNs != Holder.NEVER;
    }

    /** Returns whether that has lasted longer than a lease time. The member then leaves its shards to others. */
    boolean isCutOff(final long nowNs) {
        return isUnreachable() && nowNs - unreachableSinceNs > times.grantNs();
    }

    /** Returns when a round last ended without a majority's replies, or {@link Long#MIN_VALUE}. */
    long missedNs() {
        return missedNs;
    }

    /** Returns when a voter last replied that it is starting, or {@link Long#MIN_VALUE}. */
    long startingNs() {
        return startingNs;
    }
}
