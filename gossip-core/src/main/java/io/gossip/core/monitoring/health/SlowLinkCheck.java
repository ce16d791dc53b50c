package io.gossip.core.monitoring.health;

import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.finding.Findings;
import io.gossip.core.membership.Member;
import java.util.TreeMap;

/**
 * Detects a congested link: most members of a remote zone respond late or not at all, while others respond in time. Protocol thread
 * only.
 */
final class SlowLinkCheck {
    /** A single late member may just have paused. */
    private static final int MIN_LATE_MEMBERS = 2;

    /** Has entries only for remote zones. */
    private final TreeMap<Short, ZoneTally> zones = new TreeMap<>();

    private int inTime;

    private static final class ZoneTally {
        private final AbbreviatedList late = new AbbreviatedList();
        private int inTime;
    }

    void add(final Member member, final long nowNs) {
        if (!member.isReached() || !member.link().isJudged(nowNs)) {
            return;
        }
        if (!member.link().isFar()) {
            inTime++;
            return;
        }
        final ZoneTally tally = zones.computeIfAbsent(member.zone(), zone -> new ZoneTally());
        if (member.link().isLate()) {
            tally.late.add(member);
        } else {
            tally.inTime++;
            inTime++;
        }
    }

    /** Reports the result, after all members have been added. */
    void report(final Findings findings, final long nowNs) {
        if (zones.isEmpty()) { // avoids allocating an iterator in a single data centre
            findings.end(FindingCode.SLOW_LINK);
            return;
        }
        AbbreviatedList slow = null;
        for (final ZoneTally tally : zones.values()) {
            final boolean isSlow = tally.late.count >= MIN_LATE_MEMBERS && tally.late.count > tally.inTime;
            if (isSlow && inTime > tally.inTime && (slow == null || tally.late.count > slow.count)) {
                slow = tally.late;
            }
        }
        if (slow == null) {
            findings.end(FindingCode.SLOW_LINK);
        } else {
            final String fact = "responses are late or missing from " + slow + ", while other members respond";
            findings.replace(new Finding(FindingCode.SLOW_LINK, slow.subject(), fact), nowNs);
        }
        zones.clear();
        inTime = 0;
    }
}
