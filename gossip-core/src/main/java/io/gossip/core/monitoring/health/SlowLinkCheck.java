package io.gossip.core.monitoring.health;

import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.finding.Findings;
import io.gossip.core.membership.Member;
import java.util.TreeMap;

/** Finds places whose members answer late or not at all, while others answer: the link there is full. Protocol thread only. */
final class SlowLinkCheck {
    /** One may have stood still itself. */
    private static final int FEWEST = 2;

    /** By zone; allocated where there are far members only. */
    private final TreeMap<Short, Place> places = new TreeMap<>();

    private int inTime;

    private static final class Place {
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
        final Place place = places.computeIfAbsent(member.zone(), zone -> new Place());
        if (member.link().isLate()) {
            place.late.add(member);
        } else {
            place.inTime++;
            inTime++;
        }
    }

    /** All members have been added. */
    void report(final Findings findings, final long nowNs) {
        if (places.isEmpty()) { // as in one data centre, where not even an iterator is made for this
            findings.end(FindingCode.SLOW_LINK);
            return;
        }
        AbbreviatedList slow = null;
        for (final Place place : places.values()) {
            final boolean isSlow = place.late.count >= FEWEST && place.late.count > place.inTime;
            if (isSlow && inTime > place.inTime && (slow == null || place.late.count > slow.count)) {
                slow = place.late;
            }
        }
        if (slow == null) {
            findings.end(FindingCode.SLOW_LINK);
        } else {
            final String fact = "answers come late or not at all from " + slow + ", while other members answer";
            findings.replace(new Finding(FindingCode.SLOW_LINK, slow.subject(), fact), nowNs);
        }
        places.clear();
        inTime = 0;
    }
}
