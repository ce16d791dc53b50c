package io.gossip.core.messenger.unicast;

import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.finding.Findings;

/** Reports a send budget that has run out in each of several consecutive seconds, until a second passes in which it does not. Protocol thread only. */
final class ExhaustionCheck extends TimerQueue.Entry {
    private static final long SECOND_NS = 1_000_000_000;
    private static final int REPORTED_SECONDS = 5;

    private final Findings findings;
    private final TimerQueue timers;
    private final long bytesPerSecond;
    private boolean isExhausted;
    private int seconds;

    ExhaustionCheck(final Findings findings, final TimerQueue timers, final long bytesPerSecond) {
        this.findings = findings;
        this.timers = timers;
        this.bytesPerSecond = bytesPerSecond;
    }

    void onExhausted(final long nowNs) {
        if (!isExhausted && seconds == 0) {
            timers.schedule(this, nowNs + SECOND_NS);
        }
        isExhausted = true;
    }

    @Override
    void onTimer(final long nowNs) {
        seconds = isExhausted ? Math.min(REPORTED_SECONDS, seconds + 1) : 0;
        isExhausted = false;
        if (seconds == 0) {
            timers.cancel(this);
            findings.end(FindingCode.MESSAGES_THROTTLED);
            return;
        }
        timers.schedule(this, nowNs + SECOND_NS);
        if (seconds == REPORTED_SECONDS) {
            final String fact =
                    "this node delays requests and answers and drops one-way messages, because they exceed its send rate, bytesPerSecond=";
            findings.report(new Finding(FindingCode.MESSAGES_THROTTLED, "", fact + bytesPerSecond), nowNs);
        }
    }
}
