package io.gossip.core.messenger.event;

import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.finding.Findings;

/** Reports the members whose late acknowledgements keep causing back pressure on this node's publishers. Protocol thread only. */
public final class SlowReceiverCheck {
    /** A shorter round is normal for a distant member, or after the loss of a packet. */
    private static final int SLOW_TICKS = 2;

    private final Findings findings;
    private final long slowNs;
    private final long heldNs;

    // The current series of slow rounds.
    private long delayNs;
    private long seriesEndNs = Long.MIN_VALUE;

    public SlowReceiverCheck(final Findings findings, final long tickNs) {
        this.findings = findings;
        this.slowNs = SLOW_TICKS * tickNs;
        this.heldNs = EventRetention.HELD_TICKS * tickNs;
    }

    /**
     * Judges a round that has ended.
     *
     * @param hasRefused whether an event was refused since the previous round
     */
    void onRound(final AcknowledgementRound round, final boolean hasRefused, final long nowNs) {
        final long durationNs = nowNs - round.startNs;
        if (delayNs > 0 && round.startNs > seriesEndNs) {
            delayNs = 0;
            findings.end(FindingCode.EVENTS_DELAYED);
        }
        final String members = hasRefused && durationNs >= slowNs ? round.slowest() : "";
        if (members.isEmpty()) {
            return;
        }
        seriesEndNs = nowNs + heldNs;
        // One round never suffices, because a pause of this node or a brief outage could explain it.
        delayNs += Math.min(durationNs, heldNs);
        if (delayNs > heldNs) {
            final String fact = "this node refuses new events, because earlier ones are acknowledged late or never by ";
            findings.replace(new Finding(FindingCode.EVENTS_DELAYED, members, fact + members), nowNs);
        }
    }
}
