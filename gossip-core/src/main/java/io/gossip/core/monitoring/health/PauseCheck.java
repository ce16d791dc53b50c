package io.gossip.core.monitoring.health;

import io.gossip.Incarnation;
import io.gossip.NodeCounter;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.finding.Findings;
import io.gossip.core.membership.LocalIdentity;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.wire.MemberClaim;
import java.util.concurrent.TimeUnit;

/**
 * Reports that peers declared this node DOWN while its process was paused. The node's own status does not show that, because it rejoins
 * as soon as it resumes. A pause is reported once, and only if a peer confirms its verdict. Protocol thread only.
 */
public final class PauseCheck {
    /** Probe intervals after a pause within which a verdict is attributed to it. */
    private static final int WINDOW_INTERVALS = 20;

    private final LocalIdentity self;
    private final MemberTable table;
    private final NodeCounters counters;
    private final Findings findings;
    private final long probeIntervalNs;
    private Incarnation paused = Incarnation.NONE;
    private int turnAtPause;
    private long pauseNs;
    private long untilNs = Long.MIN_VALUE;

    /** Creates a check that ignores pauses shorter than a probe interval. */
    public PauseCheck(
            final LocalIdentity self,
            final MemberTable table,
            final NodeCounters counters,
            final Findings findings,
            final long probeIntervalNs) {
        this.self = self;
        this.table = table;
        this.counters = counters;
        this.findings = findings;
        this.probeIntervalNs = probeIntervalNs;
    }

    /** Notes that the node has not run for the given time, before it reads the packets that have arrived meanwhile. */
    public void onPause(final long spanNs, final long nowNs) {
        if (spanNs < probeIntervalNs) {
            return;
        }
        if (nowNs >= untilNs) {
            paused = self.incarnation();
            turnAtPause = table.lastTurn();
            pauseNs = 0;
        }
        pauseNs = Math.max(pauseNs, spanNs);
        untilNs = nowNs + WINDOW_INTERVALS * probeIntervalNs;
    }

    /** Handles a peer's claim about this node. */
    public void onClaim(final MemberClaim claim, final long nowNs) {
        if (!claim.state().isPresence()
                && !self.isLeaving()
                && claim.incarnation().generation().equals(paused.generation())
                && claim.incarnation().compareTo(paused) >= 0) {
            onReportedDown(nowNs);
        }
    }

    /**
     * Handles a ping with which a peer validates this node's address. A member from before the pause sends one only to readmit this node.
     * That is often the only sign of its verdict, because this node's refutation arrives before it has sent anything else.
     *
     * @param counter the generation counter in the ping, which differs if the peer has restarted
     */
    public void onValidation(final long senderHash, final long counter, final long nowNs) {
        final Member sender = nowNs < untilNs ? table.findPresent(senderHash) : null;
        if (sender != null
                && sender.snapshot().turn() <= turnAtPause
                && sender.incarnation().generation().counter() == counter
                && self.incarnation().compareTo(paused) > 0) {
            onReportedDown(nowNs);
        }
    }

    /** Handles a peer's report that it considers this node DOWN. */
    public void onReportedDown(final long nowNs) {
        if (nowNs < untilNs) {
            untilNs = Long.MIN_VALUE;
            counters.incrementRelease(NodeCounter.DOWN_DURING_PAUSE);
            final String fact = "peers declared this node DOWN while its process was paused for at least "
                    + TimeUnit.NANOSECONDS.toMillis(pauseNs) + " ms";
            findings.report(new Finding(FindingCode.DECLARED_DOWN, "", fact), nowNs);
        }
    }
}
