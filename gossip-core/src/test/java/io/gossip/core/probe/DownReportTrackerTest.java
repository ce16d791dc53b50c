package io.gossip.core.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.SuspicionTimeouts;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A member reports in its acks that it considers this node DOWN. */
class DownReportTrackerTest {
    /** Every ping has this sequence number, because the tracker's generator returns only zeros. */
    private static final int NUMBER = PingKind.REQUEST.number(0);

    private final Parts parts = new Parts().withMembers(1);
    private final Member member = parts.member(1);
    private final DownReportTracker tracker = new DownReportTracker(
            parts.probeParts(), new SuspicionTimeouts(Cluster.intervals()), 100 * Cluster.MS, () -> 0, (_, _) -> {});

    /** Answers each of the tracker's next pings with a report. */
    private void report(final int count) {
        for (int i = 0; i < count; i++) {
            final long nowNs = tracker.deadlineNs();
            parts.outbox.at(nowNs);
            tracker.run(nowNs);
            tracker.onAck(member.hash(), NUMBER, true, nowNs);
        }
    }

    @Test
    void shouldCountAMemberAgainWhenItsPingArrives() {
        tracker.onAck(member.hash(), NUMBER, true, 0);
        report(4);
        assertEquals(Set.of(member.id()), tracker.denying());

        tracker.onPing(member.hash());

        assertEquals(Set.of(), tracker.denying());
    }

    @Test
    void shouldRequireFourReportsAfterTheLastPingOfTheMember() {
        tracker.onAck(member.hash(), NUMBER, true, 0);
        report(3);

        tracker.onPing(member.hash());

        report(3);
        assertEquals(Set.of(), tracker.denying());
        report(1);
        assertEquals(Set.of(member.id()), tracker.denying());
    }
}
