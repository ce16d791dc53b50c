package io.gossip.core.monitoring.health;

import io.gossip.NodeId;
import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.finding.Findings;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.view.Declaration;
import io.gossip.core.view.QuorumRule;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Reports that a node in OPEN membership has regained its quorum without a majority of the members that counted when it was lost. That
 * happens when the missing members are forgotten or new ones join. The node cannot tell whether the missing members are dead or hold a
 * quorum of their own, so the report ends after a fixed time. Protocol thread only.
 */
final class RegainedQuorumCheck {
    private static final long REPORT_NS = TimeUnit.MINUTES.toNanos(15);
    /** Members may still be present when the quorum returns, and be declared failed only afterwards. */
    private static final long WATCH_NS = TimeUnit.MINUTES.toNanos(1);

    private final MemberTable table;
    private final QuorumRule rule;
    private final Findings findings;
    /** The peers that counted when the quorum was lost, without those that have left gracefully since. */
    private final List<NodeId> formerPeers = new ArrayList<>();

    private boolean holds;
    private long regainedNs;

    RegainedQuorumCheck(final MemberTable table, final QuorumRule rule, final Findings findings) {
        this.table = table;
        this.rule = rule;
        this.findings = findings;
    }

    void onVerdict(final boolean holdsNow, final long nowNs) {
        if (holdsNow && !holds) {
            regainedNs = nowNs;
        } else if (!holdsNow && holds && (formerPeers.isEmpty() || nowNs - regainedNs >= WATCH_NS)) {
            formerPeers.clear();
            for (final Member member : table.all()) {
                if (member.snapshot().counts()) {
                    formerPeers.add(member.id());
                }
            }
        }
        holds = holdsNow;
    }

    void update(final Declaration declaration, final long nowNs) {
        if (!formerPeers.isEmpty()) {
            formerPeers.removeIf(peer -> hasLeftGracefully(table.find(peer)) || rule.isStandby(declaration, peer));
        }
        if (!holds || formerPeers.isEmpty()) {
            findings.end(FindingCode.QUORUM_REGAINED);
            return;
        }
        final AbbreviatedList missing = new AbbreviatedList();
        for (final NodeId peer : formerPeers) {
            final Member member = table.find(peer);
            if (member == null || !member.isPresent()) {
                missing.add(peer.value(), peer.value());
            }
        }
        final int size = formerPeers.size() + 1;
        if (2 * missing.count >= size && nowNs - regainedNs < REPORT_NS) {
            final String fact = "this node has regained the quorum without " + missing.count + " of its " + size
                    + " former members, which may hold a quorum of their own: " + missing;
            findings.report(new Finding(FindingCode.QUORUM_REGAINED, "", fact), nowNs);
        } else {
            findings.end(FindingCode.QUORUM_REGAINED);
            if (nowNs - regainedNs >= WATCH_NS) {
                formerPeers.clear();
            }
        }
    }

    private static boolean hasLeftGracefully(final Member member) {
        return member != null && member.hasLeftGracefully();
    }
}
